/** passes.json: the recorded pass of each job that is not a lesson, by its name. */
import { join } from "node:path";
import * as v from "valibot";
import { passSchema, type Pass } from "../../../src/authoring/passes/pass";
import { readRecords, writeRecords } from "../../../src/authoring/passes/record-file";

export const TEST_PASSES = join(import.meta.dirname, "../passes.json");

const schema = v.object({ format: v.literal(1), jobs: v.record(v.string(), passSchema) });

/** Throws "passes.unreadable". */
export const readTestPasses = (file: string): Record<string, Pass> => readRecords(file, schema)?.jobs ?? {};

/** Writes the pass of one job, or removes it (undefined). The others stay. */
export function recordTestPass(file: string, job: string, pass: Pass | undefined): void {
    const { [job]: before, ...others } = readTestPasses(file);
    if (before ?? pass) writeRecords(file, 1, "jobs", pass ? { ...others, [job]: pass } : others);
}
