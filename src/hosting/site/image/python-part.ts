/** The Python index without some of its packages. It names them, so that pip can say why they are missing. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { createFileBundle } from "../../../image/store/file-bundle";
import { INDEX_FORMAT } from "../../../sandbox/internet/bundle-index";
import { PIP_FOLDER, PYTHON_FOLDER, readPythonIndex } from "../../../sandbox/internet/package-indexes/python-index";
import type { Content } from "../site-options";

/** Names of the packages in the image's pack `pip`. An image of an earlier release has no such index. */
export const pipPackages = async (image: string): Promise<string[]> =>
    existsSync(join(image, PIP_FOLDER)) ? [...(await readPythonIndex(createFileBundle(image), PIP_FOLDER)).keys()] : [];

/** Files by path below the index's folder. `image` holds image.json; `leftOut`: normalised names. */
export async function pythonPart(image: string, leftOut: readonly string[]): Promise<Map<string, Content>> {
    const whole = await readPythonIndex(createFileBundle(image));
    const kept = [...whole].filter(([name]) => !leftOut.includes(name));
    const names = kept
        .flatMap(([, files]) => files)
        .flatMap(({ filename, metadataSha256 }) => (metadataSha256 ? [filename, `${filename}.metadata`] : [filename]));
    const index = { format: INDEX_FORMAT, packages: Object.fromEntries(kept), leftOut };
    return new Map<string, Content>([
        ...names.map(name => [name, { file: join(image, PYTHON_FOLDER, name) }] as const),
        ["index.json", `${JSON.stringify(index)}\n`],
    ]);
}
