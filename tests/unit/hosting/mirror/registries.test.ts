/** GitHub's, Quay's and Kubernetes' registries, and Docker Hub's login and rate limit. */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { withFrozenImages } from "../../../../src/authoring/frozen/needs";
import type { HostClients } from "../../../../src/hosting/mirror/host-clients";
import { readHubLogin } from "../../../../src/hosting/mirror/hub-login";
import { DOCKER_HUB, PUBLIC_ARCHIVES, PUBLIC_REGISTRIES } from "../../../../src/hosting/mirror/public-registries";
import { servedMirror } from "../../../../src/hosting/mirror/route";
import { KINDS, UpstreamClient, type Upstream } from "../../../../src/hosting/mirror/upstream";
import { chooseUpstreams, type UpstreamChoices } from "../../../../src/hosting/mirror/upstreams";
import { startServer } from "../../../../src/hosting/server/server";
import { readFrozen } from "../../../../src/image/headless/frozen/folder";
import { withFrozen } from "../../../../src/sandbox/internet/frozen/with-frozen";
import { digestOf } from "../../../../src/sandbox/internet/hub/digest";
import type { Bundle } from "../../../../src/sandbox/internet/internet";
import { createHttpMirror } from "../../../../src/sandbox/internet/mirror/http-mirror";
import { OTHER_REGISTRIES, type Mirror } from "../../../../src/sandbox/internet/mirror/mirror";
import { withMirror } from "../../../../src/sandbox/internet/mirror/with-mirror";
import { createInternet } from "../../../../src/sandbox/internet/router";
import { Store } from "../../../../src/shared/state/store";
import { freezeRequests, newCourse } from "../../authoring/frozen/course";
import { makeBundle } from "../../sandbox/internet/hub/fixtures";
import { LOGIN, startRedirector, startRegistry } from "./registry";
import { scratch, startMirror, startUpstream, status } from "./upstream";

