/** The fields of course.yaml: what a course says about itself, and the rules that it sets for all its lessons. */
import * as v from "valibot";
import { formatField } from "../format";
import { line, name } from "./schema";

const deduction = (description: string) =>
    v.pipe(
        v.optional(
            v.pipe(
                v.number("must be a percentage without the sign, such as 10"),
                v.integer("must be a whole number"),
                v.minValue(0, "must be 0 or more"),
                v.maxValue(100, "must be 100 or less"),
            ),
            0,
        ),
        v.description(`${description} Default: 0.`),
    );

export const scoringSchema = v.strictObject({
    hint: deduction("Percent of a step's points taken off for each hint opened."),
    solution: deduction("Percent taken off for showing the solution, whether or not it is applied."),
    wrongGuess: deduction("Percent taken off for each distinct wrong answer. A wrong prediction is free."),
});

export type Scoring = v.InferOutput<typeof scoringSchema>;

export const courseSchema = v.strictObject({
    format: formatField,
    id: v.pipe(
        name,
        v.description("Stable name of the course: it is in its lessons' addresses, and progress is kept under it."),
    ),
    title: v.pipe(line, v.description("The title that the student reads.")),
    summary: v.pipe(line, v.description("One or two sentences for the page that lists the courses.")),
    language: v.pipe(
        v.optional(
            v.pipe(
                v.string(),
                v.regex(/^[a-z]{2,3}(-[A-Za-z0-9]{2,8})*$/, 'must be a language tag: "en", "de", "pt-BR"'),
            ),
            "en",
        ),
        v.description("Language of the lessons, as a tag, for screen readers and hyphenation. Default: en."),
    ),
    standIns: v.pipe(
        v.optional(v.boolean(), false),
        v.description("true: the same as requires.standIns in each lesson of the course."),
    ),
    gate: v.pipe(
        v.optional(v.boolean(), false),
        v.description("true: in each lesson, a step opens only when the one before it has passed."),
    ),
    practice: v.pipe(
        v.optional(v.boolean(), false),
        v.description("true: the lessons are for practice; no points are shown or counted."),
    ),
    withholdSolutions: v.pipe(
        v.optional(v.boolean()),
        v.description(
            "true: the page offers no solutions, and solve.sh, solution/, `wrong`, `accepts` and the commands and output in `observe` are not published. A challenge's never are.",
        ),
    ),
    exam: v.pipe(
        v.optional(v.boolean()),
        v.description(
            "true: the course holds challenges for timed exams. `class` gives them only to students who have started, without hints; `serve` and `site` refuse the course.",
        ),
    ),
    scoring: v.pipe(
        v.optional(scoringSchema),
        v.description(
            "What help costs until a step first passes. The deductions add up, to at most the step's points. Without it, help is free, and shown beside the points.",
        ),
    ),
});

export type CourseAbout = v.InferOutput<typeof courseSchema>;
