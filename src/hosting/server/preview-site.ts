/** The files of the preview's second origin, for a static host. */
import { copyFile, mkdir, readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { DrydockError } from "../../shared/errors";
import { bridgePolicy, commonHeaders, previewHeaders } from "./security/headers";

/** Without a 404 page, some hosts answer every unknown path with status 200. */
const NOT_FOUND = `<!doctype html><html lang="en"><meta charset="utf-8"><title>Preview</title><p>Use the preview pane of the Drydock tab.</p></html>\n`;

/**
 * Writes them into `out`, to be served at the root of the preview's origin, with header files that let only
 * `pageOrigin` frame them. `dist` is the built page. Rejects with "preview.folder" if `out` holds anything else.
 */
export async function writePreviewSite(options: { dist: string; out: string; pageOrigin: string }): Promise<void> {
    const { dist, out, pageOrigin } = options;
    const built = (await readdir(join(dist, "preview"))).filter(name => /\.(html|js)$/.test(name));
    const headers = Object.entries({
        ...commonHeaders,
        ...previewHeaders,
        "Content-Security-Policy": bridgePolicy([pageOrigin]),
        "Cache-Control": "no-cache",
    });
    const written = {
        "404.html": NOT_FOUND,
        _headers: `/*\n${headers.map(([name, value]) => `  ${name}: ${value}\n`).join("")}`,
        // "always" includes error pages
        ".htaccess": headers.map(([name, value]) => `Header always set ${name} "${value}"\n`).join(""),
    };
    await mkdir(out, { recursive: true });
    const present = (await readdir(out)).filter(name => !name.startsWith(".") || name === ".htaccess");
    if (present.length > 0 && !present.includes("bridge.html"))
        throw new DrydockError(
            "preview.folder",
            `${out} is not empty, and does not hold a preview's files.`,
            "Choose an empty folder: students' pages can read everything on the preview's origin.",
        );
    for (const name of built.sort()) await copyFile(join(dist, "preview", name), join(out, name));
    for (const [name, content] of Object.entries(written)) await writeFile(join(out, name), content);
}
