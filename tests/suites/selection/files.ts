import { readdirSync } from "node:fs";
import { join } from "node:path";
import { root } from "../../../src/shared/node/project";

export const GENERATED = /^(\.git|dist|coverage|tests\/output)$|(^|\/)node_modules$/;

/** The project's files by their paths from its root, sorted. It does not ask git, so it also works in a source archive. */
export function listFiles(folder = ""): string[] {
    return readdirSync(join(root, folder), { withFileTypes: true })
        .flatMap(entry => {
            const path = join(folder, entry.name);
            if (GENERATED.test(path)) return [];
            return entry.isDirectory() ? listFiles(path) : entry.isFile() ? [path] : [];
        })
        .sort();
}
