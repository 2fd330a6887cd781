import { expect, test, vi } from "vitest";
import { baseIdOf, basePath } from "../../../../src/machine/image/base";
import { findBase } from "../../../../src/machine/image/find-base";
import type { ImageManifest } from "../../../../src/machine/image/image";
import { ImageLoader, type FetchFile } from "../../../../src/machine/image/loader";
import { BASE } from "../emulator/fake-image";
import { manifest } from "../emulator/fake-manifest";

function built(id: string, digit: string): ImageManifest {
    const made = { ...manifest(), id };
    made.snapshot.raw.sha256 = digit.repeat(64);
    return made;
}
const current = built("current", "1");
const earlier = built("earlier", "2");
const rebuilt = built("current", "3");

/** A site with the current image, which answers for any base as `answer` does. */
function site(answer: () => Promise<Response>) {
    const fetchFile = vi.fn<FetchFile>(async url => (url.endsWith("/image.json") ? Response.json(current) : answer()));
    return { fetchFile, find: (id: string) => findBase(new ImageLoader(BASE, fetchFile), current, id) };
}
const status = (code: number) => async () => new Response(null, { status: code });
const serves = (value: unknown) => async () => Response.json(value);
const offline = () => Promise.reject(new TypeError("Failed to fetch"));

test.each([baseIdOf(current), current.id])("%s is the current base, without a request", async id => {
    const { find, fetchFile } = site(status(404));
    expect(await find(id)).toBe(current);
    expect(fetchFile).not.toHaveBeenCalled();
});

test.each([baseIdOf(earlier), earlier.id])("%s is an earlier base that the site serves", async id => {
    const { find, fetchFile } = site(serves(earlier));
    expect(await find(id)).toEqual(earlier);
    expect(fetchFile.mock.calls).toEqual([[BASE + basePath(id), { cache: "no-cache" }]]);
});

test.each([
    ["was pruned", baseIdOf(earlier), status(404)],
    ["is another build of the current image id", baseIdOf(rebuilt), status(404)],
    ["is answered with another one", baseIdOf(rebuilt), serves(earlier)],
    ["has a format that this version cannot read", earlier.id, serves({ ...earlier, format: 3 })],
    [
        "has an unknown emulator",
        earlier.id,
        serves({ ...earlier, emulator: { ...earlier.emulator, module: earlier.kernel } }),
    ],
    ["has a path as its id", "../image", serves({ ...earlier, id: "../image" })],
])("a base that %s is gone", async (_, id, answer) => {
    const { find } = site(answer);
    await expect(find(id)).rejects.toMatchObject({ code: "point.other-image" });
});

test.each([
    ["a network error", offline],
    ["a server error", status(503)],
    ["a refusal", status(403)],
])("%s does not mean that the base is gone", async (_, answer) => {
    const { find } = site(answer);
    await expect(find(baseIdOf(earlier))).rejects.toMatchObject({ code: "image.unreachable" });
});
