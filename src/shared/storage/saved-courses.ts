/**
 * Packed courses that the student has opened, in a database of their own: what is stored of progress and files does not
 * change with them. Beside each course is what the page has made of it, so that the next visit parses nothing.
 */
import type { DBSchema, IDBPDatabase } from "idb";
import { asDrydockError, DrydockError } from "../errors";
import { briefDatabase, isNewerDatabase } from "../browser/brief-database";
import { msg } from "../i18n/message";
import { asideKey, isAsideKey } from "./stores";

type CourseFiles = ReadonlyMap<string, string | Uint8Array>;

export interface KeptCourse {
    id: string;
    /** The file as it was. */
    packed: Blob;
    /** The files that the page made of it, and the format that they are in. */
    made?: { format: string; files: CourseFiles };
}

export interface KeptCourses {
    /** In the order of their ids, each with the format of its made files, if it has any. Rejects with "storage.unavailable" or "storage.newer". */
    all(): Promise<{ id: string; format: string | undefined }[]>;
    /** The course's file; undefined: it is gone. */
    packed(id: string): Promise<Blob | undefined>;
    /** The made files whose path begins with `start`. */
    files(id: string, start: string): Promise<CourseFiles>;
    /** Replaces the one with the same id. Rejects with "course.not-kept" or "storage.newer". */
    put(course: KeptCourse): Promise<void>;
    remove(id: string): Promise<void>;
    /** Moves the course's file to a separate key, where it is neither read nor overwritten. */
    setAside(id: string): Promise<void>;
}

interface Schema extends DBSchema {
    courses: { key: string; value: { id: string; packed: ArrayBuffer } };
    formats: { key: string; value: string };
    /** By course and path. */
    files: { key: [string, string]; value: string | Uint8Array };
}

const below = (id: string, start = "") => IDBKeyRange.bound([id, start], [id, `${start}\uffff`]);

/** Takes a database from the version `before` to version 2. */
export function upgradeCourses(database: IDBPDatabase<Schema>, before: number): void {
    if (before < 1) database.createObjectStore("courses", { keyPath: "id" });
    if (before < 2) {
        database.createObjectStore("formats");
        database.createObjectStore("files");
    }
}

const newer = (cause: unknown) =>
    new DrydockError(
        "storage.newer",
        msg("A newer version of Drydock saved your imported courses, and this version cannot read them."),
        msg(
            "Reload the page to get the newer version. They stay as they are; a course that you import now lasts until you close this tab.",
        ),
        { cause },
    );

export function keptCourses(name = "drydock-courses"): KeptCourses {
    const use = briefDatabase<Schema>(name, 2, upgradeCourses);
    const named = async <T>(work: Promise<T>): Promise<T> => {
        try {
            return await work;
        } catch (thrown) {
            if (isNewerDatabase(thrown)) throw newer(thrown);
            throw asDrydockError(
                thrown,
                "storage.unavailable",
                msg("Could not load your imported courses."),
                msg("Leave private browsing, or open the course's file again."),
            );
        }
    };
    return {
        all: () =>
            named(
                use(async database => {
                    const ids = (await database.getAllKeys("courses")).filter(id => !isAsideKey(id));
                    return Promise.all(ids.map(async id => ({ id, format: await database.get("formats", id) })));
                }),
            ),
        packed: id =>
            named(
                use(async database => {
                    const found = await database.get("courses", id);
                    return found && new Blob([found.packed]);
                }),
            ),
        files: (id, start) =>
            named(
                use(async database => {
                    const transaction = database.transaction("files");
                    const range = below(id, start);
                    const [keys, contents] = await Promise.all([
                        transaction.store.getAllKeys(range),
                        transaction.store.getAll(range),
                    ]);
                    return new Map(keys.map(([, path], index) => [path, contents[index]!] as const));
                }),
            ),
        async put({ id, packed, made }) {
            try {
                const bytes = await packed.arrayBuffer();
                await use(async database => {
                    const transaction = database.transaction(["courses", "formats", "files"], "readwrite");
                    const files = transaction.objectStore("files");
                    const formats = transaction.objectStore("formats");
                    await Promise.all([
                        transaction.objectStore("courses").put({ id, packed: bytes }),
                        files.delete(below(id)),
                        made ? formats.put(made.format, id) : formats.delete(id),
                        ...[...(made?.files ?? [])].map(([path, content]) => files.put(content, [id, path])),
                        transaction.done,
                    ]);
                });
            } catch (thrown) {
                if (isNewerDatabase(thrown)) throw newer(thrown);
                throw asDrydockError(
                    thrown,
                    "course.not-kept",
                    msg("Could not save this course: it is available until you close this tab."),
                    msg("Leave private browsing, or free space in the browser; then open the file again."),
                );
            }
        },
        setAside: id =>
            named(
                use(async database => {
                    const { store, done } = database.transaction("courses", "readwrite");
                    const found = await store.get(id);
                    await Promise.all([found && store.put({ ...found, id: asideKey(id) }), store.delete(id), done]);
                }),
            ),
        remove: id =>
            named(
                use(async database => {
                    const transaction = database.transaction(["courses", "formats", "files"], "readwrite");
                    await Promise.all([
                        transaction.objectStore("courses").delete(id),
                        transaction.objectStore("formats").delete(id),
                        transaction.objectStore("files").delete(below(id)),
                        transaction.done,
                    ]);
                }),
            ),
    };
}
