/** Room for a file in the lesson's folder. */
import type { FileContent } from "../../course/format/file-tree";

/** `path` cannot be a file: it is a folder of another file, or one of its own folders is a file. */
export const clashes = (path: string, files: ReadonlyMap<string, FileContent>): boolean =>
    [...files.keys()].some(other => other.startsWith(`${path}/`) || path.startsWith(`${other}/`));

/**
 * Adds a file to `folder` ("prepare") and returns its path there: `wanted`, in characters that every file of a lesson can name,
 * and with a number before its ending if another file has that path.
 */
export function addFile(files: Map<string, FileContent>, folder: string, wanted: string, content: FileContent): string {
    // a lesson has no file called .keep: that name only holds an empty folder
    const plain = wanted.replace(/[^\p{L}\p{N}_./@+-]+/gu, "-").replace(/(?<=^|\/)\.keep$/, "keep");
    const path = clashes(`${folder}/${plain}`, files) ? plain.replaceAll("/", "-") : plain;
    const [, stem = path, ending = ""] = /^(.*?[^/.])(\.[^./]*)?$/.exec(path) ?? [];
    for (let number = 1; ; number++) {
        const name = number === 1 ? path : `${stem}-${number}${ending}`;
        const whole = `${folder}/${name}`;
        if ((files.get(whole) ?? content) !== content || clashes(whole, files)) continue;
        files.set(whole, content);
        return name;
    }
}
