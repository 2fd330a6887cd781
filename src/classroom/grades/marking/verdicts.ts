/** What a replay found for a step that the student reports as passed, and which of two findings stands. */
import * as v from "valibot";

const verdictSchema = v.variant("status", [
    v.object({
        status: v.literal("verified"),
        /** When the work that passed was done, by the student's clock, and when a class server got it, if that is known. */
        work: v.optional(v.object({ at: v.number(), receivedAt: v.optional(v.number()) })),
    }),
    /** The work does not pass the checks: no points. */
    v.object({ status: v.literal("failed"), why: v.string() }),
    /** The replay proves nothing either way: the reported points wait for a decision. */
    v.object({
        status: v.literal("not-verified"),
        why: v.string(),
        /**
         * Set if the replay could not run, so that another one may decide. "start": none of the student's work had run
         * yet. "run": some had, and may be the cause.
         */
        fault: v.optional(v.picklist(["start", "run"])),
    }),
]);
export type Verdict = v.InferOutput<typeof verdictSchema>;
export type Fault = NonNullable<Extract<Verdict, { status: "not-verified" }>["fault"]>;

export const verdictsSchema = v.record(v.string(), verdictSchema);

/** By step id. */
export type Verdicts = Readonly<Record<string, Verdict>>;

/** Without the fields that only marking and the queue need. */
export const shownVerdict = (verdict: Verdict): { status: Verdict["status"]; why?: string } =>
    verdict.status === "verified" ? { status: verdict.status } : { status: verdict.status, why: verdict.why };

/** Only a successful replay lifts a failed verdict, and one that could not run replaces no verified one. */
export function mergeVerdicts(earlier: Verdicts, found: Verdicts): Verdicts {
    const merged = new Map(Object.entries(earlier));
    for (const [step, verdict] of Object.entries(found)) {
        const before = merged.get(step)?.status;
        const isWeaker =
            verdict.status === "not-verified" &&
            (before === "failed" || (before === "verified" && verdict.fault !== undefined));
        if (!isWeaker) merged.set(step, verdict);
    }
    return Object.fromEntries(merged);
}

export const withStatus = (verdicts: Verdicts, status: Verdict["status"]): Verdicts =>
    Object.fromEntries(Object.entries(verdicts).filter(([, verdict]) => verdict.status === status));
