/** The list of what a bundle's folder holds: JSON that the image build writes, parsed on arrival. */
import * as v from "valibot";
import { decodeText, readAll } from "../../shared/bytes/bytes";
import { DrydockError } from "../../shared/errors";
import { msg, type Translatable } from "../../shared/i18n/message";
import type { Bundle } from "./internet";

/** Bytes; an index of a thousand packages is 300 kB to 2 MB. */
const LARGEST_INDEX = 16 << 20;

/** An index without the field has this format. */
export const INDEX_FORMAT = 1;
const versioned = v.object({ format: v.optional(v.number(), INDEX_FORMAT) });

/**
 * `what`: "Python packages". Rejects with "internet.damaged" if the index is not in the form that the image build
 * writes.
 */
export async function readIndex<S extends v.GenericSchema>(
    bundle: Bundle,
    path: string,
    schema: S,
    what: Translatable,
    signal?: AbortSignal,
): Promise<v.InferOutput<S>> {
    const { body } = await bundle.open(path, signal);
    try {
        const index: unknown = JSON.parse(decodeText(await readAll(body, LARGEST_INDEX)));
        const { format } = v.parse(versioned, index);
        if (format > INDEX_FORMAT) throw new Error(`its format is ${format}, which needs a newer Drydock`);
        return v.parse(schema, index);
    } catch (thrown) {
        throw new DrydockError(
            "internet.damaged",
            msg("The list of {contents} in the VM image cannot be read.", { contents: what }),
            msg("Build the VM image again."),
            { cause: thrown },
        );
    }
}

/** Reads on the first call and keeps the result; after a failure, the next call reads again. */
export function kept<T>(read: () => Promise<T>): () => Promise<T> {
    let known: Promise<T> | undefined;
    return async () => {
        known ??= read();
        try {
            return await known;
        } catch (thrown) {
            known = undefined;
            throw thrown;
        }
    };
}
