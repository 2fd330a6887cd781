/** `npm test -- --status` */
import type { Standing } from "../../src/authoring/passes/pass";
import type { Job } from "./job";

function detailOf(standing: Standing): string {
    if (standing.kind === "none") return standing.why;
    const { commit, date, seconds, platform, renewedPins } = standing.pass;
    if (standing.kind === "stale") return `changed since ${commit ?? date}: ${standing.changes.join(", ")}`;
    return `${date} at ${commit ?? "no commit"} in ${seconds} s on ${platform}${renewedPins ? ", with renewed pins" : ""}`;
}

const TITLES = { valid: "Passed on today's content", stale: "Stale", none: "No pass" } as const;

/** `release`: the jobs of --all. `others`: further ones, shown if they have a record. */
export function statusOf(release: readonly Job[], others: readonly Job[], standingOf: (job: Job) => Standing): string {
    const rows = [...release, ...others]
        .map(job => ({ job, standing: standingOf(job) }))
        .filter(({ job, standing }) => release.includes(job) || standing.kind !== "none");
    const width = Math.max(0, ...rows.map(({ job }) => job.name.length));
    const sections = Object.entries(TITLES).flatMap(([kind, title]) => {
        const own = rows.filter(({ standing }) => standing.kind === kind);
        const lines = own.map(({ job, standing }) => `  ${job.name.padEnd(width)}  ${detailOf(standing)}`);
        return own.length === 0 ? [] : [`${title} (${own.length}):`, ...lines, ""];
    });
    const done = rows.filter(({ job, standing }) => release.includes(job) && standing.kind === "valid").length;
    const next = done === release.length ? "" : " `npm test -- --all` runs the rest.";
    return [...sections, `${done} of ${release.length} jobs have passed on this computer.${next}`].join("\n");
}
