/** A course's files by the folder whose translation covers them. */
import type { FileContent } from "../file-tree";

type Files = ReadonlyMap<string, FileContent>;

/** The course's folder "lessons", each part's and each lesson's, with their own files by path in them. */
export function translatedFolders(files: Files): Map<string, Map<string, FileContent>> {
    const folders = new Map<string, Map<string, FileContent>>();
    for (const [path, content] of files) {
        const [lesson, part] = [3, 2].map(depth => path.split("/", depth).join("/"));
        const folder = files.has(`${lesson}/lesson.md`) ? lesson! : files.has(`${part}/part.yaml`) ? part! : "lessons";
        if (!folders.has(folder)) folders.set(folder, new Map());
        folders.get(folder)!.set(path.slice(folder.length + 1), content);
    }
    return folders;
}
