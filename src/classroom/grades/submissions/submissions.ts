/** Finds the hand-ins in a folder or a zip as an LMS delivers it. A file that cannot be read never stops the others. */
import { isUtf8 } from "node:buffer";
import { createHash } from "node:crypto";
import { readdir, readFile, stat } from "node:fs/promises";
import { basename, join, sep } from "node:path";
import type { Bytes } from "../../../shared/bytes/bytes";
import { DrydockError, messageOf } from "../../../shared/errors";
import type { VersionProgress } from "../../../shared/storage/stores";
import { HAND_IN_ENDING, HAND_IN_UNPACKED_LIMIT, readHandIn, type HandIn } from "../../hand-in/hand-in";
import { recordingSources, SOURCE_LIMIT, type PassSource } from "../../hand-in/pass-sources";
import { readVersions } from "../../hand-in/read-versions";
import { ADJUSTMENTS_FILE, readAdjustments, type Adjustments } from "../adjustments";
import { tidy } from "../roster/names";
import type { Submitter } from "./lms-names";
import { submittersAmong } from "./submitter";
import { zipEntries, type Place, type ZipEntry, type ZipSource } from "./zip";

/** A hand-in without its bulk, so that those of a whole class fit into memory. */
export interface Submission extends Omit<HandIn, "lessons"> {
    /** Below what the instructor named, through any zips. */
    path: string;
    submitter: Submitter;
    /** SHA-256 of the file. */
    digest: string;
    /** The student's number in the class, if a board exported the hand-in. */
    classNumber?: number | undefined;
    /** `versions`: the readable part of `progress`. `recorded`: from the lesson's recordings. */
    lessons: { id: string; progress: unknown; versions: VersionProgress[]; recorded: PassSource[] }[];
    /** If it is a project's files. `notes`: sentences. `unreadable`: why there are none. */
    project?: { notes: string[]; unreadable: string | undefined; commit?: MarkedCommit | undefined };
    /** Reads all of it. */
    open(): Promise<HandIn>;
}

export interface MarkedCommit {
    id: string;
    /** Milliseconds since 1970, by the student's clock. */
    at: number;
    /** How many commits of any branch are newer. */
    later: number;
    isLate: boolean;
    /** If there is a budget. */
    lateDays?: { spent: number; left: number };
}

export interface FileProblem {
    path: string;
    why: string;
}

export interface Submissions {
    read: Submission[];
    damaged: FileProblem[];
    /** Files that are not hand-ins and do not claim to be. */
    ignored: string[];
    /** Who submitted any of these files. */
    submitterOf: (path: string) => Submitter;
    /** If the hand-ins claim to be a board's export. A student can make that claim too: see `withOrigin`. */
    adjustments?: (Adjustments & { path: string }) | undefined;
    /** Deletes temporary files, after which no submission can be opened. */
    close?(): Promise<void>;
}

/** Who submitted a file is decided when all names are known. */
type Unassigned = Omit<Submission, "submitter">;

/** What one zip may hold, with the zips in it. A student's zip uses up only a little of the one around it. */
const OUTER_ZIP = { bytes: 4 * 2 ** 30, files: 50_000 };
const INNER_ZIP = { bytes: 256 << 20, files: 5_000 };
const ZIP_DEPTH = 4;

/** Bytes of all hand-ins together, as files. */
const TOTAL_LIMIT = 2 ** 30;

/** Characters of one lesson's progress record; a real one has a few thousand. */
const PROGRESS_LIMIT = 200_000;

const LITTER = /(^|\/)(__MACOSX\/|\.git\/|node_modules\/|(\._[^/]*|~\$[^/]*|\.DS_Store|Thumbs\.db|desktop\.ini)$)/i;

/** Zips by their format, but not by their purpose. */
const DOCUMENT = /\.(docx|xlsx|pptx|od[tsp]|pages|numbers|key|jar|epub)$/i;

type Budget = { bytes: number; files: number };

