/** The files of one version of the site that some lessons need, in groups that lessons share. */
import * as v from "valibot";

const fileSchema = v.object({
    path: v.string(),
    bytes: v.number(),
    sha256: v.string(),
    /** It lists the parts of a large file. */
    split: v.optional(v.literal(true)),
});

export const planSchema = v.object({
    /** Changes whenever a file of the site does. */
    id: v.string(),
    /** Path of the page's entry chunk, which identifies its build. */
    entry: v.string(),
    /** Of the scripts and styles, which are in no group. */
    shellBytes: v.number(),
    groups: v.record(v.string(), v.array(fileSchema)),
    /** The groups that each lesson needs besides `PAGE_GROUP`. */
    lessons: v.record(v.string(), v.array(v.string())),
    /** The lessons and bases that it was made for, including those that the site does not have. */
    asked: v.array(v.string()),
    /** The group of the current base. */
    base: v.optional(v.string()),
    /** The group of the current bare base, which is in `groups` only if a lesson needs it. */
    bareBase: v.optional(v.string()),
    /** The groups of the bases that the current prebuilt checkpoints have of their own. */
    clusterBases: v.optional(v.array(v.string())),
    /** Files of the version before it may still be stored, for tabs that are open. */
    leftovers: v.optional(v.boolean()),
});

export type PlannedFile = v.InferOutput<typeof fileSchema>;
export type Plan = v.InferOutput<typeof planSchema>;

export const PAGE_GROUP = "page";
export const baseGroup = (id: string): string => `base ${id}`;
const isBase = (group: string): boolean => group.startsWith(baseGroup(""));

export const lessonsOf = (plan: Plan | undefined): string[] => Object.keys(plan?.lessons ?? {});
export const allFiles = (plan: Plan | undefined): PlannedFile[] => Object.values(plan?.groups ?? {}).flat();

const groupsFor = (plan: Plan, lessons: readonly string[]): Set<string> =>
    new Set([PAGE_GROUP, ...lessons.flatMap(id => plan.lessons[id] ?? [])]);

/** What the page and these lessons need. A file may be listed more than once. */
export const filesFor = (plan: Plan, lessons: readonly string[]): PlannedFile[] =>
    [...groupsFor(plan, lessons)].flatMap(group => plan.groups[group] ?? []);

/** Each content counts once. */
export const bytesOf = (files: readonly PlannedFile[]): number =>
    [...new Map(files.map(({ sha256, bytes }) => [sha256, bytes])).values()].reduce((sum, bytes) => sum + bytes, 0);

/** What `lessons` add to a download of `had`; undefined stands for no download at all. */
export function extraBytes(plan: Plan, lessons: readonly string[], had: readonly string[] | undefined): number {
    if (!had) return plan.shellBytes + bytesOf(filesFor(plan, lessons));
    const known = groupsFor(plan, had);
    const added = [...groupsFor(plan, lessons)].filter(group => !known.has(group));
    if (added.length === 0) return 0;
    const stored = new Set(filesFor(plan, had).map(({ sha256 }) => sha256));
    return bytesOf(added.flatMap(group => plan.groups[group] ?? []).filter(({ sha256 }) => !stored.has(sha256)));
}

const only = <T>(entries: Record<string, T>, keep: (key: string, value: T) => boolean): Record<string, T> =>
    Object.fromEntries(Object.entries(entries).filter(([key, value]) => keep(key, value)));

/** Without the other lessons, and what only they need. Bases that came from an earlier version stay while any lesson does. */
export function restricted(plan: Plan, lessons: readonly string[]): Plan {
    const kept = only(plan.lessons, id => lessons.includes(id));
    const needed = groupsFor(plan, lessons);
    const claimed = groupsFor(plan, lessonsOf(plan));
    const any = Object.keys(kept).length > 0;
    return {
        ...plan,
        lessons: kept,
        groups: only(plan.groups, group => needed.has(group) || (any && !claimed.has(group))),
        asked: plan.asked.filter(id => !Object.hasOwn(plan.lessons, id) || lessons.includes(id)),
    };
}

/** With the bases of `before`: a VM may be running on one, and the site may no longer have it. */
export const withBasesOf = (plan: Plan, before: Plan | undefined): Plan =>
    lessonsOf(plan).length === 0
        ? plan
        : { ...plan, groups: { ...only(before?.groups ?? {}, isBase), ...plan.groups } };

/** Without the earlier bases that no checkpoint needs. `manifests`: paths of the manifests that checkpoints ask for. */
export function withoutUnusedBases(plan: Plan, manifests: readonly string[]): Plan {
    const isUsed = (group: string, files: PlannedFile[]): boolean =>
        !isBase(group) ||
        group === plan.base ||
        group === plan.bareBase ||
        plan.clusterBases?.includes(group) ||
        files.some(({ path }) => manifests.includes(path));
    return { ...plan, groups: only(plan.groups, isUsed) };
}
