/** The bundle's files from disk, for the headless guest. */
import { createReadStream } from "node:fs";
import { stat } from "node:fs/promises";
import { DrydockError } from "../../shared/errors";
import type { Bundle } from "../../sandbox/internet/internet";
import { locate } from "../../shared/node/file-serving/files";
import { webStream } from "../../shared/node/file-serving/web-stream";

/** `folder` holds image.json. */
export function createFileBundle(folder: string): Bundle {
    return {
        async open(path, signal) {
            signal?.throwIfAborted();
            const file = await locate(folder, path);
            if (!file)
                throw new DrydockError(
                    "internet.missing",
                    `The bundle has no file ${path}.`,
                    "Build the VM image again.",
                );
            const { size } = await stat(file);
            return { bytes: size, body: webStream(createReadStream(file, { signal })) };
        },
    };
}
