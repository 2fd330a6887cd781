/** `npm test -- --status` */
import type { Pass, Standing } from "../../../src/authoring/passes/pass";
import type { Job } from "../job";
import type { Evidence } from "./evidence";

/** A change to a shared module would otherwise fill the screen for each job. */
const SHOWN_CHANGES = 6;

const described = ({ commit, date, seconds, platform, renewedPins }: Pass): string =>
    `${date} at ${commit ?? "no commit"} in ${seconds} s on ${platform}${renewedPins ? ", with renewed pins" : ""}`;

function detailOf(standing: Standing): string {
    if (standing.kind === "none") return standing.why;
    if (standing.kind === "valid") return described(standing.pass);
    const { changes, pass } = standing;
    const more = changes.length > SHOWN_CHANGES ? ` and ${changes.length - SHOWN_CHANGES} more` : "";
    return `changed since ${pass.commit ?? pass.date}: ${changes.slice(0, SHOWN_CHANGES).join(", ")}${more}`;
}

const TITLES = { valid: "Passed on today's content", stale: "Stale", none: "No pass" } as const;

/** `release`: the jobs of --all. `others`: further ones, shown if they have a record. */
export function statusOf(
    release: readonly Job[],
    others: readonly Job[],
    evidence: Pick<Evidence, "standingOf">,
): string {
    const rows = [...release, ...others]
        .map(job => ({ job, standing: evidence.standingOf(job) }))
        .filter(({ job, standing }) => release.includes(job) || standing.kind !== "none");
    const width = Math.max(0, ...rows.map(({ job }) => job.name.length));
    const sections = Object.entries(TITLES).flatMap(([kind, title]) => {
        const own = rows.filter(({ standing }) => standing.kind === kind);
        const lines = own.map(({ job, standing }) => `  ${job.name.padEnd(width)}  ${detailOf(standing)}`);
        return own.length === 0 ? [] : [`${title} (${own.length}):`, ...lines, ""];
    });
    const done = rows.filter(({ job, standing }) => release.includes(job) && standing.kind === "valid").length;
    const next = done === release.length ? "" : " `npm test -- --all` runs the rest.";
    return [...sections, `${done} of the release run's ${release.length} jobs have passed.${next}`].join("\n");
}
