/** Registries that no list names, which a guest may choose while it has the internet. */
import { expect, test } from "vitest";
import { publicFetch, type Fetch } from "../../../../src/hosting/outbound/fetch";
import { digestOf } from "../../../../src/sandbox/internet/hub/digest";
import type { Bundle } from "../../../../src/sandbox/internet/internet";
import { withMirror } from "../../../../src/sandbox/internet/mirror/with-mirror";
import { createInternet } from "../../../../src/sandbox/internet/router";
import { makeBundle } from "../../sandbox/internet/hub/fixtures";
import { startMirror } from "./upstream";

const hub = makeBundle();
const bundle: Bundle = { open: path => hub.bundle.open(path.replace(/^internet\//, "")) };

const MANIFEST = JSON.stringify({ manifests: [] });
const TAG = "https://registry.example/v2/acme/tool/manifests/1";
const BLOB = `registry.example/v2/acme/tool/blobs/${digestOf(Buffer.from("layer"))}`;

/** With its tokens and its layers on other hosts. */
function fakeRegistry(storage = "https://storage.example/layer") {
    const asked: string[] = [];
    const fetch: Fetch = async ({ href, hostname }, { headers }) => {
        asked.push(href);
        if (hostname === "auth.example") return Response.json({ token: "anybody" });
        if (href === storage) return new Response("layer");
        if ((headers as Record<string, string>).Authorization !== "Bearer anybody")
            return new Response(null, {
                status: 401,
                headers: { "WWW-Authenticate": 'Bearer realm="https://auth.example/token"' },
            });
        return href === TAG ? new Response(MANIFEST) : Response.redirect(storage, 307);
    };
    return { asked, fetch };
}

async function guestWith(fetch: Fetch | undefined, hasInternet = true) {
    const { mirror, read } = await startMirror({}, { anyRegistry: fetch });
    const internet = withMirror(createInternet(bundle), mirror, { anyRegistry: () => hasInternet });
    const text = async (url: string, method = "GET") => (await internet(new Request(url, { method }))).text();
    return { text, read };
}

test("an image is fetched once, wherever its registry keeps tokens and layers", async () => {
    const { fetch, asked } = fakeRegistry();
    const { text } = await guestWith(fetch);
    const pull = async () => [await text(TAG), await text(`http://${BLOB}`)];
    expect(await pull()).toEqual([MANIFEST, "layer"]);
    asked.length = 0;
    expect([await pull(), asked]).toEqual([[MANIFEST, "layer"], []]);
});

test("without the internet no such registry is contacted, not even as an account on Docker Hub", async () => {
    const { fetch, asked } = fakeRegistry();
    const { text } = await guestWith(fetch, false);
    for (const url of [TAG, "http://hub.lab/v2/registry.example/acme/tool/manifests/1"])
        expect(await text(url)).toContain("errors");
    expect(asked).toEqual([]);
});

test("a server without the internet refuses, whatever the page asks", async () => {
    expect(await (await guestWith(undefined)).text(TAG)).toContain("has no registry.example upstream");
});

test.each(["http://storage.example/layer", "https://storage.example:8443/layer"])(
    "a registry leads only to https on its usual port, not to %s",
    async storage => {
        const { fetch, asked } = fakeRegistry(storage);
        expect(await (await guestWith(fetch)).text(`http://${BLOB}`)).toContain("may not contact");
        expect(asked).not.toContain(storage);
    },
);

test("a registry is a host's name, without a port or a login", async () => {
    const { fetch, asked } = fakeRegistry();
    const { read } = await guestWith(fetch);
    for (const host of ["registry.example:5000", "user@registry.example", "registry.1"])
        await expect(read(`images/${host}/a/manifests/1`)).rejects.toMatchObject({ code: "internet.missing" });
    expect(asked).toEqual([]);
});

test("a name without a public address is refused as such", async () => {
    const { text } = await guestWith(publicFetch({ lookUp: async () => [] }));
    expect(await text(TAG)).toContain("registry.example has no public address.");
});

test.each([
    ["GET", "/v2/"],
    ["POST", "/v2/acme/tool/blobs/uploads/"],
    ["PUT", "/v2/acme/tool/manifests/1"],
])("a login or a push is told what works: %s %s", async (method, path) => {
    const { text } = await guestWith(fakeRegistry().fetch);
    expect(await text(`https://registry.example${path}`, method)).toContain("cannot log in or push");
});
