/** Reads the submissions to one project as hand-ins, so that the rest of `grades` treats both alike. */
import { createHash, randomUUID } from "node:crypto";
import { mkdir, readFile, rm, stat } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import pLimit from "p-limit";
import { noProgress } from "../../../course/runner/progress/progress";
import type { Incoming } from "../../../course/workspace/transfer/incoming";
import { asDrydockError, DrydockError, messageOf } from "../../../shared/errors";
import { HAND_IN_ENDING } from "../../hand-in/hand-in";
import type { Outline } from "../../outline/outline";
import { ADJUSTMENTS_FILE } from "../adjustments";
import { tidy } from "../roster/names";
import type { Submission, Submissions } from "../submissions/submissions";
import { folderEntries, zipFileEntries } from "./entries";
import { uploadsListed } from "./git-list";
import type { Deadline } from "./late-days";
import { findProject, type WantedProject } from "./project-files";
import { uploadsIn, type Upload } from "./uploads";

export interface ProjectSource extends WantedProject, Deadline {
    lesson: Outline;
    /** The folder of the results. It is not read. */
    output: string;
}

/** Submissions in memory at once. */
const READERS = 4;

/** Of the files as they are, whatever zip or commit they came in. */
export function digestOfFiles(files: ReadonlyMap<string, Uint8Array>): string {
    const hash = createHash("sha256");
    for (const path of [...files.keys()].sort())
        hash.update(`${path}\0${files.get(path)!.byteLength}\0`).update(files.get(path)!);
    return hash.digest("hex");
}

async function submissionOf(upload: Upload, order: number, project: ProjectSource): Promise<Submission> {
    const { lesson } = project;
    const { submitter, path } = upload;
    const found = async () => findProject(await upload.entries(), project);
    const first = await found().then(
        ({ files, notes }) => ({ digest: digestOfFiles(files), notes, unreadable: undefined }),
        (thrown: unknown) => ({ digest: `unreadable ${path}`, notes: [], unreadable: tidy(messageOf(thrown)) }),
    );
    const commit = first.unreadable === undefined ? await upload.commit?.() : undefined;
    const progress = noProgress(lesson);
    const head = {
        student: { name: submitter.name ?? submitter.letters ?? submitter.lmsId ?? "", id: upload.id ?? "" },
        // one for each account, as a browser's is
        seed: submitter.lmsId ?? submitter.name ?? path,
        at: order,
    };
    return {
        ...head,
        path: tidy(path),
        submitter,
        digest: first.digest,
        project: { notes: first.notes.map(tidy), unreadable: first.unreadable, commit },
        lessons: [{ id: lesson.id, progress, versions: [], recorded: [] }],
        async open() {
            const read = first.unreadable === undefined ? await found() : undefined;
            const files = new Map(read && [...read.files, ...(await read.history())]);
            return { ...head, lessons: [{ id: lesson.id, progress, transcript: [], files, recordings: [] }] };
        },
    };
}

/** undefined for hand-ins, which name their students themselves. */
async function uploadsAt(
    source: string,
    project: ProjectSource,
    clones: string,
): Promise<Awaited<ReturnType<typeof uploadsIn>> | undefined> {
    const isFolder = (await stat(source)).isDirectory();
    if (source.endsWith(HAND_IN_ENDING)) return undefined;
    if (!isFolder && !/\.zip$/i.test(source)) {
        const listed = uploadsListed(await readFile(source), clones, project);
        await mkdir(clones, { mode: 0o700 });
        return listed;
    }
    if (project.due)
        throw new DrydockError("grades.due", "--due applies only to a list of git addresses.", "Leave it out.");
    const entries = isFolder ? await folderEntries(source, project.output) : await zipFileEntries(source);
    const isHandIn = ({ path }: Incoming): boolean => path.endsWith(HAND_IN_ENDING);
    const isExport = entries.some(({ path }) => path === ADJUSTMENTS_FILE) && entries.some(isHandIn);
    return isExport || entries.every(isHandIn) ? undefined : uploadsIn(entries, basename(source), project);
}

/** undefined if `source` is for `readSubmissions`. A submission that cannot be read says why, and never stops the others. */
export async function readProjects(source: string, project: ProjectSource): Promise<Submissions | undefined> {
    // not in the output folder, which a mistake in the input must leave as it is
    const clones = join(tmpdir(), `drydock-clones-${randomUUID()}`);
    const found = await uploadsAt(source, project, clones).catch((thrown: unknown) => {
        throw asDrydockError(
            thrown,
            "grades.missing",
            `${source} cannot be read.`,
            "Name a folder, a zip, or a list of git addresses.",
        );
    });
    if (!found) return undefined;
    const inTurn = pLimit(READERS);
    const read = await Promise.all(
        found.uploads.map((upload, order) => inTurn(() => submissionOf(upload, order, project))),
    );
    const close = (): Promise<void> => rm(clones, { recursive: true, force: true });
    return { read, damaged: [], ignored: found.ignored, submitterOf: () => ({}), close };
}
