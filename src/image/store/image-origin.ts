/** Where an image came from. One that was taken from a site is used as it is: nothing is built for it or in its place. */
import { existsSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import * as v from "valibot";

/** Hidden, so that no server hands it out. */
const FILE = ".origin.json";

export const noteOrigin = (folder: string, site: string): Promise<void> =>
    writeFile(join(folder, FILE), `${JSON.stringify({ format: 1, site })}\n`);

/** The site's folder or address; undefined for an image that was not taken from one. */
export async function originOf(folder: string): Promise<string | undefined> {
    const file = join(folder, FILE);
    if (!existsSync(file)) return undefined;
    return readFile(file, "utf8")
        .then(text => v.parse(v.object({ site: v.string() }), JSON.parse(text)).site)
        .catch(() => "a site"); // only the name is lost
}
