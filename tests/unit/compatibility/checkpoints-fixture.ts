/**
 * The code of release 318b8ed wrote checkpoints-318b8ed/: `PointStore` the folder and the exported file, for the 1 MB
 * `FakeGuest` on an image with the id "image", with texts of `writePageMemory`; `writeNote` the value for localStorage.
 * saved.json also has the hash of each guest as it was saved. Never write them again with later code.
 */
import { decodeText, fromBase64, type Bytes } from "../../../src/shared/bytes/bytes";
import { MemoryPointFiles } from "../machine/emulator/checkpoints/memory-files";
import { PointStore } from "../../../src/machine/emulator/checkpoints/checkpoint-store";

const FOLDER = "./checkpoints-318b8ed/";

/** As data: URLs. The tests of the page, which use them too, are compiled without Node's modules. */
const urls = import.meta.glob<string>("./checkpoints-318b8ed/**", {
    query: "?url&inline",
    import: "default",
    eager: true,
});

export const fixture = (path: string): Bytes => fromBase64(urls[FOLDER + path]!.split(",")[1]!);

type Saved = { id: string; contents: string };
export const saved = JSON.parse(decodeText(fixture("saved.json"))) as {
    step: Saved;
    latest: Saved;
    localStorage: Record<string, string>;
};

/** A copy of the browser's storage. */
export async function stored(): Promise<{ files: MemoryPointFiles; store: PointStore }> {
    const files = new MemoryPointFiles();
    for (const path of Object.keys(urls)) {
        const [, name] = path.split("/points-1/");
        if (name) await files.write(name, fixture(`points-1/${name}`));
    }
    return { files, store: new PointStore(files) };
}
