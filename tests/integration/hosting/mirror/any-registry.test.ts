/** Debian's registry with tokens, under names of the test's own internet. */
// @module-tag slow
// @debian docker-registry nginx-light dnsmasq-base openssl iproute2
import { execFile, spawn } from "node:child_process";
import { createPrivateKey, randomUUID, X509Certificate } from "node:crypto";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { request, type RequestListener } from "node:http";
import { join } from "node:path";
import { promisify } from "node:util";
import { SignJWT } from "jose";
import { expect, onTestFinished, test } from "vitest";
import { listen } from "../../../../src/hosting/server/listen";
import { digestOf } from "../../../../src/sandbox/internet/hub/digest";
import { startTestInternet } from "../../../internet/namespaces";
import { scratch } from "../../../unit/hosting/mirror/upstream";
import { imageOf, types } from "../../../unit/sandbox/internet/hub/fixtures";

const [REGISTRY, TOKENS] = ["registry.example.org", "auth.example.org"];

test.runIf(process.getuid?.() === 0)("a registry that no list names gives its public images, once", async () => {
    const folder = scratch();
    const socketPath = join(folder, "registry.sock");
    const asked: string[] = [];
    const toRegistry: RequestListener = (incoming, response) => {
        const { method, url: path, headers } = incoming;
        const outgoing = request({ socketPath, method, path, headers }, reply =>
            reply.pipe(response.writeHead(reply.statusCode!, reply.headers)),
        );
        incoming.pipe(outgoing);
    };
    const internet = await startTestInternet([REGISTRY, TOKENS], (incoming, response) => {
        asked.push(incoming.url!);
        if (incoming.headers.host === REGISTRY) return toRegistry(incoming, response);
        const name = new URL(incoming.url!, `https://${TOKENS}`).searchParams.get("scope")!.split(":")[1]!;
        void tokenFor(name, name === "acme/public" ? ["pull"] : []).then(token =>
            response.end(JSON.stringify({ token })),
        );
    });
    onTestFinished(() => internet.close());

    const tokenFor = (name: string, actions: string[]): Promise<string> =>
        new SignJWT({ iss: TOKENS, aud: REGISTRY, jti: randomUUID(), access: [{ type: "repository", name, actions }] })
            .setProtectedHeader({
                alg: "ES256",
                x5c: [new X509Certificate(readFileSync(internet.certificate)).raw.toString("base64")],
            })
            .setExpirationTime("1h")
            .sign(createPrivateKey(readFileSync(internet.key)));

    const token = { realm: `https://${TOKENS}/token`, service: REGISTRY, issuer: TOKENS, rootcertbundle: internet.ca };
    const settings = {
        version: "0.1",
        storage: { inmemory: {} },
        http: { net: "unix", addr: socketPath, relativeurls: true },
        auth: { token },
    };
    writeFileSync(join(folder, "config.yml"), JSON.stringify(settings));
    const registry = spawn("docker-registry", ["serve", join(folder, "config.yml")], { stdio: "ignore" });
    onTestFinished(() => void registry.kill());
    await expect.poll(() => existsSync(socketPath), { timeout: 60_000 }).toBe(true);

    const layer = Buffer.from("layer");
    const image = imageOf([layer]);
    const front = await listen(toRegistry, 0, "127.0.0.1");
    onTestFinished(() => front.close());
    for (const name of ["acme/public", "acme/private"]) {
        const headers = {
            Authorization: `Bearer ${await tokenFor(name, ["pull", "push"])}`,
            "Content-Type": types.image,
        };
        const send = async (method: string, path: string, body?: Uint8Array): Promise<string | null> => {
            const response = await fetch(`http://127.0.0.1:${front.port}${path}`, {
                method,
                headers,
                body: body && Buffer.from(body),
            });
            expect(response.ok, await response.text()).toBe(true);
            return response.headers.get("Location");
        };
        for (const blob of [layer, image.config])
            await send("PUT", `${await send("POST", `/v2/${name}/blobs/uploads/`)}&digest=${digestOf(blob)}`, blob);
        await send("PUT", `/v2/${name}/manifests/1`, image.manifest);
    }

    async function fetched(...paths: string[]): Promise<string[]> {
        const main = ["--import", "tsx", join(import.meta.dirname, "fetch-paths-main.ts"), join(folder, "cache")];
        const [command, ...argv] = internet.onComputer(
            process.execPath,
            ...main,
            ...paths.map(path => `images/${path}`),
        );
        return (await promisify(execFile)(command, argv, { env: internet.env })).stdout.trim().split("\n");
    }
    const pulled = [`${REGISTRY}/acme/public/manifests/1`, `${REGISTRY}/acme/public/blobs/${digestOf(layer)}`];
    expect(
        await fetched(...pulled, `${REGISTRY}/acme/private/manifests/1`, "absent.example.org/a/manifests/1"),
    ).toEqual([
        image.digest,
        digestOf(layer),
        `The mirror's ${REGISTRY} upstream has no such public file.`,
        "absent.example.org has no public address.",
    ]);
    asked.length = 0;
    expect([await fetched(...pulled), asked]).toEqual([[image.digest, digestOf(layer)], []]);
});
