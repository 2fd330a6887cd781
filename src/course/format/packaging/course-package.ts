/**
 * A course as one file: its published files, in JSON, compressed. The page parses them as it parses any
 * lesson, so a packed course is trusted no more than a folder.
 */
import * as v from "valibot";
import { msg } from "../../../shared/i18n/message";
import { DrydockError } from "../../../shared/errors";
import { COURSE_FILE, readCourseFile } from "../parse/course-file";
import type { CourseAbout } from "../schema/course-schema";
import type { FileContent } from "../file-tree";
import { NEWER_FORMAT } from "../format";
import { CourseFiles } from "../read/course-files";
import { SizeLimits } from "../read/limits";
import { isIgnored } from "../read/names";
import { readBack, written } from "./written-content";
import { isFields } from "../yaml/yaml-shape";

/** How a packed course's name ends. */
export const PACKAGE_ENDING = ".drydock";

/** Bytes of a packed course, and of what it unpacks to: a browser keeps it, and a page holds it in memory. */
export const PACKAGE_LIMIT = 20_000_000;
export const UNPACKED_LIMIT = 60_000_000;

const MEGABYTE = 1_000_000;
const LONGEST_PATH = 300;

/** Below the course's folder, in it, and not too long; no part of it is "." or "..". */
const isPath = (path: string): boolean =>
    path.length <= LONGEST_PATH &&
    path.split("/").every(part => !["", ".", ".."].includes(part) && !part.includes("\\"));

/** Whether no file stands where another one's folder does. */
function isTree(paths: readonly string[]): boolean {
    const files = new Set(paths);
    return paths.every(path => {
        const parts = path.split("/");
        return parts.every((_, index) => index === 0 || !files.has(parts.slice(0, index).join("/")));
    });
}

/** Not `v.base64`: its expression overflows the stack on a few megabytes. */
const isBase64 = (text: string): boolean => text.length % 4 === 0 && !/[^A-Za-z0-9+/]/.test(text.replace(/==?$/, ""));

const PACKAGE_VERSION = 1;

/** All that is known of the packages of later releases. */
const newerSchema = v.object({
    format: v.literal("drydock-course"),
    version: v.pipe(v.number(), v.gtValue(PACKAGE_VERSION)),
});

const packageSchema = v.object({
    format: v.literal("drydock-course"),
    version: v.literal(PACKAGE_VERSION),
    files: v.pipe(
        v.record(v.string(), v.union([v.string(), v.object({ base64: v.pipe(v.string(), v.check(isBase64)) })])),
        v.check(files => Object.keys(files).every(isPath) && isTree(Object.keys(files))),
    ),
});

export interface OpenedPackage {
    about: CourseAbout;
    /** As `parseCourse` takes them. */
    files: CourseFiles;
}

