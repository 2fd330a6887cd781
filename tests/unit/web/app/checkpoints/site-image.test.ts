import { expect, test, vi } from "vitest";
import { goneBases } from "../../../../../src/web/app/checkpoints/site-image";
import { manifest } from "../../../machine/emulator/fake-manifest";

const BASE = "http://image.test/vm/";

/** A site that has these images, the first one current. */
const siteWith = (ids: () => string[]) =>
    goneBases(BASE, async url => {
        const id = url.endsWith("/image.json") ? ids()[0] : ids().find(one => url.endsWith(`/bases/${one}.json`));
        return id ? Response.json({ ...manifest(), id }) : new Response(null, { status: 404 });
    });

test("a base is gone when the site no longer serves it, also if that happens while the page is open", async () => {
    let served = ["second", "first"];
    const gone = siteWith(() => served);
    expect(await gone(["first", "second", "third"])).toEqual(new Set(["third"]));
    served = ["third", "second"];
    expect(await gone(["first", "second", "third"])).toEqual(new Set(["first"]));
});

test("none is gone while the site does not answer", async () => {
    const warn = vi.spyOn(console, "warn").mockImplementation(() => undefined);
    expect(await goneBases(BASE, () => Promise.reject(new TypeError("Failed to fetch")))(["first"])).toEqual(new Set());
    warn.mockRestore();
});
