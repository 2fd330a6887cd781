/** Takes lessons and drills out of the page's own course, for a site that does not publish them. */
import { inLanguage } from "../../course/format/translation/paths";
import { decodeText } from "../../shared/bytes/bytes";
import { INDEX_PATH, lessonPath, picturePath, SEARCH_PATH } from "../../course/format/lesson-address";
import { readIndex, readPacked } from "../../course/format/packaging/packed-course";
import { readSearchTexts } from "../../course/format/search-texts";
import { bytesOf } from "./content";
import type { Content } from "./site-options";

export const WEBCONTAINER_PAGE = "laptop.html";

/** `name`: a path in the folder of prebuilt checkpoints. `stems`: their names without the hash. */
export const isOfCheckpoints = (name: string, stems: readonly string[]): boolean =>
    stems.includes(/^([^./]+)-[0-9a-f]+\./.exec(name)?.[1] ?? "");

/** `files`: those of the built page, which are changed in place. */
export async function removeLessons(files: Map<string, Content>, ids: readonly string[]): Promise<void> {
    if (ids.length === 0) return;
    const read = async (path: string): Promise<unknown> => JSON.parse(decodeText(await bytesOf(files.get(path)!)));
    const write = (path: string, value: unknown): void => void files.set(path, JSON.stringify(value));
    const stays = (id: string): boolean => !ids.includes(id);

    for (const path of [...files.keys()])
        if (ids.some(id => path === lessonPath(id) || path.startsWith(picturePath(id, "")))) files.delete(path);

    const index = readIndex(await read(INDEX_PATH));
    const parts = index.parts
        .map(part => ({ ...part, lessons: part.lessons.filter(({ id }) => stays(id)) }))
        .filter(({ lessons }) => lessons.length > 0);
    const drills = index.drills?.filter(({ id }) => stays(id));
    write(INDEX_PATH, { ...index, parts, drills: drills?.length ? drills : undefined });
    for (const path of [SEARCH_PATH, ...(index.translations ?? []).map(language => inLanguage(SEARCH_PATH, language))])
        write(
            path,
            readSearchTexts(await read(path)).filter(({ lesson }) => stays(lesson)),
        );

    const names = parts.flatMap(({ lessons }) => lessons.map(({ id, title }) => ({ id, title })));
    for (const [at, { id }] of names.entries()) {
        const packed = readPacked(await read(lessonPath(id)));
        const [previous, next] = [names[at - 1], names[at + 1]];
        if (packed.previous?.id !== previous?.id || packed.next?.id !== next?.id)
            write(lessonPath(id), { ...packed, previous, next });
    }
}
