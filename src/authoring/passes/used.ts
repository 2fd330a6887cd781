/** Names what a traced run has touched. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { Touched } from "../../image/trace/trace";
import { imageNamed } from "../../image/builder/packs/list";
import { parseCatalogue } from "../../sandbox/internet/hub/catalogue";
import { ADDED_INPUT, imageInput, indexInput } from "./image-inputs";
import { VM, type Used } from "./inputs";

/** A name that no pack has is an added image's, if it is any. */
export function inputOfRef(ref: string): string {
    const image = imageNamed(ref);
    return image ? imageInput(image) : ADDED_INPUT;
}

/** By the file of their manifest, which every pull reads: the images in the Docker Hub of this VM image. */
async function refsIn(folder: string): Promise<Map<string, string>> {
    const { repositories } = parseCatalogue(await readFile(join(folder, "internet/hub/catalogue.json"), "utf8"));
    const tagged = repositories.flatMap(({ name, tags }) =>
        Object.entries(tags).map(
            ([tag, digest]) => [`internet/hub/blobs/${digest.replace(":", "/")}`, `${name}:${tag}`] as const,
        ),
    );
    // the first tag says most about the variant: "3.13-slim", not "3.13.5"
    return new Map(tagged.reverse());
}

export async function usedBy(trace: readonly Touched[]): Promise<Used> {
    const used = new Set<string>();
    const hubs = new Map<string, Map<string, string>>();
    for (const touched of trace) {
        if (touched.kind === "preloaded") used.add(inputOfRef(touched.ref));
        else if (touched.kind === "guest" && !touched.native) used.add(VM);
        if (touched.kind !== "file") continue;
        const { folder, path } = touched;
        const [, index] = /^internet\/([^/]+)\//.exec(path) ?? [];
        if (index === undefined) continue;
        if (index !== "hub") used.add(indexInput(index));
        // a test may have removed an image of its own making
        else if (!hubs.has(folder)) hubs.set(folder, await refsIn(folder).catch(() => new Map<string, string>()));
        const ref = hubs.get(folder)?.get(path);
        if (ref !== undefined) used.add(inputOfRef(ref));
    }
    return [...used].sort();
}
