/** Courses from files that the student opened: kept by the browser, and served to the page as if from its server. */
import { msg } from "../../../shared/i18n/message";
import { toBase64, type Bytes } from "../../../shared/bytes/bytes";
import { DrydockError } from "../../../shared/errors";
import { indexPath, isExamCourse, withoutCopyNumber } from "../../../course/format/lesson-address";
import { PACKED_FORMAT, readIndex } from "../../../course/format/packaging/packed-course";
import type { KeptCourses } from "../../../shared/storage/saved-courses";
import type { FetchFile } from "./lessons";
import type { Unpacked } from "./unpack";
import { noteKeptCourses } from "../startup/first-page";

type Files = ReadonlyMap<string, string | Uint8Array>;

export interface OpenedCoursesOptions {
    kept: KeptCourses;
    /** Ids of courses that the server has; a file cannot take their place, but one that came first keeps it. */
    served: Promise<readonly string[]>;
    /** Those of the student's running exams, by path below the site. They are served in the same way, but never stored. */
    examFiles?: (() => Promise<Files>) | undefined;
    /** A kept course could not be read. */
    tell(error: DrydockError): void;
}

export class OpenedCourses {
    readonly #options: OpenedCoursesOptions;
    /** Ids of the courses; with their files if the browser does not keep them. */
    readonly #courses = new Map<string, Files | undefined>();
    /** Pictures and handouts of the lessons that were asked for, by address. */
    readonly #pictures = new Map<string, string | Uint8Array>();
    /** The blob: addresses of handouts, by course and then by address. Browsers do not download long data: addresses. */
    readonly #handouts = new Map<string, Map<string, string>>();
    /** Ids of stored courses that this version cannot read. */
    readonly #unreadable = new Set<string>();
    readonly #served = new Set<string>();
    /** All at once, so that every challenge of an exam opens while the server is away. */
    #examFiles: Files | undefined;
    #reading: Promise<void> | undefined;

    constructor(options: OpenedCoursesOptions) {
        this.#options = options;
    }

    /** Learns which courses the browser keeps, once. Never rejects. */
    read(): Promise<void> {
        this.#reading ??= this.#read();
        return this.#reading;
    }