const [one, two] = [Buffer.from("one"), Buffer.from("two")];
const hub = makeBundle();
const bundle: Bundle = { open: path => hub.bundle.open(path.replace(/^internet\//, "")) };

function guestOf(mirror: Mirror, standInsOn = false) {
    const standIns = new Store(standInsOn);
    const internet = withMirror(createInternet(bundle, { standIns }), mirror, { standIns });
    const get = (url: string, method = "GET") => internet(new Request(url, { method }));
    return { get, text: async (url: string) => (await get(url)).text() };
}

describe("other registries", () => {
    test.each(OTHER_REGISTRIES)("%s has an upstream of its own, with its token service and storage", async host => {
        const [registry, other] = [await startRegistry(), await startUpstream()];
        const manifest = registry.push("acme/tool", "1", one);
        const others = Object.fromEntries(KINDS.map(kind => [kind, other]));
        const guest = guestOf((await startMirror({ ...others, [host]: registry.upstream })).mirror);
        expect(await guest.text(`https://${host}/v2/acme/tool/manifests/1`)).toBe(manifest);
        expect(await guest.text(`http://${host}/v2/acme/tool/blobs/${digestOf(one)}`)).toBe("one");
        expect(other.asked).toEqual([]);
        expect(registry.storage.asked.map(({ headers }) => headers.authorization)).toEqual([undefined]);
        for (const url of [
            `http://hub.lab/v2/${host}/acme/tool/manifests/1`,
            "https://a.example/v2/acme/tool/manifests/1",
        ])
            expect((await guest.get(url)).ok, url).toBe(false);
    });

    test("a registry may redirect everything to another that wants a token, if that one is allowed", async () => {
        const backend = await startRegistry();
        const manifest = backend.push("tool", "1", one);
        const front = await startRedirector(backend);
        const path = "images/registry.k8s.io/tool/manifests/1";
        const strict = await startMirror({ "registry.k8s.io": { url: front.url } });
        await expect(strict.read(path)).rejects.toMatchObject({ code: "mirror.other-host" });
        expect(backend.registry.asked).toEqual([]);
        expect(await (await startMirror({ "registry.k8s.io": front })).read(path)).toBe(manifest);
    });

    test.each([
        ["quay.io/v2/acme/tool/manifests/absent", "quay.io upstream has no such public file"],
        ["ghcr.io/v2/acme/tool/manifests/1", "has no ghcr.io upstream"],
    ])("the engine and BuildKit are told why there is no %s", async (address, words) => {
        const registry = await startRegistry();
        registry.push("acme/tool", "1", one);
        const guest = guestOf((await startMirror({ "quay.io": registry.upstream })).mirror);
        expect(await guest.text(`https://${address}`)).toContain(words);
        const { status, statusText } = await guest.get(`https://${address}`, "HEAD");
        expect([status, statusText]).toEqual([403, expect.stringContaining(words)]);
    });

    test("a stand-in comes first only while stand-ins are on", async () => {
        const registry = await startRegistry();
        const manifest = registry.push("nginx-slim", "1", one);
        const { mirror } = await startMirror({ "registry.k8s.io": registry.upstream });
        const url = "https://registry.k8s.io/v2/nginx-slim/manifests/1";
        expect(await guestOf(mirror, true).text(url)).toContain(digestOf(hub.layer));
        expect(registry.registry.asked).toEqual([]);
        expect(await guestOf(mirror).text(url)).toBe(manifest);
    });

    test("an image is frozen whole, under its registry's name", async () => {
        const [registry, course] = [await startRegistry(), newCourse()];
        registry.push("acme/tool", "1", one);
        const { mirror } = await startMirror({ "ghcr.io": registry.upstream });
        await freezeRequests(course, mirror, ["https://ghcr.io/v2/acme/tool/manifests/1"], { bundle });
        expect(await withFrozenImages([], course)).toEqual([{ ref: "ghcr.io/acme/tool:1", architecture: "amd64" }]);
        const courses = async () => [await readFrozen(course)];
        const internet = withFrozen(createInternet(bundle), { courses, bundle, report: () => undefined });
        const layerAt = (host: string) => internet(new Request(`http://${host}/v2/acme/tool/blobs/${digestOf(one)}`));
        expect(await (await layerAt("ghcr.io")).text()).toBe("one");
        expect((await layerAt("quay.io")).ok).toBe(false);
    });

    test.each([
        ["images", "https://production.cloudfront.docker.com", true],
        ["ghcr.io", "https://pkg-containers.githubusercontent.com", true],
        ["quay.io", "https://cdn01.quay.io", true],
        ["registry.k8s.io", "https://europe-west3-docker.pkg.dev", true],
        ["registry.k8s.io", "https://prod-registry-k8s-io-us-east-1.s3.dualstack.us-east-1.amazonaws.com", true],
        [
            "registry.k8s.io",
            "https://767373bbdcb8270361b96548387bf2a9ad0d48758c35-eu-west-2.s3.dualstack.eu-west-2.amazonaws.com",
            true,
        ],
        ["quay.io", "https://quayio-production-s3.s3.amazonaws.com/sha256/ab", true],
        ["quay.io", "https://quayio-production-s3.s3.us-east-1.amazonaws.com/sha256/ab", true],
        ["quay.io", "https://s3.us-east-1.amazonaws.com/quayio-production-s3/sha256/ab", true],
        ["quay.io", "https://s3.dualstack.us-east-1.amazonaws.com/quayio-production-s3/sha256/ab", true],
        ["quay.io", "https://s3.us-east-1.amazonaws.com/other/quayio-production-s3/ab", false],
        ["quay.io", "https://s3.us-east-1.amazonaws.com/quayio-production-s3-other/ab", false],
        ["quay.io", "https://s3.us-east-1.amazonaws.com/quayio-production-s3/%2e%2e/other/ab", false],
        ["quay.io", "https://quayio-production-s3.s3.s3.amazonaws.com/ab", false],
        ["ghcr.io", "https://cdn01.quay.io", false],
        ["quay.io", "http://cdn01.quay.io", false],
        ["quay.io", "https://cdn01.quay.io:8443", false],
        ["quay.io", "https://cdn01.quay.io.a.example", false],
        ["quay.io", "https://cdn01-quay.io", false],
        ["quay.io", "https://127.0.0.1", false],
    ] as const)("a public registry leads only to its own hosts: %s, %s", (kind, origin, isAllowed) => {
        const client = new UpstreamClient(kind, PUBLIC_REGISTRIES[kind], AbortSignal.abort(), () => undefined);
        expect(client.allows(new URL(origin))).toBe(isAllowed);
    });
});

describe("the choice of upstreams", () => {
    const absent = Object.fromEntries(
        KINDS.map(kind => [kind, (): Promise<Upstream> => Promise.reject(new Error("not installed"))]),
    ) as HostClients;
    const login = { origin: "https://tokens.example", authorization: LOGIN };
    const choose = (from: UpstreamChoices["from"], given?: typeof login) =>
        chooseUpstreams({ from, allow: [] }, absent, given);

    test("the other registries are on with Docker Hub, and each can be replaced or turned off", async () => {
        expect((await choose({ "quay.io": "https://a.example" })).upstreams).toEqual({
            "quay.io": { url: "https://a.example/", origins: [] },
        });
        expect((await choose({ images: DOCKER_HUB, "quay.io": "off" })).upstreams).toEqual({
            images: { ...PUBLIC_REGISTRIES.images, origins: [] },
            "ghcr.io": { ...PUBLIC_REGISTRIES["ghcr.io"], origins: [] },
            "registry.k8s.io": { ...PUBLIC_REGISTRIES["registry.k8s.io"], origins: [] },
            "gcr.io": { ...PUBLIC_REGISTRIES["gcr.io"], origins: [] },
            "mcr.microsoft.com": { ...PUBLIC_REGISTRIES["mcr.microsoft.com"], origins: [] },
            alpine: { url: PUBLIC_ARCHIVES.alpine, origins: [] },
            ubuntu: { url: PUBLIC_ARCHIVES.ubuntu, origins: [] },
        });
    });

    test("no upstream but Docker Hub itself gets the login, and it is not printed", async () => {
        const direct = await choose({}, login);
        expect(Object.values(direct.upstreams).filter(one => one.login)).toMatchObject([{ url: DOCKER_HUB, login }]);
        const other = await choose({ images: "https://a.example" }, login);
        expect(other.lines).toContainEqual(expect.stringContaining("the login is not used"));
        expect(JSON.stringify([direct.lines, other])).not.toContain(LOGIN);
        expect((await choose({ images: "off" }, login)).upstreams).toEqual({});
    });
});

describe("pulls", () => {
    const TAG = "images/acme/tool/manifests/1";

    async function start(authorization?: string) {
        const registry = await startRegistry();
        const manifest = registry.push("acme/tool", "1", one);
        let now = Date.now();
        const login = authorization === undefined ? undefined : { origin: registry.tokens.origin, authorization };
        const mirror = await startMirror({ images: { ...registry.upstream, login } }, { now: () => now });
        return { ...registry, ...mirror, manifest, later: () => void (now += 6 * 60_000) };
    }

    test("a tag costs one, also when it is then asked for by digest, and another only when it has moved", async () => {
        const { read, manifest, pulls, push, later } = await start();
        await read(TAG);
        expect(await read(`images/acme/tool/manifests/${digestOf(Buffer.from(manifest))}`)).toBe(manifest);
        later();
        expect([await read(TAG), pulls.anonymous.made]).toEqual([manifest, 1]);
        const moved = push("acme/tool", "1", two);
        expect(await read(TAG)).toBe(manifest);
        later();
        expect([await read(TAG), pulls.anonymous.made]).toEqual([moved, 2]);
    });

    test("a tag still moves at a registry without HEAD", async () => {
        const { read, registry, push, later } = await start();
        await read(TAG);
        const moved = push("acme/tool", "2", two);
        registry.files["/v2/acme/tool/manifests/1"] = ({ method }, response) =>
            response.writeHead(method === "HEAD" ? 405 : 200).end(moved);
        later();
        expect(await read(TAG)).toBe(moved);
    });

    test("at the rate limit a cached image is served, and for another the student and the terminal read the remedy", async () => {
        const { mirror, read, manifest, pulls, push, later, told } = await start();
        await read(TAG);
        push("acme/tool", "2", two);
        pulls.anonymous.limit = 1;
        later();
        expect(await read(TAG)).toBe(manifest);

        const folder = scratch();
        writeFileSync(join(folder, "image.json"), '{"id":"abc"}');
        const server = await startServer({
            port: 0,
            host: "127.0.0.1",
            dist: folder,
            image: folder,
            ...servedMirror(mirror),
        });
        onTestFinished(() => server.close());
        const guest = guestOf(createHttpMirror(server.url));
        expect(await guest.text("http://hub.lab/v2/acme/tool/manifests/2")).toMatch(
            /TOOMANYREQUESTS.*rate limit of Docker Hub.*Try again in 10 min, or ask .* to log the mirror in/,
        );
        expect(told).toEqual([expect.stringMatching(/rate limit of Docker Hub.*DRYDOCK_DOCKER_HUB_TOKEN/)]);
    });

    test("the login works when the anonymous pulls are used up, and reaches only the token service", async () => {
        const { read, manifest, pulls, registry, storage, told, folder } = await start(LOGIN);
        pulls.anonymous.limit = 0;
        expect([await read(TAG), pulls.teacher.made]).toEqual([manifest, 1]);
        const cached = readdirSync(folder).map(name => readFileSync(join(folder, name), "utf8"));
        expect(JSON.stringify([registry.asked, storage.asked, told, cached])).not.toContain(
            LOGIN.slice("Basic ".length),
        );
        expect(JSON.stringify([storage.asked, cached])).not.toContain("teacher");
    });

    test("the login does not go to a token service that a challenge merely names", async () => {
        const { upstream, tokens, push, storage } = await startRegistry();
        push("acme/tool", "1", one);
        await (
            await startMirror({ images: { ...upstream, login: { origin: storage.origin, authorization: LOGIN } } })
        ).read(TAG);
        expect(JSON.stringify([tokens.asked, storage.asked])).not.toContain("authorization");
    });

    test("what only the login can read is absent, by tag, by digest, as a layer and behind a redirect", async () => {
        const { read, push, registry, pulls } = await start(LOGIN);
        const digest = digestOf(Buffer.from(push("acme/exam", "1", two, { isPrivate: true })));
        registry.files["/v2/acme/tool/manifests/1"] = status(307, { Location: "/v2/acme/exam/manifests/1" });
        for (const path of [
            "exam/manifests/1",
            `exam/manifests/${digest}`,
            `exam/blobs/${digestOf(two)}`,
            "tool/manifests/1",
        ])
            await expect(read(`images/acme/${path}`), path).rejects.toMatchObject({ code: "internet.missing" });
        registry.files["/v2/acme/exam/tags/list?n=1"] = status(429);
        await expect(read("images/acme/exam/manifests/1")).rejects.toMatchObject({ code: "mirror.rate-limited" });
        expect(pulls.teacher.made).toBe(0);
    });

    test("a refused login is reported and not tried again, and pulls are anonymous", async () => {
        const { read, push, manifest, tokens, told } = await start("Basic expired");
        expect(await read(TAG)).toBe(manifest);
        push("acme/tool", "2", two);
        await read("images/acme/tool/manifests/2");
        expect(told).toEqual([expect.stringContaining("refused the login")]);
        expect(tokens.asked.filter(({ headers }) => headers.authorization)).toHaveLength(1);
    });
});

describe("the login's variables", () => {
    const envOf = (values: Record<string, string>) =>
        Object.fromEntries(Object.entries(values).map(([name, value]) => [`DRYDOCK_DOCKER_HUB_${name}`, value]));

    test("the token is in a variable or a file, and empty variables are none", async () => {
        const file = join(scratch(), "token");
        writeFileSync(file, "s3cret\n");
        const login = { origin: "https://auth.docker.io", authorization: LOGIN };
        expect(await readHubLogin(envOf({ USER: "teacher", TOKEN: "s3cret" }))).toEqual(login);
        expect(await readHubLogin(envOf({ USER: "teacher", TOKEN: "", TOKEN_FILE: file }))).toEqual(login);
        expect(await readHubLogin(envOf({ USER: "", TOKEN: "" }))).toBeUndefined();
    });

    test.each<[Record<string, string>, string]>([
        [{ TOKEN: "s3cret" }, "no user name"],
        [{ USER: "teacher:s3cret" }, "no user name"],
        [{ USER: "teacher" }, "token is missing"],
        [{ USER: "teacher", TOKEN: "s3cret\nmore" }, "not one short line"],
        [{ USER: "teacher", TOKEN: "s3cret", TOKEN_FILE: "file" }, "both"],
        [{ USER: "teacher", TOKEN_FILE: "s3cret" }, "cannot be read (ENOENT)"],
    ])("%j is refused without being quoted", async (values, words) => {
        await expect(readHubLogin(envOf(values))).rejects.toThrow(words);
        await expect(readHubLogin(envOf(values))).rejects.not.toThrow("s3cret");
    });
});
