import { expect, test } from "vitest";
import type { Bundle, Internet } from "../../../../src/sandbox/internet/internet";
import { forOlderVm } from "../../../../src/sandbox/internet/older-vm";
import type { Told } from "../../../../src/sandbox/internet/request-events";
import { createInternet } from "../../../../src/sandbox/internet/router";
import { makeBundle } from "./hub/fixtures";
import { bundleOf, wheel } from "./package-indexes/wheels";

const REASON = "It is 32-bit, and cannot run today's images and packages. Restart the machine.";

function olderVm(internet: Internet) {
    const reported: string[] = [];
    const guarded = forOlderVm(internet, ({ code }) => reported.push(code));
    return { reported, get: (url: string, method = "GET") => guarded(new Request(url, { method })) };
}

test("the engine and BuildKit are told why they get no image of the catalogue", async () => {
    const hub = makeBundle();
    const bundle: Bundle = { open: path => hub.bundle.open(path.replace(/^internet\//, "")) };
    const { get, reported } = olderVm(createInternet(bundle));
    const manifest = "http://hub.lab/v2/library/nginx/manifests/1.26";
    expect(await (await get(manifest)).text()).toContain(REASON);
    expect(await get(manifest, "HEAD")).toMatchObject({ status: 403, statusText: expect.stringContaining(REASON) });
    expect(reported).toEqual(["internet.32-bit-vm", "internet.32-bit-vm"]);
    expect(await (await get("http://hub.lab/v2/library/nosuch/manifests/1")).text()).toContain("not in this sandbox");
});

test.each<[string, Told | undefined, boolean]>([
    ["http://hub.lab/v2/ada/app/manifests/1", { kind: "answerer", by: "browser" }, true],
    ["http://hub.lab/v2/library/alpine/manifests/3", { kind: "mirrored" }, true],
    ["http://debian.lab/debian/dists/trixie/InRelease", { kind: "frozen" }, true],
    ["http://debian.lab/debian/dists/trixie/InRelease", undefined, false],
    ["http://node.lab/express", undefined, true],
])("%s from %j reaches it: %s", async (url, told, reaches) => {
    const { get, reported } = olderVm(async (_, tell) => {
        if (told) tell?.(told);
        return new Response("content");
    });
    expect((await get(url)).ok).toBe(reaches);
    expect(reported).toHaveLength(reaches ? 0 : 1);
});

test("pip learns the reason only after a package that has no wheel for it", async () => {
    const native = { ...wheel("fast", "1"), filename: "fast-1-cp313-cp313-manylinux2014_x86_64.whl" };
    const { get } = olderVm(createInternet(bundleOf({ plain: [wheel("plain", "1")], fast: [native] })));
    const reasonFor = async (name: string) => {
        await get(`http://python.lab/simple/${name}/`);
        return (await get(`http://python.lab/lacking?requirement=${name}==2`)).text();
    };
    expect(await reasonFor("fast")).toContain(REASON);
    expect(await reasonFor("plain")).toContain("which has plain==1");
});
