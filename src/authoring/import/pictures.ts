/** Pictures of the source in the lesson's folder. */
import { posix } from "node:path";
import type { FileContent } from "../../course/format/file-tree";
import { addFile } from "./lesson-files";
import { within, type SourceFiles } from "./source";

/** Copies pictures into `to` below pictures/. `folders`: where a path may begin, the likeliest first. */
export function pictureTaker(files: SourceFiles, folders: readonly string[], to: Map<string, FileContent>) {
    return (path: string): string | undefined => {
        for (const folder of folders) {
            const found = within(folder, path.replace(/[?#].*$/, "").replaceAll("%20", " "));
            const content = found === undefined ? undefined : files.get(found);
            if (found === undefined || content === undefined) continue;
            const name = posix
                .basename(found)
                .replace(/\.jpeg$/i, ".jpg")
                .replace(/[^\w.-]+/g, "-")
                .replace(/\.{2,}/g, ".")
                .replace(/^[^a-z0-9]*(?=\.\w+$)/i, "picture")
                .replace(/^[^a-z0-9]+/i, "");
            if (!/\.(?:svg|png|jpg|webp)$/i.test(name)) return undefined;
            return `pictures/${addFile(to, "pictures", name, content)}`;
        }
        return undefined;
    };
}