    async ids(): Promise<string[]> {
        await this.read();
        return [...this.#courses.keys()];
    }

    /** Whether this page has taken any file from an imported course with this id. Its lesson may outlast its removal. */
    hasServed(id: string): boolean {
        return this.#served.has(id);
    }

    /** The titles of the courses that have this id in their files, by their ids here. Includes what other tabs have added. */
    async copiesOf(id: string): Promise<Map<string, string>> {
        await this.read();
        await this.#read();
        const titles = new Map<string, string>();
        for (const copy of this.#courses.keys()) {
            const index = withoutCopyNumber(copy) === id && (await this.#find(indexPath(copy)));
            if (typeof index === "string") titles.set(copy, readIndex(JSON.parse(index)).course?.title ?? copy);
        }
        return titles;
    }

    /**
     * Opens a file under the id that `chooseId` resolves to, in place of any course with that id. Resolves to the id;
     * undefined if there is none, and nothing has changed. Rejects as `readPackage` does, with "course.empty" if no lesson can be
     * read, with "course.id-taken" if the server has a course of this id, and with "course.not-kept" if it is there only
     * until the page is closed.
     */
    async add(
        packed: Blob,
        chooseId: (course: Unpacked) => Promise<string | undefined> = async ({ id }) => id,
    ): Promise<string | undefined> {
        await this.read();
        const course = await unpack(packed);
        if ((await this.#options.served).includes(course.id))
            throw new DrydockError(
                "course.id-taken",
                msg('This page already has a course with the id "{id}".', { id: course.id }),
                msg("Use that one, or ask the file's author for another id."),
            );
        const id = await chooseId(course);
        if (id === undefined) return undefined;
        const { files } = course;
        this.#courses.set(id, files);
        this.#forgetHandouts(id);
        if (this.#unreadable.has(id)) await this.#options.kept.setAside(id);
        this.#unreadable.delete(id);
        await this.#keep(id, packed, files);
        this.#note();
        return id;
    }

    /** Progress and files of its lessons stay, for when it is opened again. */
    async remove(id: string): Promise<void> {
        await this.#options.kept.remove(id);
        this.#courses.delete(id);
        this.#forgetHandouts(id);
        this.#note();
    }

    /** Answers for an opened course's files, below "courses/<id>/"; asks `other` for everything else. */
    fetchFrom(other: FetchFile): FetchFile {
        return async path => {
            const content = await this.#find(path);
            return content === undefined ? other(path) : new Response(content as BodyInit);
        };
    }

    /** A picture as a data: address or a handout as a blob: address, if it is one of a lesson of an opened course that the page has asked for. */
    picture(path: string): string | undefined {
        const content = this.#pictures.get(path) ?? this.#examFiles?.get(path);
        if (content === undefined) return undefined;
        const bytes = typeof content === "string" ? new TextEncoder().encode(content) : content;
        if (!/\.pdf$/i.test(path)) return `data:${pictureType(path)};base64,${toBase64(bytes)}`;
        const id = parts(path)[1]!;
        const known = this.#handouts.get(id) ?? new Map<string, string>();
        const address = known.get(path) ?? URL.createObjectURL(new Blob([bytes as Bytes], { type: "application/pdf" }));
        this.#handouts.set(id, known.set(path, address));
        return address;
    }

    #forgetHandouts(id: string): void {
        for (const address of this.#handouts.get(id)?.values() ?? []) URL.revokeObjectURL(address);
        this.#handouts.delete(id);
    }

    async #find(path: string): Promise<string | Uint8Array | undefined> {
        const [, id, rest] = parts(path);
        if (id === undefined || rest === undefined) return undefined;
        if (isExamCourse(id)) {
            if (!this.#examFiles?.has(path)) this.#examFiles = await this.#options.examFiles?.();
            return this.#examFiles?.get(path);
        }
        await this.read();
        if (!this.#courses.has(id)) return undefined;
        this.#served.add(id);
        const start = `lessons/${rest.replace(/\.json$/, "")}`;
        const found = this.#courses.get(id) ?? (await this.#options.kept.files(id, start));
        for (const [file, content] of found)
            if (file.startsWith(`${start}/`) && !file.endsWith(".json"))
                this.#pictures.set(`courses/${id}/${file.slice("lessons/".length)}`, content);
        return found.get(`lessons/${rest}`);
    }

    async #read(): Promise<void> {
        const { kept, tell } = this.#options;
        try {
            const served = await this.#options.served;
            for (const { id, format } of await kept.all()) {
                if (this.#courses.has(id) || this.#unreadable.has(id)) continue;
                try {
                    this.#courses.set(id, format === PACKED_FORMAT ? undefined : await this.#again(id));
                } catch (thrown) {
                    this.#unreadable.add(id);
                    if (!served.includes(id)) tell(unreadable(id, thrown));
                }
            }
        } catch (thrown) {
            if (!(thrown instanceof DrydockError)) throw thrown;
            if (thrown.code === "storage.newer") tell(thrown);
            else console.warn(thrown); // without storage nothing was kept
        }
    }

    /** For a course that another version of the page has kept. */
    async #again(id: string): Promise<Files | undefined> {
        const packed = await this.#options.kept.packed(id);
        if (!packed) return undefined;
        const { files } = await unpack(packed);
        try {
            await this.#keep(id, packed, files);
        } catch (thrown) {
            console.warn(`The course "${id}" is made ready at each visit.`, thrown);
        }
        return files;
    }

    async #keep(id: string, packed: Blob, files: Files): Promise<void> {
        await this.#options.kept.put({ id, packed, made: { format: PACKED_FORMAT, files } });
        this.#courses.set(id, undefined);
    }

    #note(): void {
        noteKeptCourses([...this.#courses.keys()]);
    }
}

const unreadable = (id: string, cause: unknown): DrydockError =>
    cause instanceof DrydockError && cause.code === "course.newer"
        ? new DrydockError(
              "course.newer",
              msg('The course "{id}" that you opened needs a newer version of Drydock.', { id }),
              msg("It stays in this browser and comes back when this site is updated."),
              { cause },
          )
        : new DrydockError(
              "course.damaged",
              msg('The course "{id}" that you opened cannot be read.', { id }),
              msg("Open its file again. The damaged copy is then set aside in this browser, not deleted."),
              { cause },
          );

const parts = (path: string): string[] => [...(/^\/?courses\/([a-z0-9-]+)\/(.+)$/.exec(path) ?? [])];

export const pictureType = (path: string): string => {
    const ending = path.split(".").at(-1)!.toLowerCase();
    return `image/${{ svg: "svg+xml", jpg: "jpeg" }[ending] ?? ending}`;
};

const unpack = async (packed: Blob): Promise<Unpacked> => (await import("./unpack")).unpack(packed);
