import { filesOf } from "../../course/format/file-tree";
import type { Lesson } from "../../course/format/lesson";
import { blocksOf } from "../solver/prose/blocks";

/** Sentences of a check that only the student reads: the reason beside a wrong answer, or for a missing event. */
const SENTENCES = ["explain", "why"];

/** The lesson without what only people read, as one text. */
export function solvedPart({ requires, cluster, prepare, start, solution, steps, suite }: Lesson): string {
    const solved = steps.map(({ id, mode, needs, prepare: scene, expect, questions, solve, wrong, accepts }) => {
        const asked = questions.map(({ id: question, choices, several }) => ({ question, choices, several }));
        return { id, mode, needs, scene, expect, asked, solve, wrong, accepts };
    });
    const { images, standIns, memory } = requires;
    // a folder's files come in the order of its file system
    const sorted = (tree: Lesson["start"]) => [...filesOf(tree)].sort(([one], [other]) => (one < other ? -1 : 1));
    return JSON.stringify(
        {
            images,
            standIns,
            memory,
            cluster,
            prepare,
            start: sorted(start),
            solution: sorted(solution),
            solved,
            suite: suite && { ...suite, files: sorted(suite.files) },
        },
        (name, value: unknown): unknown => {
            if (value instanceof Uint8Array) return { bytes: Buffer.from(value).toString("base64") };
            return SENTENCES.includes(name) && typeof value === "string" ? undefined : value;
        },
    );
}

/** What a run by the text types and expects. Its sentences do not count. */
export const followedPart = (lesson: Lesson): string =>
    JSON.stringify([blocksOf(lesson), lesson.steps.map(({ observe }) => observe)]);
