/** The lesson files that a server gives its pages, so that the class is scored against exactly those. */
import { readFile } from "node:fs/promises";
import { decodeText } from "../../shared/bytes/bytes";
import { locate } from "../../shared/node/file-serving/files";
import type { ServerOptions } from "../../hosting/server/server";
import type { PublishedLessons } from "./catalog";

export function publishedLessons({ dist, lessons, courses }: ServerOptions): PublishedLessons {
    async function find(path: string): Promise<string | Uint8Array | undefined> {
        const [, course, rest] = /^courses\/([^/]+)\/(.+)$/.exec(path) ?? [];
        if (course !== undefined && courses) return courses.file(course, rest!);
        if (course === undefined && lessons) return lessons(path.slice("lessons/".length));
        const file = await locate(dist, path);
        return file === undefined ? undefined : readFile(file);
    }
    return {
        courses: courses?.ids ?? [],
        async read(path) {
            const content = await find(path);
            return content instanceof Uint8Array ? decodeText(content) : content;
        },
    };
}