/** `skip`: a folder that is left out, such as that of the results. Rejects with "grades.missing". */
export async function readSubmissions(source: string, skip?: string): Promise<Submissions> {
    const found = await stat(source).catch((cause: unknown) => {
        const advice = "Name the folder or the zip file that holds the hand-ins.";
        throw new DrydockError("grades.missing", `There is no folder or file ${source}.`, advice, { cause });
    });
    const reader = new Reader(skip);
    if (found.isDirectory()) await reader.folder(source, "");
    else if (/\.zip$/i.test(source)) await reader.zip({ place: source }, "", [], basename(source));
    else await reader.file(source, basename(source));
    const { read, damaged, ignored } = reader.found;
    const paths = [...[...read, ...damaged].map(({ path }) => path), ...ignored];
    const submitterOf = submittersAmong(paths, reader.zips, basename(source));
    const all = read.map(one => ({ ...one, submitter: submitterOf(one.path) }));
    const [adjustments] = [...reader.adjustments]
        .map(([path, found]) => ({ ...found, path }))
        .filter(({ evidence, handIns = {} }) =>
            all.every(({ digest, submitter }) => digest in (evidence ?? handIns) && !submitter.lms),
        )
        .sort((one, other) => other.at - one.at);
    for (const path of reader.adjustments.keys())
        if (path !== adjustments?.path) damaged.push({ path, why: adjustments ? OTHER_EXPORT : NOT_ONE_EXPORT });
    return {
        read: all.map(one => ({ ...one, classNumber: adjustments?.evidence?.[one.digest]?.student })),
        damaged,
        ignored: ignored.filter(path => !submitterOf(path).receipt),
        submitterOf,
        adjustments,
    };
}

const NOT_ONE_EXPORT =
    "Its overrides and lateness were not applied, because some hand-ins are not from this export of the board. Grade the board's zip by itself.";

const OTHER_EXPORT = "Its overrides and lateness were not applied, because those of another export were.";

/**
 * Nothing in a zip proves that a board wrote it, so the instructor says where it is from before its decisions count, or are
 * left out. Throws "grades.origin-unknown" if they have not.
 */
export function withOrigin(submissions: Submissions, isFromBoard: boolean | undefined): Submissions {
    const { adjustments, read, damaged } = submissions;
    if (!adjustments || isFromBoard) return submissions;
    const { path } = adjustments;
    if (isFromBoard === undefined)
        throw new DrydockError(
            "grades.origin-unknown",
            `${path} holds a board's overrides, verdicts and marks, but a student could have written it.`,
            "If you exported these hand-ins from the board yourself, add --from-board. If a student sent them, add --from-students.",
        );
    return {
        ...submissions,
        adjustments: undefined,
        read: read.map(one => ({ ...one, classNumber: undefined })),
        damaged: [...damaged, { path, why: "It was not applied, because only staff can override marks." }],
    };
}

class Reader {
    readonly found: Pick<Submissions, "damaged" | "ignored"> & { read: Unassigned[] } = {
        read: [],
        damaged: [],
        ignored: [],
    };
    /** The paths of those that were opened. */
    readonly zips = new Set<string>();
    /** By path. */
    readonly adjustments = new Map<string, Adjustments>();
    #total = 0;

    constructor(private readonly skip: string | undefined) {}

