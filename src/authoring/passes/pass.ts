/** A recorded pass: evidence that one run passed, where, and with which inputs. */
import { execFileSync } from "node:child_process";
import { arch, availableParallelism, cpus, platform } from "node:os";
import { isDeepStrictEqual } from "node:util";
import * as v from "valibot";
import { shortHash } from "../../image/fingerprint/short-hash";
import { readPins } from "../../image/builder/pins/pins";
import { repositoryPins } from "./image-inputs";
import { differences, type Inputs } from "./inputs";

export const passSchema = v.object({
    /** Absent outside a git repository. It ends in "-dirty" if the working tree had changes. */
    commit: v.optional(v.string()),
    date: v.string(),
    platform: v.string(),
    /** The image had newer Debian packages than the lock, because the mirror had replaced those. */
    renewedPins: v.optional(v.literal(true)),
    seconds: v.number(),
    inputs: v.record(v.string(), v.string()),
    /** Shows that a record was edited, copied or merged by hand. It is no signature: it does not stop a forger. */
    checksum: v.string(),
});

export type Pass = v.InferOutput<typeof passSchema>;

export type Origin = Pick<Pass, "commit" | "date" | "platform" | "renewedPins">;

/** Where a lesson's solution ran. */
export type RanIn = "vm" | "native";

function commitIn(folder: string): string | undefined {
    const git = (...argv: string[]): string =>
        execFileSync("git", argv, { cwd: folder, encoding: "utf8", stdio: "pipe" }).trim();
    try {
        const changes = git("status", "--porcelain", "--", ":/", ":!/*passes.json");
        return git("rev-parse", "--short=12", "HEAD") + (changes === "" ? "" : "-dirty");
    } catch {
        return undefined; // no git, or no repository
    }
}

const commits = new Map<string, string | undefined>();

/** `folder`: of the file of records. Call it before the run. */
export async function originOfRun(folder: string): Promise<Origin> {
    if (!commits.has(folder)) commits.set(folder, commitIn(folder));
    const cpu = `${availableParallelism()} × ${cpus()[0]?.model ?? "unknown CPU"}`;
    return {
        commit: commits.get(folder),
        date: new Date().toISOString().slice(0, 10),
        platform: `${platform()} ${arch()}, ${cpu}, Node.js ${process.versions.node}`,
        ...(!isDeepStrictEqual(await readPins(), await repositoryPins()) && { renewedPins: true }),
    };
}

const checksumOf = (name: string, pass: Omit<Pass, "checksum">): string =>
    shortHash(
        JSON.stringify([name, pass.commit, pass.date, pass.platform, pass.renewedPins, pass.seconds, pass.inputs]),
    );

/** `name`: of what passed. */
export function makePass(name: string, origin: Origin, seconds: number, inputs: Inputs): Pass {
    const pass = { ...origin, seconds, inputs };
    return { ...pass, checksum: checksumOf(name, pass) };
}

export type Standing =
    { kind: "valid"; pass: Pass } | { kind: "stale"; pass: Pass; changes: string[] } | { kind: "none"; why: string };

export function standingOf(name: string, pass: Pass | undefined, now: Inputs): Standing {
    if (!pass) return { kind: "none", why: "has no recorded pass" };
    if (pass.checksum !== checksumOf(name, pass)) return { kind: "none", why: "its record was not written by a run" };
    const changes = differences(pass.inputs, now);
    return changes.length === 0 ? { kind: "valid", pass } : { kind: "stale", pass, changes };
}

export function describeStanding(standing: Standing): string {
    if (standing.kind === "none") return standing.why;
    if (standing.kind === "valid") return "nothing has changed since its recorded pass";
    return `changed since its recorded pass: ${standing.changes.join(", ")}`;
}
