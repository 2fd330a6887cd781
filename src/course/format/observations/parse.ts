/** A step's observations and predictions: whether they fit its text and its questions. */
import { suggestion } from "../../../shared/text/closest";
import type { LessonDocument } from "../markdown/document";
import type { Observation, Problem } from "../lesson";
import { checkLine, type WrongContext } from "../parse/parse-wrong";
import type { ObservationFields } from "./schema";

export interface ObservationContext extends WrongContext {
    document: LessonDocument;
    /** The step's place in the document. */
    place: number;
    /** Path of lesson.md. */
    file: string;
    problems: Problem[];
}

interface Block {
    line: number;
    observe: string | undefined;
}

/** The step's Run blocks. Those of the introduction belong to the first step. */
function blocksOf({ fences, steps }: LessonDocument, place: number): Block[] {
    const [from, to] = [place === 0 ? 0 : steps[place]!.line, steps[place + 1]?.line ?? Infinity];
    return fences.flatMap(({ action, line }) =>
        action.kind === "run" && line > from && line < to ? [{ line, observe: action.observe }] : [],
    );
}

/** Ids of the questions that stand before a Run block of their step: the student answers before seeing its output. */
export function predictionsOf(document: LessonDocument, place: number): string[] {
    const end = document.passed.find(({ alone, step }) => alone && step === place)?.line ?? Infinity;
    const blocks = blocksOf(document, place).filter(({ line }) => line < end);
    return document.questions.flatMap(({ id, step, line }) =>
        id !== undefined && step === place && blocks.some(block => block.line > line) ? [id] : [],
    );
}

export function parseObservations(
    fields: Record<string, ObservationFields>,
    context: ObservationContext,
): Observation[] {
    const { id: step, yaml, document, place, file, problems, questions } = context;
    const blocks = blocksOf(document, place);
    const forBlocks = Object.keys(fields).filter(id => fields[id]!.run === undefined);
    for (const { line, observe } of blocks)
        if (observe !== undefined && !forBlocks.includes(observe))
            problems.push({
                file,
                line,
                code: "lesson.unknown-observation",
                message: `The step "${step}" has no observation "${observe}" for a block.`,
                advice:
                    forBlocks.length > 0
                        ? suggestion(observe, forBlocks)
                        : 'Add it below "observe:" in checks.yaml, without "run".',
            });
    for (const [id, { first, run, proves }] of Object.entries(fields)) {
        const path = [step, "observe", id];
        if (run === undefined && !blocks.some(({ observe }) => observe === id))
            yaml.problem(
                path,
                "lesson.unused-observation",
                `No block of the step names the observation "${id}".`,
                `Add observe=${id} to its fence, or give it a command in "run".`,
            );
        first.forEach(line => checkLine(line, [...path, "first"], context));
        for (const question of Object.keys(proves))
            if (!questions.includes(question))
                yaml.problem(
                    [...path, "proves", question],
                    "lesson.unknown-question",
                    `The step asks no question "${question}".`,
                    questions.length > 0 ? suggestion(question, [...questions]) : "Remove the line.",
                );
    }
    const proved = Object.values(fields).flatMap(({ proves }) => Object.keys(proves));
    for (const question of predictionsOf(document, place))
        if (questions.includes(question) && !proved.includes(question))
            yaml.note(
                [step, "questions", question],
                "lesson.unproved-prediction",
                `Nothing verifies the right answer to the prediction "${question}".`,
                'Say below "observe:" what the block after it prints, and which answer that "proves".',
            );
    return Object.entries(fields).map(([id, observation]) => ({ id, ...observation }));
}