/** `files`: those of a `Publication`. Rejects with "course.too-large" and "course.bad-name". */
export async function writePackage(files: ReadonlyMap<string, FileContent>): Promise<Uint8Array<ArrayBuffer>> {
    const named = [...files].map(([path, content]) => [path.replace(/^lessons\//, ""), written(content)] as const);
    // what could not be opened is not written
    const limits = new SizeLimits();
    for (const [path, content] of files) limits.add(path.slice("lessons/".length), content.length);
    const odd = named.find(([path]) => !isPath(path));
    if (odd)
        throw new DrydockError(
            "course.bad-name",
            `${odd[0]} cannot be packed.`,
            `Rename it: a path has at most ${LONGEST_PATH} characters, and no backslash.`,
        );
    const text = JSON.stringify({
        format: "drydock-course",
        version: PACKAGE_VERSION,
        files: Object.fromEntries(named),
    });
    if (text.length > UNPACKED_LIMIT) throw tooLarge(`The course has ${inMegabytes(text.length)}`, UNPACKED_LIMIT);
    const packed = await new Response(
        new Blob([text]).stream().pipeThrough(new CompressionStream("gzip")),
    ).arrayBuffer();
    if (packed.byteLength > PACKAGE_LIMIT)
        throw tooLarge(`The packed course has ${inMegabytes(packed.byteLength)}`, PACKAGE_LIMIT);
    return new Uint8Array(packed);
}

/**
 * Rejects with "course.too-large", with "course.damaged" if this is no packed course or a part of one, with
 * "course.newer" if it needs a newer Drydock, and with "course.broken" if it has no course.yaml that can be read.
 */
export async function readPackage(packed: Blob): Promise<OpenedPackage> {
    if (packed.size > PACKAGE_LIMIT) throw tooLarge(`The file has ${inMegabytes(packed.size)}`, PACKAGE_LIMIT);
    const text = await unpacked(packed);
    let content: v.InferOutput<typeof packageSchema>;
    try {
        const value: unknown = JSON.parse(text);
        if (v.is(newerSchema, value)) throw newerCourse();
        if (isFields(value) && isFields(value.files)) checkSizes(value.files);
        content = v.parse(packageSchema, value);
    } catch (thrown) {
        throw thrown instanceof DrydockError ? thrown : damaged(thrown);
    }
    const files = CourseFiles.from(
        new Map(Object.entries(content.files).map(([path, one]) => [`lessons/${path}`, readBack(one)] as const)),
    );
    const problems: Parameters<typeof readCourseFile>[1] = [];
    const about = readCourseFile(files, problems);
    if (about) return { about, files };
    const first = [...files.problems.filter(({ file }) => file === files.savedAs(COURSE_FILE)), ...problems].find(
        ({ note }) => !note,
    );
    if (first?.code === NEWER_FORMAT) throw newerCourse();
    throw new DrydockError(
        "course.broken",
        first
            ? `This course's course.yaml has a mistake in line ${first.line}: ${first.message}`
            : "This course has no course.yaml.",
        "Tell its author, who can check it with `npm run drydock -- lint --course`.",
    );
}

/** Before anything is decoded. Throws "course.too-large". */
function checkSizes(files: Record<string, unknown>): void {
    const limits = new SizeLimits();
    for (const path of Object.keys(files)) {
        const content = files[path];
        const base64 = isFields(content) && typeof content.base64 === "string" ? content.base64 : "";
        const size = typeof content === "string" ? content.length : Math.floor(base64.length * 0.75) - 2;
        limits.add(path.slice(0, LONGEST_PATH), isIgnored(path.slice(0, LONGEST_PATH)) ? 0 : Math.max(size, 0));
    }
}

/** Stops as soon as there is too much of it: a small file may unpack to a very large one. */
async function unpacked(packed: Blob): Promise<string> {
    const decoder = new TextDecoder("utf-8", { fatal: true });
    let text = "";
    let size = 0;
    try {
        const reader = packed.stream().pipeThrough(new DecompressionStream("gzip")).getReader();
        for (;;) {
            const { value, done } = await reader.read();
            if (done) break;
            size += value.byteLength;
            if (size > UNPACKED_LIMIT) {
                void reader.cancel().catch(() => undefined);
                throw tooLarge(`The course unpacks to more than ${inMegabytes(UNPACKED_LIMIT)}`, UNPACKED_LIMIT);
            }
            text += decoder.decode(value, { stream: true });
        }
        return text + decoder.decode();
    } catch (thrown) {
        throw thrown instanceof DrydockError ? thrown : damaged(thrown);
    }
}

const inMegabytes = (bytes: number): string => `${(bytes / MEGABYTE).toFixed(1)} MB`;

const tooLarge = (what: string, limit: number) =>
    new DrydockError(
        "course.too-large",
        `${what}; ${inMegabytes(limit)} is the limit.`,
        "Make its pictures and start files smaller, or split the course.",
    );

export const newerCourse = (): DrydockError =>
    new DrydockError(
        "course.newer",
        msg("This course needs a newer version of Drydock."),
        msg("Ask whoever runs this site to update Drydock, then open the file again."),
    );

const damaged = (cause: unknown) =>
    new DrydockError(
        "course.damaged",
        msg("This is not a packed course, or the file is damaged."),
        msg(
            "Get it again from where you had it. A packed course ends in {ending} and is made by `npm run drydock -- course pack`.",
            { ending: PACKAGE_ENDING },
        ),
        { cause },
    );
