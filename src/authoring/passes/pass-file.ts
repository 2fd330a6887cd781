/** passes.json in a course's folder: the recorded pass of each lesson, by its id. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import * as v from "valibot";
import { DrydockError } from "../../base/errors";
import type { RecordedPass } from "./pass";

const hashes = v.record(v.string(), v.string());
const passSchema = v.object({
    ranIn: v.picklist(["vm", "native"]),
    ownWork: v.optional(v.array(v.string())),
    lesson: v.string(),
    prose: v.optional(v.string()),
    runner: v.string(),
    guest: hashes,
    packs: hashes,
    checks: hashes,
});
/** A pass of format 1. It has too few hashes to be valid, and stays in the file until its lesson is solved again. */
const earlierSchema = v.object({ lesson: v.string(), engine: v.string(), images: hashes, checks: hashes });
const schema = v.object({
    format: v.picklist([1, 2]),
    lessons: v.record(v.string(), v.union([passSchema, earlierSchema])),
});

export type Passes = v.InferOutput<typeof schema>["lessons"];

export const passFile = (courseFolder: string): string => join(courseFolder, "passes.json");

/** Nothing recorded if there is no file. Throws "passes.unreadable". */
export function readPasses(file: string): Passes {
    if (!existsSync(file)) return {};
    try {
        return v.parse(schema, JSON.parse(readFileSync(file, "utf8"))).lessons;
    } catch (thrown) {
        throw new DrydockError(
            "passes.unreadable",
            `${file} cannot be read.`,
            "Restore it from version control. Or delete it: then all lessons are solved again.",
            { cause: thrown },
        );
    }
}

/**
 * Writes the pass of one lesson, or removes it (undefined). At once for each lesson, so that a run which is interrupted
 * keeps what it has proved.
 */
export function recordPass(file: string, lesson: string, pass: RecordedPass | undefined): void {
    const { [lesson]: before, ...others } = readPasses(file);
    if (before === undefined && pass === undefined) return;
    const lessons = Object.entries(pass ? { ...others, [lesson]: pass } : others);
    lessons.sort(([one], [other]) => (one < other ? -1 : 1));
    writeFileSync(file, `${JSON.stringify({ format: 2, lessons: Object.fromEntries(lessons) }, undefined, 4)}\n`);
}
