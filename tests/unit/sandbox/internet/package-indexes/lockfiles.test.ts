/** What the page does for lockfiles that travel. tests/machine/projects has npm's and yarn's side. */
import { expect, test } from "vitest";
import { encodeText } from "../../../../../src/shared/bytes/bytes";
import { pinnedIn } from "../../../../../src/image/builder/pins/npm-packages";
import { createInternet } from "../../../../../src/sandbox/internet/router";
import { Traffic } from "../../../../../src/sandbox/internet/traffic";
import { bundleOfFiles } from "../bundle-of-files";

const integrity = "sha512-AA==";
const ws = {
    manifest: { name: "ws", version: "8.2.0" },
    file: "ws.tgz",
    bytes: 1,
    unpackedBytes: 1,
    fileCount: 1,
    integrity,
    shasum: "0",
};
const index = {
    packages: { ws: [ws] },
    otherPlatforms: [{ manifest: { name: "mac", version: "1.0.0", os: ["darwin"] }, integrity }],
};
const internet = createInternet(
    bundleOfFiles(new Map([["internet/node/index.json", encodeText(JSON.stringify(index))]])),
);
const report = (query: string) => new Request(`http://node.lab/-/sandbox/stand-ins?${query}`, { method: "POST" });

test("a replaced version reaches the network panel as a stand-in", async () => {
    const traffic = new Traffic();
    await traffic.watch(internet)(report("name=ws&asked=8.1.0&answered=8.2.0"));
    await expect.poll(() => traffic.state[0]?.standIn).toEqual({ asked: "ws@8.1.0", answered: "ws@8.2.0" });
});

test.each(["", "name=ws&asked=call+us&answered=8.2.0", "name=other&asked=8.1.0&answered=8.2.0"])(
    "the report %j is refused",
    async query => expect((await internet(report(query))).status).toBe(400),
);

test("only a package manager's request for another registry's tarball goes to node.lab", async () => {
    const locationFor = async (agent: string) => {
        const request = new Request("https://registry.example/npm/@a/b/-/b-1.0.0.tgz", {
            headers: { "User-Agent": agent },
        });
        return (await internet(request)).headers.get("Location");
    };
    expect(await locationFor("yarn/1.22.22")).toBe("http://node.lab/@a/b/-/b-1.0.0.tgz");
    expect(await locationFor("curl/8")).toBeNull();
});

test("a package for another system is listed, without a tarball", async () => {
    const listed = await (await internet(new Request("http://node.lab/mac/latest"))).json();
    expect(listed).toMatchObject({ os: ["darwin"], dist: { integrity } });
    expect((await internet(new Request("http://node.lab/mac/-/mac-1.0.0.tgz"))).status).toBe(404);
});

test.each([
    [{}, false],
    [{ os: ["linux"], cpu: ["ia32"] }, true],
    [{ os: ["!win32"] }, false],
    [{ os: ["!linux"] }, true],
    [{ os: ["linux"], cpu: ["x64"] }, false],
])("%j is for another system: %s", (platform, other) => {
    const [pin] = pinnedIn(
        JSON.stringify({ packages: { "node_modules/a": { version: "1.0.0", integrity, ...platform } } }),
    );
    expect(pin!.otherPlatform !== undefined).toBe(other);
});
