/** The guest's own engine and BuildKit pull through the mirror. */
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { openHeadless } from "../../../src/image/headless/headless";
import { digestOf } from "../../../src/sandbox/internet/hub/digest";
import type { Mirror } from "../../../src/sandbox/internet/mirror/mirror";
import { startRedirector, startRegistry } from "../../unit/hosting/mirror/registry";
import { scratch, startMirror } from "../../unit/hosting/mirror/upstream";
import { descriptor, types } from "../../unit/sandbox/internet/hub/fixtures";
import { nativeIfPossible } from "../machine";

/** With one file, which holds its name. */
function layerWith(name: string): Buffer {
    const cwd = scratch();
    writeFileSync(join(cwd, name), `${name}\n`);
    return execFileSync("tar", ["-cf", "-", name], { cwd });
}

async function shellWith(mirror: Mirror): Promise<(line: string) => Promise<string>> {
    const guest = await openHeadless({ native: nativeIfPossible, mirror });
    onTestFinished(async () => {
        guest.close();
        await guest.machine.stop();
    });
    await guest.engineReady();
    return async line => (await guest.agent.exec(["bash", "-c", `exec 2>&1; ${line}`])).stdout;
}

test("pull, FROM and COPY --from reach the other registries, and show why an image is refused", async () => {
    const registry = await startRegistry();
    for (const name of ["github", "quay", "kubernetes", "limited"]) registry.push(`acme/${name}`, "1", layerWith(name));
    const { upstream } = registry;
    const { mirror } = await startMirror({
        images: upstream,
        "ghcr.io": upstream,
        "quay.io": upstream,
        "registry.k8s.io": await startRedirector(registry),
    });
    const sh = await shellWith(mirror);
    const build = (...lines: string[]) => `printf '%s\\n' '${lines.join("' '")}' | docker build -q -t built -`;

    expect(await sh("docker pull -q registry.k8s.io/acme/kubernetes:1")).toBe("registry.k8s.io/acme/kubernetes:1\n");
    const copy = build(
        "FROM quay.io/acme/quay:1 AS quay",
        "FROM busybox",
        "COPY --from=quay /quay /",
        "COPY --from=ghcr.io/acme/github:1 /github /",
    );
    expect(await sh(`${copy} && docker run --rm built cat /quay /github`)).toMatch(/\nquay\ngithub\n$/);
    expect(registry.pulls.anonymous.made).toBe(3);
    expect(await sh("docker pull ghcr.io/acme/absent:1")).toContain("ghcr.io upstream has no such public file");

    registry.pulls.anonymous.limit = 3;
    for (const [image, words] of [
        ["acme/limited:1", "rate limit of Docker Hub"],
        ["quay.io/acme/limited:1", "rate limit of its quay.io upstream"],
    ]) {
        expect(await sh(`docker pull ${image}`)).toContain(`toomanyrequests: The mirror has reached the ${words}`);
        expect(await sh(build(`FROM ${image}`))).toContain(words);
    }
});

test("an image for another platform is pulled and built on, and the engine names a platform that it lacks", async () => {
    const { push, upstream, registry } = await startRegistry();
    const manifests = ["amd64", "arm64"].map(architecture => ({
        ...descriptor(
            types.image,
            Buffer.from(push("acme/tool", architecture, layerWith(architecture), { architecture })),
        ),
        platform: { os: "linux", architecture },
    }));
    const index = JSON.stringify({ schemaVersion: 2, mediaType: types.index, manifests });
    registry.files["/v2/acme/tool/manifests/1"] = index;
    const sh = await shellWith((await startMirror({ images: upstream })).mirror);

    const build = `cd "$(mktemp -d)" && touch note && printf 'FROM acme/tool:1\\nCOPY note /\\n' >Dockerfile
        docker build -q --platform linux/arm64 -t built . && docker image inspect -f '{{.Architecture}}' built`;
    expect(await sh(build)).toMatch(/\narm64\n$/);
    expect(await sh("docker pull --platform linux/arm64 acme/tool:1")).toContain(digestOf(Buffer.from(index)));
    expect(await sh("docker pull --platform linux/s390x acme/tool:1")).toContain(
        "no matching manifest for linux/s390x",
    );
    // this client asks Docker Hub itself, as a builder in a container does
    expect(await sh("docker buildx imagetools inspect acme/tool:1")).toContain("linux/arm64");
});
