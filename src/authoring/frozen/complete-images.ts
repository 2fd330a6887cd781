/**
 * Records the rest of each recorded image. The engine skips a layer that it has from another image, and a student may pull
 * the two in the other order, or only one of them.
 */
import { entryForGuest } from "../../shared/domain/platform";
import { readAll } from "../../shared/bytes/bytes";
import { digestOf } from "../../sandbox/internet/hub/digest";
import { parseManifest } from "../../sandbox/internet/hub/manifest";
import { typeOf } from "../../sandbox/internet/mirror/images";
import type { Recording } from "./recording";

/** Rejects as the mirror does. */
export async function completeImages(recording: Recording): Promise<void> {
    const paths = new Set([...recording.files.keys()].filter(path => /^images\/.+\/manifests\/[^/]+$/.test(path)));
    // the loop also visits what it adds
    for (const path of paths) {
        const repository = path.slice(0, path.lastIndexOf("/manifests/"));
        const bytes = await readAll((await recording.open(path)).body);
        const { blobs, manifests } = parseManifest(bytes, typeOf(bytes));
        await recording.put(`${repository}/manifests/${digestOf(bytes)}`, [bytes]);
        for (const digest of blobs) await (await recording.open(`${repository}/blobs/${digest}`)).body.cancel();
        const entry = entryForGuest(manifests);
        if (entry) paths.add(`${repository}/manifests/${entry.digest}`);
    }
}
