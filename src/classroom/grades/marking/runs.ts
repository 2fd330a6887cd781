/** The record of a run of a project's tests, and when it must run again. A class server and `drydock grades` only store it. */
import * as v from "valibot";
import { needsReview, rubricRunSchema } from "../../../course/project/results";

const conditionsSchema = v.object({
    /** A digest of the checks, hidden ones too, and of the setup, starter files and reference solution. */
    tests: v.string(),
    /** A digest of the mirror's upstreams, and of the settings of --internet; null without a mirror. */
    mirror: v.nullable(v.string()),
    /** A digest of the course's frozen projects. */
    frozen: v.string(),
    /** The id of each part of the catalogue that the VM image had, by its name. */
    catalogue: v.record(v.string(), v.string()),
});

/** What a run depends on, apart from the submission. */
export type Conditions = v.InferOutput<typeof conditionsSchema>;

/** It is stored for one set of files: under their digest, or their commit. */
export const runRecordSchema = v.object({
    ...rubricRunSchema.entries,
    /** Absent if release 1.2 stored it, or if no test could start. */
    conditions: v.optional(conditionsSchema),
});
export type RunRecord = v.InferOutput<typeof runRecordSchema>;

/** `now`: undefined while the conditions are not known. */
export function isOutdated(record: RunRecord, now: Conditions | undefined): boolean {
    const then = record.conditions;
    if (!now || !then) return now !== undefined;
    // packs are built on demand, and a further one matters only to a run that lacked something
    const hasChanged = ([part, id]: [string, string]): boolean =>
        Object.hasOwn(then.catalogue, part) ? then.catalogue[part] !== id : needsReview(record);
    return (
        then.tests !== now.tests ||
        then.mirror !== now.mirror ||
        then.frozen !== now.frozen ||
        Object.entries(now.catalogue).some(hasChanged)
    );
}

export interface RunDemand {
    /** Staff have asked for a new run. */
    isRequested: boolean;
    /** The results must stay as they are, whatever has changed. */
    isSettled: boolean;
}

/** `record`: the one for the submission's files. */
export const mustRun = (
    record: RunRecord | undefined,
    now: Conditions | undefined,
    { isRequested, isSettled }: RunDemand,
): boolean => !record || isRequested || (!isSettled && isOutdated(record, now));
