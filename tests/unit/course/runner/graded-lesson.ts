/** A lesson whose answers are judged by the real check, in a VM that has the containers named in `containers`. */
import type { ExpectationResult } from "../../../../src/course/checks/check";
import { judgeAnswer, type AnswerSpec } from "../../../../src/course/checks/kinds/answer/answer";
import type { CheckStep, LiveEngine } from "../../../../src/course/runner/runner";
import { createEngine } from "../../../../src/course/runner/lesson-runner";
import type { Lesson, Question, Step } from "../../../../src/course/format/lesson";
import { playground } from "../../../../src/course/format/playground/playground";
import { createMemoryStorage } from "../../../../src/shared/storage/memory";

export const stepOf = (id: string, more: Partial<Step> = {}): Step => ({
    id,
    title: id,
    goal: id,
    prose: "",
    points: 2,
    mode: "level",
    needs: [],
    why: {},
    hints: ["a", "b", "c"],
    questions: [],
    solve: [`docker run -d --name ${id} nginx`],
    expect: [{ kind: "container", spec: id }],
    ...more,
});

export const asking = (
    id: string,
    question: Partial<Question>,
    spec: Partial<AnswerSpec>,
    more: Partial<Step> = {},
): Step =>
    stepOf(id, {
        questions: [{ id, ask: "?", choices: [], ...question }],
        expect: [{ kind: "answer", spec: { question: id, ...spec } }],
        ...more,
    });

export class GradedLesson {
    readonly store = createMemoryStorage().progress;
    readonly containers = new Set<string>();
    readonly lesson: Lesson;
    now = 1_000;

    constructor(steps: Step[], more: Partial<Lesson> = {}) {
        this.lesson = { ...playground, id: "part/lesson", steps, ...more };
    }

    readonly check: CheckStep = ({ expect }, { answers }) =>
        Promise.all(
            expect.map(async ({ kind, spec }): Promise<ExpectationResult> => {
                const answer = spec as AnswerSpec;
                const result =
                    kind === "answer"
                        ? await judgeAnswer(answer, answers.get(answer.question) ?? "")
                        : this.containers.has(spec as string)
                          ? ({ status: "pass", message: "" } as const)
                          : ({
                                status: "fail",
                                code: "container.missing",
                                message: "",
                                expected: "",
                                found: "",
                            } as const);
                return { kind, describes: kind, result };
            }),
        );

    open(more: Partial<Lesson> = {}, check = this.check): Promise<LiveEngine> {
        return createEngine({ lesson: { ...this.lesson, ...more }, progress: this.store, check, now: () => this.now });
    }
}
