import { readdir } from "node:fs/promises";
import { join, relative, sep } from "node:path";

/** The files below `folder` by their relative paths, with "/" on every system. None if there is no such folder. */
export async function filesBelow(folder: string): Promise<Map<string, { file: string }>> {
    const entries = await readdir(folder, { recursive: true, withFileTypes: true }).catch((thrown: unknown) => {
        if ((thrown as NodeJS.ErrnoException).code === "ENOENT") return [];
        throw thrown;
    });
    const files = entries.filter(entry => !entry.isDirectory()).map(entry => join(entry.parentPath, entry.name));
    return new Map(files.sort().map(file => [relative(folder, file).replaceAll(sep, "/"), { file }]));
}
