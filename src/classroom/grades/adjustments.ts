/** The file in a board's export that carries what the server knows, and the hand-ins do not, to `grades`. */
import * as v from "valibot";
import { assessmentSchema } from "./marking/assessment";
import { decodeText, encodeText, type Bytes } from "../../shared/bytes/bytes";
import { DrydockError } from "../../shared/errors";
import { rubricRunSchema } from "../../course/project/results";
import { commentSchema, regradeSchema } from "../api/feedback";
import { decisionSchema, flagSchema } from "../hand-in/copy-flags";
import { outlineSchema } from "../outline/outline";
import { arrivalsSchema, LATE_POLICIES, outageSchema } from "./marking/lateness";
import { verdictsSchema } from "./marking/verdicts";

export const ADJUSTMENTS_FILE = "drydock-adjustments.json";

const FORMAT = 1;

const points = v.pipe(v.number(), v.minValue(0));

const adjustmentSchema = v.object({
    lateness: v.optional(v.picklist(["reported-on-time", "late"])),
    override: v.optional(v.object({ points, note: v.string() })),
});
export type Adjustment = v.InferOutput<typeof adjustmentSchema>;

/** The server's part of an `Evidence`. Flags name the classmates, whose hand-ins may not be in the export. */
const evidenceSchema = v.object({
    /** Their number in the class, which tells two students of the same name apart. */
    student: v.number(),
    verdicts: v.record(v.string(), verdictsSchema),
    received: v.record(v.string(), v.number()),
    due: v.nullable(v.number()),
    overrides: v.record(v.string(), v.object({ passed: v.boolean(), points: v.nullable(points), note: v.string() })),
    flags: v.array(flagSchema(v.string())),
    decisions: v.record(v.string(), decisionSchema),
    accepted: v.optional(v.array(v.string())),
    /** Releases up to 1.2.0 wrote none, and counted every pass outside exams. */
    counted: v.optional(v.array(v.string())),
    arrivals: arrivalsSchema,
    assessment: v.optional(assessmentSchema),
    /** For feedback: a project's run, and staff's comments by step id. Releases up to 1.2.0 wrote neither. */
    run: v.optional(rubricRunSchema),
    comments: v.optional(v.record(v.string(), v.array(commentSchema))),
    regrades: v.optional(v.record(v.string(), regradeSchema)),
});
export type BoardEvidence = v.InferOutput<typeof evidenceSchema>;

const fileSchema = v.object({
    format: v.literal(FORMAT),
    /** Of the export, in milliseconds since 1970. */
    at: v.number(),
    late: v.picklist(LATE_POLICIES),
    /** The server ran with --no-verify. */
    countsUnverified: v.optional(v.boolean()),
    /** Of every hand-in of the export, by its SHA-256. */
    evidence: v.optional(v.record(v.string(), evidenceSchema)),
    /** What release 1.0 wrote instead, by the same keys and then by step id. */
    handIns: v.optional(v.record(v.string(), v.record(v.string(), adjustmentSchema))),
    /** Of the server. Releases up to 1.1.0 wrote none, and went by the student's clock throughout. */
    outages: v.optional(v.array(outageSchema)),
    /** What the class marks these lessons by. */
    outlines: v.optional(v.array(outlineSchema)),
});
export type Adjustments = Omit<v.InferOutput<typeof fileSchema>, "format">;

export const writeAdjustments = (adjustments: Adjustments): Bytes =>
    encodeText(JSON.stringify({ format: FORMAT, ...adjustments }));

/** Throws "grades.adjustments-unreadable". */
export function readAdjustments(bytes: Uint8Array): Adjustments {
    try {
        return v.parse(fileSchema, JSON.parse(decodeText(bytes)));
    } catch (cause) {
        throw new DrydockError(
            "grades.adjustments-unreadable",
            "The board's overrides and lateness were not applied: the file is damaged, or a newer Drydock wrote it.",
            "Export the hand-ins again, or update Drydock.",
            { cause },
        );
    }
}
