/** A row for each figure, so that the files of several lessons or terms can be joined into one pivot table. */
import type { LessonStatistics, StepStatistics, Times, VariantStatistics } from "../../api/statistics";
import { writeCsv } from "../../grades/gradebook";

type Figure = [measure: string, value: number | string, detail?: string];

const timeFigures = (time: Times): Figure[] =>
    time
        ? [
              ["students timed", time.students],
              ["active seconds, lower quartile", time.lowerQuartile],
              ["active seconds, median", time.median],
              ["active seconds, upper quartile", time.upperQuartile],
          ]
        : [];

const stepFigures = (step: StepStatistics): Figure[] => [
    ["reached", step.reached],
    ["passed", step.passed],
    ...timeFigures(step.time),
    ["students who used hints", step.usedHints],
    ["hints used", step.hints],
    ["students who saw the solution", step.sawSolution],
    ...step.failures.flatMap(({ describes, code, students, presses }): Figure[] => [
        ["students who failed a check", students, `${describes} (${code})`],
        ...(presses > 0 ? [["failed presses of Check", presses, `${describes} (${code})`] satisfies Figure] : []),
    ]),
    ...step.wrongAnswers.map(({ question, answer, students }): Figure => [
        "students who gave a wrong answer",
        students,
        `${question} → ${answer}`,
    ]),
];

const COMPARISONS = { "too-few": "too few students", "not-harder": "not clearly harder", harder: "clearly harder" };

const variantFigures = ({ began, finished, comparison }: VariantStatistics): Figure[] => [
    ["began", began],
    ["finished", finished],
    ["comparison", COMPARISONS[comparison.kind], (comparison.kind === "harder" && comparison.step) || ""],
];

export function statisticsCsv(lesson: string, statistics: LessonStatistics): Uint8Array {
    const { students, began, finished, estimate, time, steps, variants } = statistics;
    const rows = (step: string, variant: string, figures: Figure[]) =>
        figures.map(([measure, value, detail]) => [lesson, step, variant, measure, detail, value]);
    const estimated: Figure[] = estimate === null ? [] : [["author's estimate, seconds", estimate * 60]];
    return writeCsv([
        ["Lesson", "Step", "Variant", "Measure", "Detail", "Value"],
        ...rows("", "", [
            ["students", students],
            ["began", began],
            ["finished", finished],
            ...estimated,
            ...timeFigures(time),
        ]),
        ...steps.flatMap(step => rows(step.title, "", stepFigures(step))),
        ...variants.flatMap(variant => {
            const name = `${variant.variable} ${variant.number}`;
            return [
                ...rows("", name, variantFigures(variant)),
                ...steps.flatMap(({ title }, index) => rows(title, name, [["passed", variant.passed[index]!]])),
            ];
        }),
    ]);
}
