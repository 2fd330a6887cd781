/** Who submitted a file, as far as its path tells. */
import { tidy } from "../roster/names";

export interface Submitter {
    /** As Moodle writes it, or else the name of the file's folder. */
    name?: string;
    /** Canvas's id of the user, or Moodle's of the participant. */
    lmsId?: string;
    /** Canvas's id of the upload, which grows with time. */
    upload?: number;
    late?: true;
    /** Those around what the LMS named, innermost first: the instructor may have named one after the student. */
    folders?: string[];
}

/** "Jane Doe_1234_assignsubmission_file_", as a folder or in front of the file's name. */
const MOODLE = /^(.+?)_(\d+)_assignsubmission_/;

/** "doejane_LATE_1234_567890_name". */
const CANVAS = /^([^_]*)_(late_)?([1-9]\d*)_([1-9]\d*)_./i;

/** "lab_2026_10_12" and "lab_12_10_2026", which look like Canvas's names. */
const DATED = /^[^_]*_(20\d\d_\d\d?_\d\d?|\d\d?_\d\d?_20\d\d)(?!\d)/;

/** `paths`: all that were found, below what the instructor named. Returns a function from one of them to its submitter. */
export function submittersAmong(paths: readonly string[]): (path: string) => Submitter {
    const names = new Map<string, Set<string>>();
    for (const path of paths) {
        const found = namedByLms(path, () => true);
        if (found?.canvasName === undefined) continue;
        const { lmsId } = found.submitter;
        names.set(lmsId, (names.get(lmsId) ?? new Set<string>()).add(found.canvasName));
    }
    // Canvas has one name for an id, so "zoe_1_2_lab" beside "alex_1_2_lab" was named by people
    const isUser = (id: string) => (names.get(id)?.size ?? 0) <= 1;
    return path => {
        const parts = path.split("/");
        const found = namedByLms(path, isUser);
        const folders = parts
            .slice(0, found?.depth ?? -1)
            .map(tidy)
            .reverse();
        return folders.length === 0
            ? { ...found?.submitter }
            : { ...(found?.submitter ?? { name: folders[0] }), folders };
    };
}

interface LmsName {
    submitter: Submitter & { lmsId: string };
    /** Which part of the path it is. */
    depth: number;
    canvasName?: string;
}

/** The outermost name counts, since a student chooses those inside a zip. */
function namedByLms(path: string, isCanvasUser: (id: string) => boolean): LmsName | undefined {
    const parts = path.split("/");
    for (const [depth, part] of parts.entries()) {
        const [, name, participant] = MOODLE.exec(part) ?? [];
        if (name !== undefined)
            return { depth, submitter: { lmsId: participant!, ...(name !== "Participant" && { name: tidy(name) }) } };
        // Canvas names files, never folders
        if ((depth < parts.length - 1 && !/\.zip$/i.test(part)) || DATED.test(part)) continue;
        const [, canvasName, late, user, upload] = CANVAS.exec(part) ?? [];
        if (user !== undefined && isCanvasUser(user))
            return {
                depth,
                canvasName,
                submitter: { lmsId: user, upload: Number(upload), ...(late && { late: true }) },
            };
    }
    return undefined;
}
