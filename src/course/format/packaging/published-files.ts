/** A lesson's files, as far as a site has published them. */
import { withoutDiagramStyle } from "../diagrams/diagram-style";
import { asText, textOf, type FileContent } from "../file-tree";
import { picturePath } from "../lesson-address";
import { parseDocument } from "../markdown/document";
import { publishedName } from "../markdown/links";
import { isPublishedBeside } from "../markdown/markdown";
import type { PackedLesson } from "./packed-course";
import { readBack } from "./written-content";

/** Rejects if the site lacks the file. */
export type LoadFile = (path: string) => Promise<Response>;

/** By path in the lesson's folder, with its pictures and handouts. `id`: within the page. */
export async function publishedFiles(
    id: string,
    packed: PackedLesson,
    load: LoadFile,
): Promise<Map<string, FileContent>> {
    const files = new Map(Object.entries(packed.files).map(([path, content]) => [path, readBack(content)]));
    const { pictures, links } = parseDocument(textOf(files.get("lesson.md")));
    const named = [...pictures.map(({ path }) => path), ...links.map(({ address }) => address)].filter(
        path => !path.includes(":") && isPublishedBeside(path),
    );
    for (const path of new Set(named.map(decodeURI))) {
        const bytes = new Uint8Array(await (await load(picturePath(id, publishedName(path)))).arrayBuffer());
        const svg = /\.svg$/i.test(path) ? asText(bytes) : undefined;
        files.set(path, svg === undefined ? bytes : withoutDiagramStyle(svg));
    }
    return files;
}
