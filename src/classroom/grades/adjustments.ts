/** Overrides and lateness: how they change a step's points, and the file that carries them from the board to `grades`. */
import * as v from "valibot";
import { decodeText, encodeText, type Bytes } from "../../shared/bytes/bytes";
import { DrydockError } from "../../shared/errors";

export const ADJUSTMENTS_FILE = "drydock-adjustments.json";

const FORMAT = 1;

/** Which passes earn nothing: none, the late ones, or also those that are on time only by the student's clock. */
export const LATE_POLICIES = ["count", "drop-late", "drop-received-late"] as const;
export type LatePolicy = (typeof LATE_POLICIES)[number];

const adjustmentSchema = v.object({
    lateness: v.optional(v.picklist(["reported-on-time", "late"])),
    override: v.optional(v.object({ points: v.pipe(v.number(), v.minValue(0)), note: v.string() })),
});
export type Adjustment = v.InferOutput<typeof adjustmentSchema>;

const fileSchema = v.object({
    format: v.literal(FORMAT),
    /** Of the export, in milliseconds since 1970. */
    at: v.number(),
    late: v.picklist(LATE_POLICIES),
    /** Every hand-in of the export, by its SHA-256; then by step id. */
    handIns: v.record(v.string(), v.record(v.string(), adjustmentSchema)),
});
export type Adjustments = Omit<v.InferOutput<typeof fileSchema>, "format">;

export const isDropped = ({ lateness }: Adjustment, policy: LatePolicy): boolean =>
    policy === "drop-received-late" ? lateness !== undefined : policy === "drop-late" && lateness === "late";

/** An override stands however late the pass was. */
export const adjusted = (points: number, adjustment: Adjustment, policy: LatePolicy): number =>
    adjustment.override?.points ?? (isDropped(adjustment, policy) ? 0 : points);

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
