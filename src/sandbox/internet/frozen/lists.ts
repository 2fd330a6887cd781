/**
 * Lists of versions. A frozen list has only what its project uses, so the lists of several projects and that of the
 * catalogue are joined: freezing one project must not take a version from another lesson.
 */
import compare from "semver/functions/compare";
import valid from "semver/functions/valid";
import type { MirroredPythonFile } from "../mirror/mirror";

export interface NpmList {
    name: string;
    "dist-tags": Record<string, string>;
    versions: Record<string, Record<string, unknown>>;
}

/** `deprecated` of a version that npm needed to resolve the tree, but did not install. npm prefers any other version. */
export const NOT_FROZEN = "This version is not frozen in this course.";

export const isNpmList = (path: string): boolean => /^npm\/.+\/index\.json$/.test(path);
export const isPythonList = (path: string): boolean => /^pypi\/.+\/index\.json$/.test(path);

/** Earlier lists win. There is at least one. */
export function joinNpmLists(lists: readonly NpmList[]): NpmList {
    const all = lists.toReversed().flatMap(list => Object.entries(list.versions));
    const installable = all.filter(([, { deprecated }]) => deprecated !== NOT_FROZEN);
    // npm takes "latest" whenever it fits the range, and would pass over a higher version that a project was frozen with
    const latest = installable
        .map(([number]) => number)
        .filter(number => valid(number) !== null && !number.includes("-"))
        .sort(compare)
        .at(-1);
    const tags = Object.fromEntries(lists.toReversed().flatMap(list => Object.entries(list["dist-tags"])));
    return {
        ...lists.at(-1)!,
        "dist-tags": { ...tags, ...(latest !== undefined && { latest }) },
        versions: Object.fromEntries([...all, ...installable]),
    };
}

/** The catalogue's files are added by `pythonList`. */
export const joinPythonLists = (lists: readonly MirroredPythonFile[][]): MirroredPythonFile[] => [
    ...new Map(lists.flat().map(file => [file.sha256, file])).values(),
];
