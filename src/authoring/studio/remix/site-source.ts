/** Drydock's own course as this site has published it, for a remix in the studio. Each lesson is fetched once. */
import type { FileContent } from "../../../course/format/file-tree";
import { readTerms } from "../../../course/format/glossary/terms";
import { writeGlossary } from "../../../course/format/glossary/write-glossary";
import { glossaryPath, INDEX_PATH, lessonPath } from "../../../course/format/lesson-address";
import { readIndex, readPacked, type IndexedLesson } from "../../../course/format/packaging/packed-course";
import { publishedFiles, type LoadFile } from "../../../course/format/packaging/published-files";
import { oneAtATime } from "../../../shared/async/exclusively";

export interface Source {
    /** Each with its lessons, and then its drills. */
    parts: { title: string; lessons: IndexedLesson[] }[];
    /** A course with the lessons that have been asked for. */
    files: ReadonlyMap<string, FileContent>;
    /** Of those lessons, by id. */
    folders: ReadonlyMap<string, string>;
}

export class SiteSource {
    #source: Source | undefined;
    readonly #inTurn = oneAtATime();

    constructor(private readonly load: LoadFile) {}

    /** Leaves out the ids that the site lacks. Rejects as `load` does. */
    withLessons(ids: readonly string[]): Promise<Source> {
        return this.#inTurn(async () => {
            const known = (this.#source ??= await this.#readIndex());
            const offered = known.parts.flatMap(({ lessons }) => lessons.map(({ id }) => id));
            const missing = offered.filter(id => ids.includes(id) && !known.folders.has(id));
            if (missing.length === 0) return known;
            const [files, folders] = [new Map(known.files), new Map(known.folders)];
            await Promise.all(
                missing.map(async id => {
                    const packed = readPacked(await this.#json(lessonPath(id)));
                    // a part for each lesson, since the site says for each whether images may stand in
                    const part = `lessons/${id.replace("/", ".")}`;
                    files.set(`${part}/part.yaml`, `standIns: ${packed.standIns}`);
                    folders.set(id, `${part}/lesson`);
                    for (const [path, content] of await publishedFiles(id, packed, this.load))
                        files.set(`${part}/lesson/${path}`, content);
                }),
            );
            return (this.#source = { ...known, files, folders });
        });
    }

    async #readIndex(): Promise<Source> {
        const { parts, drills = [], glossary } = readIndex(await this.#json(INDEX_PATH));
        const terms = glossary ? readTerms(await this.#json(glossaryPath(undefined))) : [];
        return {
            parts: parts.map(({ id, title, lessons }) => ({
                title,
                lessons: [...lessons, ...drills.filter(({ part }) => part.id === id)],
            })),
            files: new Map([["lessons/glossary.yaml", writeGlossary(terms)]]),
            folders: new Map(),
        };
    }

    async #json(path: string): Promise<unknown> {
        return (await this.load(path)).json();
    }
}
