/** Everything that decides whether a lesson can be solved. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { FROZEN_LOCK } from "../../shared/domain/frozen-paths";
import { shortHash } from "../../image/fingerprint/module";
import { BARE_BASE_IMAGES } from "../../image/builder/packs/bare-images";
import { definitionOf } from "../../course/format/cluster-setup/cluster";
import type { Lesson } from "../../course/format/lesson";
import { indexesUsedBy } from "../../course/format/requirements/uses-packages";
import type { ChosenLesson } from "../solve/solve-choice";
import type { codeInputs } from "./code-inputs";
import { indexInput } from "./image-inputs";
import type { Inputs, Used } from "./inputs";
import { followedPart, solvedPart } from "./solved-part";
import { inputOfRef } from "./used";

const SOLVER = "src/authoring/solve/solve-lesson.ts";

/** The registry leads to every check kind, and these to every cluster's setup. A lesson holds its own, expanded. */
const OF_ALL_LESSONS = /^src\/course\/(checks\/registry\.ts|format\/(playground\/.*|cluster-setup\/kinds\/.*))$/;

/** Without the VM image's. */
export function lessonInputs(
    { lesson, variants = [], course }: ChosenLesson,
    code: ReturnType<typeof codeInputs>,
): Inputs {
    const kinds = new Set(lesson.steps.flatMap(step => step.expect.map(({ kind }) => kind)));
    const entries = [SOLVER, ...[...kinds].map(kind => `src/course/checks/kinds/${kind}/${kind}.ts`)];
    const frozen = join(course, FROZEN_LOCK);
    const { clockOnlyAdvances, longestSkipSeconds } = definitionOf(lesson.cluster) ?? {};
    return {
        "the lesson": shortHash([lesson, ...variants].map(solvedPart).join()),
        "the commands in its text": shortHash(followedPart(lesson)),
        ...(existsSync(frozen) && { "the frozen projects": shortHash(readFileSync(frozen)) }),
        ...(clockOnlyAdvances && { "its clock": "only advances" }),
        ...(longestSkipSeconds !== undefined && { "its pauses": `in steps of ${longestSkipSeconds} s` }),
        ...code(entries, path => OF_ALL_LESSONS.test(path)),
    };
}

/** What no trace shows: an image that is only inspected, and what a prebuilt checkpoint used when it was made. */
export const declaredBy = (lesson: Lesson): Used => [
    ...lesson.requires.images.map(inputOfRef),
    ...(lesson.cluster ? BARE_BASE_IMAGES.map(inputOfRef) : []),
    ...(lesson.ahead ? [...indexesUsedBy(lesson), ...pipIndexesOf(lesson)].map(indexInput) : []),
];

const pipIndexesOf = ({ prepare, start }: Lesson): string[] =>
    /\bpip3?\b/.test(JSON.stringify([prepare, start])) ? ["python", "pip"] : [];