    async folder(folder: Place, prefix: string): Promise<void> {
        await this.#naming(prefix || folder.toString(), async () => {
            const entries = await readdir(folder, { withFileTypes: true, encoding: "buffer" });
            for (const entry of entries.sort((one, other) => one.name.compare(other.name))) {
                // unzip writes the names of a zip from Windows in Latin-1
                const path = prefix + entry.name.toString(isUtf8(entry.name) ? "utf8" : "latin1");
                const place = placeIn(folder, entry.name);
                if (place === this.skip || LITTER.test(entry.isDirectory() ? `${path}/` : path)) continue;
                await (entry.isDirectory() ? this.folder(place, `${path}/`) : this.file(place, path));
            }
        });
    }

    async file(place: Place, path: string): Promise<void> {
        await this.#naming(path, async () => {
            const found = await stat(place);
            if (!found.isFile()) this.found.ignored.push(tidy(path));
            else if (/\.zip$/i.test(path) && found.size > HAND_IN_UNPACKED_LIMIT)
                await this.zip({ place }, `${path}/`, [], path);
            else await this.#take({ name: path, size: found.size, read: () => readFile(place) }, []);
        });
    }

    /** `around`: the budgets of the zips that it is in. */
    async zip(source: ZipSource, prefix: string, around: readonly Budget[], shown: string): Promise<void> {
        this.zips.add(tidy(shown));
        await this.#naming(shown, async () => {
            if (around.length >= ZIP_DEPTH) throw new Error(`zips are nested more than ${ZIP_DEPTH} deep`);
            const limit = around.length === 0 ? OUTER_ZIP : INNER_ZIP;
            const budgets = [...around, { ...limit }];
            for await (const entry of zipEntries(source)) {
                const path = prefix + entry.name;
                const isRead = !LITTER.test(path) && entry.size <= sizeLimit(path);
                for (const budget of budgets) {
                    budget.files--;
                    if (isRead) budget.bytes -= entry.size;
                }
                if (budgets.some(({ bytes, files }) => bytes < 0 || files < 0))
                    throw new Error(
                        `it holds more than ${limit.files} files or ${limit.bytes / 2 ** 20} MiB, so the rest was skipped`,
                    );
                if (!LITTER.test(path)) await this.#naming(path, () => this.#take({ ...entry, name: path }, budgets));
            }
        });
    }

    async #take({ name: path, size, read }: ZipEntry, around: readonly Budget[]): Promise<void> {
        const claims = path
            .slice(path.lastIndexOf("/") + 1)
            .toLowerCase()
            .includes(HAND_IN_ENDING);
        if (size > sizeLimit(path) && (claims || /\.zip$/i.test(path)))
            throw new Error(`it is larger than ${sizeLimit(path) >> 20} MiB`);
        if (size > sizeLimit(path) || DOCUMENT.test(path)) return void this.found.ignored.push(tidy(path));
        const bytes = await read();
        if (basename(path) === ADJUSTMENTS_FILE) return void this.adjustments.set(tidy(path), readAdjustments(bytes));
        if (bytes.toString("latin1", 0, 2) === "PK" && bytes[2]! < 8)
            return this.zip({ bytes }, `${path}/`, around, path);
        try {
            this.found.read.push(await this.#submission(path, new Uint8Array(bytes)));
        } catch (thrown) {
            const isOther = thrown instanceof DrydockError && thrown.code === "hand-in.other-file";
            if (!isOther || claims || /\.zip$/i.test(path)) throw thrown;
            this.found.ignored.push(tidy(path));
        }
    }

    async #submission(path: string, bytes: Bytes): Promise<Unassigned> {
        const { lessons, student, ...handIn } = await readHandIn(bytes);
        const sizes = lessons.map(({ progress }) => JSON.stringify(progress).length);
        if (sizes.some(size => size > PROGRESS_LIMIT)) throw new Error("its progress record is too large to be real");
        const recorded = lessons.map(({ recordings }) => recordings.flatMap(recordingSources));
        if (recorded.some(({ length }) => length > SOURCE_LIMIT))
            throw new Error("its recordings have too many passes to be real");
        const size = sizes.reduce((sum, one) => sum + one, bytes.byteLength);
        if (this.#total + size > TOTAL_LIMIT)
            throw new Error(`the hand-ins have more than ${TOTAL_LIMIT >> 20} MiB together; grade them in parts`);
        this.#total += size;
        return {
            ...handIn,
            student: { name: tidy(student.name), id: tidy(student.id) },
            path: tidy(path),
            digest: createHash("sha256").update(bytes).digest("hex"),
            lessons: lessons.map(({ id, progress }, index) => ({
                id,
                progress,
                versions: readVersions(id, progress).versions,
                recorded: recorded[index]!,
            })),
            open: opener(bytes),
        };
    }

    /** Notes a failure of `work` under the file's name. */
    async #naming(path: string, work: () => Promise<void>): Promise<void> {
        try {
            await work();
        } catch (thrown) {
            const why =
                thrown instanceof DrydockError
                    ? `${thrown.message} ${thrown.advice}`
                    : `It cannot be read: ${explained(messageOf(thrown))}.`;
            this.found.damaged.push({ path: tidy(path), why: tidy(why) });
        }
    }
}

const placeIn = (folder: Place, name: Buffer): Place =>
    typeof folder === "string" && isUtf8(name)
        ? join(folder, name.toString())
        : Buffer.concat([Buffer.from(folder), Buffer.from(sep), name]);

/** Apart from its caller, whose variables a closure would keep alive. */
const opener = (bytes: Bytes) => () => readHandIn(bytes);

const sizeLimit = (path: string): number => (/\.zip$/i.test(path) ? INNER_ZIP.bytes : HAND_IN_UNPACKED_LIMIT);

const explained = (message: string): string =>
    /central directory/i.test(message) ? "it is not a zip file, or it is incomplete" : message.replace(/\.$/, "");
