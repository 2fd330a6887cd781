/** The mirror that `npm start` offers: when the page asks, which image wins, and what happens without a network. */
import { writeFileSync } from "node:fs";
import { get } from "node:http";
import { join } from "node:path";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import type { HostClients } from "../../../../src/hosting/mirror/host-clients";
import { DOCKER_HUB } from "../../../../src/hosting/mirror/public-registries";
import { servedMirror } from "../../../../src/hosting/mirror/route";
import { upstreamChooser } from "../../../../src/hosting/mirror/upstreams";
import { startServer } from "../../../../src/hosting/server/server";
import { digestOf } from "../../../../src/sandbox/internet/hub/digest";
import type { Bundle } from "../../../../src/sandbox/internet/internet";
import { withOfferedMirror, type MirrorChoice } from "../../../../src/sandbox/internet/mirror/offered-mirror";
import { withMirror } from "../../../../src/sandbox/internet/mirror/with-mirror";
import { NOTE_HEADER } from "../../../../src/sandbox/internet/request-events";
import { createInternet } from "../../../../src/sandbox/internet/router";
import { Store } from "../../../../src/shared/state/store";
import { MirrorConsent } from "../../../../src/sandbox/internet/mirror/consent";
import { makeBundle } from "../../sandbox/internet/hub/fixtures";
import { startRegistry } from "./registry";
import { scratch, startMirror, startUpstream } from "./upstream";

