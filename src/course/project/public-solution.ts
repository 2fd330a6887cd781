/** Drydock's own projects, whose reference solutions are in its public source code. */

/** Titles by id. A remix or a copy keeps both, and another course is unlikely to have both by chance. */
const OWN_PROJECTS = new Map([
    ["projects/ship", "Project: ship an application"],
    ["projects/pipeline", "Project: a data pipeline"],
    ["projects/kv-store", "Project: a replicated key-value store"],
]);

/** `id`: with or without its course. */
export const hasPublicSolution = ({ id, title }: { id: string; title: string }): boolean =>
    OWN_PROJECTS.get(id.replace(/^@[^/]+\//, "")) === title;

/** For staff. */
export const PUBLIC_SOLUTION =
    "The reference solution of this project is public, in Drydock's source code. Submissions that contain it are flagged, but a reworded copy is not.";
