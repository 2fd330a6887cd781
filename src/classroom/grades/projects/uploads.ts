/** Splits a folder or an LMS's download into what each student submitted in each attempt. */
import type { Incoming } from "../../../course/workspace/transfer/incoming";
import { HAND_IN_ENDING } from "../../hand-in/hand-in";
import { indexBy } from "../roster/index-by";
import { tidy } from "../roster/names";
import { readingsOf, type Submitter } from "../submissions/lms-names";
import { submittersAmong } from "../submissions/submitter";
import type { MarkedCommit } from "../submissions/submissions";
import { withOwnNames } from "./canvas-names";
import { entriesIn, zipContent } from "./entries";
import { commonFolder, isDocument, rootsOf, unusable, type WantedProject } from "./project-files";

export interface Upload {
    /** From a list, which may have two students of one name. */
    id?: string;
    /** Below what the instructor named. */
    path: string;
    submitter: Submitter;
    /** The oldest file first. */
    entries(): Promise<Incoming[]>;
    /** Of a repository. */
    commit?(): Promise<MarkedCommit>;
}

const PACKAGE = new RegExp(`(\\.(zip|tar|tar\\.gz|tgz|7z|rar)|\\${HAND_IN_ENDING})$`, "i");

const byPath = (one: Incoming, other: Incoming): number => one.path.localeCompare(other.path, "en", { numeric: true });

/** Without what the LMS has put before the student's own name for a file. */
function lmsPart({ path }: Incoming, { lms }: Submitter): { attempt: string; own: string } {
    const parts = path.split("/");
    const readings = parts.map((part, at) =>
        readingsOf(part, at === parts.length - 1).find(reading => reading.lms === lms),
    );
    const at = readings.findIndex(Boolean);
    const { length } = readings[at]!;
    const attempt = [...parts.slice(0, at), parts[at]!.slice(0, length)].join("/");
    if (at < parts.length - 1) return { attempt, own: parts.slice(at + 1).join("/") };
    return { attempt, own: parts[at]!.slice(length).replace(lms === "moodle" ? /^[a-z]+_/ : /^ - /, "") };
}

function fromLms(files: readonly { entry: Incoming; submitter: Submitter }[], wanted: WantedProject): Upload[] {
    const parted = files.map(({ entry, submitter }) => ({ entry, submitter, ...lmsPart(entry, submitter) }));
    // Canvas has an id for each file, and none for the attempt
    const attempts = indexBy(parted, ({ submitter, attempt }) => [
        submitter.lms === "canvas" ? `canvas ${submitter.lmsId!}` : attempt,
    ]);
    return [...attempts.values()].map(own => {
        own.sort(
            (one, other) =>
                (one.submitter.upload ?? 0) - (other.submitter.upload ?? 0) || byPath(one.entry, other.entry),
        );
        const { entry, submitter, attempt } = own.at(-1)!;
        const latest = new Map(own.map(file => [file.own, file]));
        const entries = own
            .filter(file => latest.get(file.own) === file)
            .map(file => ({ ...file.entry, path: file.own }));
        return {
            path: own.length === 1 ? entry.path : attempt,
            submitter,
            async entries() {
                if (submitter.lms !== "canvas") return entries;
                if (submitter.upload === undefined)
                    throw unusable(`It is a link or a text, not files: open ${entry.path}.`);
                return withOwnNames(entries, wanted);
            },
        };
    });
}

const named = (path: string, entries: readonly Incoming[]): Upload => {
    const name = tidy(path.replace(PACKAGE, ""));
    return { path, submitter: { name, folders: [name] }, entries: () => Promise.resolve(entries.toSorted(byPath)) };
};

/** Whether the archives in what looks like one project are students' submissions, beside a copy of some of its files. */
async function holdsSubmissions(entries: readonly Incoming[], wanted: WantedProject): Promise<boolean> {
    const packages = entries.filter(({ path }) => PACKAGE.test(path));
    if (packages.some(({ path }) => readingsOf(path, true).length > 0)) return true;
    if (packages.length < 2) return false;
    const hasProject = (some: readonly Incoming[]): boolean =>
        rootsOf(
            some.filter(entry => !isDocument(entry)),
            wanted,
        ).length > 0;
    if (!hasProject(entries)) return true;
    let projects = 0;
    for (const entry of packages) {
        // an archive that cannot be read may be the project's data
        const content = entry.kind === "file" ? await zipContent(entry).catch(() => undefined) : undefined;
        if (content && hasProject(content.entries)) projects++;
        if (projects > 1) return true;
    }
    return false;
}

/** `source`: the name of what the instructor gave. `ignored`: files that are nobody's submission. */
export async function uploadsIn(
    all: readonly Incoming[],
    source: string,
    wanted: WantedProject,
): Promise<{ uploads: Upload[]; ignored: string[] }> {
    const roots = rootsOf(all, wanted);
    const wrapping = commonFolder(all).split("/").slice(0, -1);
    const lmsDepth = wrapping.findIndex(part => readingsOf(part, false).length > 0);
    // the folders around a whole download, but not the one that is named after its only student
    const isOneProject = roots.length === 1 && commonFolder(all).startsWith(roots[0]!) && lmsDepth < 0;
    if (isOneProject && !(await holdsSubmissions(entriesIn(all, roots[0]!), wanted)))
        return {
            uploads: [named(roots[0]!.split("/").at(-2) === undefined ? source : wrapping[0]!, all)],
            ignored: [],
        };
    const entries = entriesIn(
        all,
        wrapping
            .slice(0, lmsDepth < 0 ? undefined : lmsDepth)
            .map(part => `${part}/`)
            .join(""),
    );

    // only the outermost names are the LMS's or the instructor's: a student chooses those inside
    const tops = indexBy(entries, ({ path }) => [path.replace(/\/.*/s, "/")]);
    const submitterOf = submittersAmong([...tops.keys()], new Set(), source);
    const [uploads, ignored]: [Upload[], string[]] = [[], []];
    const ofLms: Parameters<typeof fromLms>[0][number][] = [];
    for (const [top, own] of tops) {
        const submitter = submitterOf(top);
        if (submitter.receipt) continue;
        if (submitter.lmsId !== undefined) ofLms.push(...own.map(entry => ({ entry, submitter })));
        else if (top.endsWith("/")) uploads.push(named(top.slice(0, -1), entriesIn(own, top)));
        else if (PACKAGE.test(top)) uploads.push(named(top, own));
        else ignored.push(tidy(top));
    }
    return { uploads: [...fromLms(ofLms, wanted), ...uploads], ignored };
}