const hub = makeBundle();
const bundle: Bundle = { open: path => hub.bundle.open(path.replace(/^internet\//, "")) };
const layer = Buffer.from("real");

async function page({ isFirst = true, choice = "unasked" as MirrorChoice } = {}) {
    const save = vi.fn();
    const consent = new MirrorConsent(choice, save);
    const registry = await startRegistry();
    const push = (name: string, tag: string) => registry.push(`library/${name}`, tag, layer, { architecture: "amd64" });
    const real = { mongo: push("mongo", "8"), own: push("nginx", "latest") };
    const { mirror } = await startMirror({ images: { ...registry.upstream, failsFast: true } });
    const standIns = new Store(true);
    const own = createInternet(bundle, { standIns });
    const options = { standIns, isFirst: () => isFirst };
    const internet = withOfferedMirror(own, withMirror(own, mirror, options), {
        ...options,
        choice: consent.choice,
        ask: () => consent.ask(),
    });
    async function pull(image: string) {
        const [name, tag] = image.split(":");
        const response = await internet(new Request(`http://hub.lab/v2/library/${name}/manifests/${tag}`));
        return { ok: response.ok, manifest: await response.text(), note: response.headers.get(NOTE_HEADER) };
    }
    return { registry, real, consent, save, pull };
}

describe("the question", () => {
    test("comes once, before anything is contacted, and then the pulls continue", async () => {
        const { registry, real, consent, save, pull } = await page();
        const pulls = Promise.all([pull("mongo:8"), pull("mongo:8")]);
        await vi.waitFor(() => expect(consent.isAsking.state).toBe(true));
        expect([registry.registry.asked, registry.tokens.asked]).toEqual([[], []]);
        consent.choose(true);
        const answer = { ok: true, manifest: real.mongo, note: "mongo:8 is the real image, from the mirror." };
        expect(await pulls).toEqual([answer, answer]);
        expect([consent.isAsking.state, save.mock.calls]).toEqual([false, [["on"]]]);
    });

    test("a refusal is remembered too, and leaves the catalogue's answer", async () => {
        const { registry, consent, save, pull } = await page();
        const pulled = pull("mongo:8");
        await vi.waitFor(() => expect(consent.isAsking.state).toBe(true));
        consent.choose(false);
        expect([(await pulled).ok, (await pull("mongo:8")).ok]).toEqual([false, false]);
        expect([registry.registry.asked, save.mock.calls]).toEqual([[], [["off"]]]);
    });

    test("comes for a registry of any name, but not in a lesson", async () => {
        for (const isFirst of [true, false]) {
            const ask = vi.fn(async () => false);
            const own = createInternet(bundle);
            const internet = withOfferedMirror(own, own, {
                choice: new Store<MirrorChoice>("unasked"),
                ask,
                isFirst: () => isFirst,
            });
            await internet(new Request("https://registry.example.org/v2/acme/tool/manifests/1"));
            expect(ask).toHaveBeenCalledTimes(Number(isFirst));
        }
    });

    test("does not come for an image of the catalogue", async () => {
        const { registry, pull } = await page();
        expect((await pull("nginx:latest")).ok).toBe(true);
        expect(registry.registry.asked).toEqual([]);
    });
});

describe("with the mirror on", () => {
    test.each([
        ["the real image wins outside lessons", true],
        ["a lesson keeps the catalogue's image", false],
    ])("%s, and both get what the catalogue lacks", async (_, isFirst) => {
        const { real, pull } = await page({ isFirst, choice: "on" });
        const { ok, manifest } = await pull("nginx:latest");
        expect([ok, manifest === real.own]).toEqual([true, isFirst]);
        expect((await pull("mongo:8")).manifest).toBe(real.mongo);
    });

    test("without a network the catalogue answers, and the terminal says so", async () => {
        const { registry, real, pull } = await page({ choice: "on" });
        for (const path of Object.keys(registry.registry.files))
            registry.registry.files[path] = ({ socket }) => void socket.destroy();
        const { ok, manifest, note } = await pull("nginx:latest");
        expect([ok, manifest === real.own]).toEqual([true, false]);
        expect(note).toMatch(/^nginx:latest is Drydock's own build, from the catalogue\. The mirror/);
    });

    test("a layer that is asked for over TLS is sent without it", async () => {
        const registry = await startRegistry();
        registry.push("acme/tool", "1", layer);
        const internet = withMirror(
            createInternet(bundle),
            (await startMirror({ "ghcr.io": registry.upstream })).mirror,
        );
        const address = `ghcr.io/v2/acme/tool/blobs/${digestOf(layer)}`;
        expect((await internet(new Request(`https://${address}`))).headers.get("Location")).toBe(`http://${address}`);
        expect(await (await internet(new Request(`http://${address}`))).text()).toBe("real");
    });
});

describe("the server", () => {
    test("asks no client before its kind is wanted, and needs no flag for Docker Hub", async () => {
        const clients = { images: vi.fn(() => Promise.resolve(undefined)), npm: vi.fn() };
        const choose = upstreamChooser({ from: {}, allow: [], isPersonal: true }, clients as unknown as HostClients);
        expect(clients.images).not.toHaveBeenCalled();
        expect((await choose("images")).upstream).toMatchObject({ url: DOCKER_HUB, failsFast: true });
        expect((await choose("ghcr.io")).upstream?.url).toBe("https://ghcr.io/");
        expect(clients.npm).not.toHaveBeenCalled();
    });

    test("serves only this computer's own page", async () => {
        const upstream = await startUpstream({ "/dists/noble/InRelease": "signed" });
        const { mirror } = await startMirror({ ubuntu: upstream });
        const folder = scratch();
        writeFileSync(join(folder, "image.json"), '{"id":"abc"}');
        const server = await startServer({
            port: 0,
            host: "127.0.0.1",
            dist: folder,
            image: folder,
            ...servedMirror(mirror, true),
        });
        onTestFinished(() => server.close());
        const statusWith = (headers: Record<string, string>) =>
            new Promise(resolve =>
                get(`${server.url}mirror/ubuntu/dists/noble/InRelease`, { headers }, response =>
                    resolve(response.resume().statusCode),
                ),
            );
        expect(await statusWith({})).toBe(403);
        expect(await statusWith({ "X-Drydock": "1", Host: "rebound.example" })).not.toBe(200);
        expect(await statusWith({ "X-Drydock": "1", "X-Forwarded-For": "192.0.2.1" })).toBe(403);
        expect(upstream.asked).toEqual([]);
        expect(await statusWith({ "X-Drydock": "1" })).toBe(200);
    });
});

test.each([
    ["alpine", "dl-cdn.alpinelinux.org/alpine", "v3.22/main/x86_64/APKINDEX.tar.gz"],
    ["alpine", "dl-cdn.alpinelinux.org/alpine", "v3.22/main/x86_64/curl-8.14.1-r1.apk"],
    ["ubuntu", "archive.ubuntu.com/ubuntu", "dists/noble/InRelease"],
    ["ubuntu", "security.ubuntu.com/ubuntu", "pool/main/c/curl/curl_8.5.0-2ubuntu10_amd64.deb"],
])("a real image of %s gets %s/%s", async (kind, archive, path) => {
    const upstream = await startUpstream({ [`/${path}`]: "signed", "/other": "not an archive's" });
    const { mirror, read } = await startMirror({ [kind]: upstream });
    const internet = withMirror(createInternet(bundle), mirror);
    expect(await (await internet(new Request(`http://${archive}/${path}`))).text()).toBe("signed");
    await expect(read(`${kind}/other`)).rejects.toThrow("no such");
});
