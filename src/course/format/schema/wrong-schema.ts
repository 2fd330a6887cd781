/**
 * The fields `wrong` and `accepts` of a step, which only `solve` uses: plausible wrong answers, which the step's checks must refuse, and other
 * right ways, which they must accept.
 */
import * as v from "valibot";

const line = v.pipe(v.string(), v.trim(), v.nonEmpty("must not be empty"), v.regex(/^[^\n]*$/, "must be one line"));

const wrongSchema = v.strictObject({
    name: v.pipe(v.optional(line), v.description('What the student did, for the report: "forgot the dot".')),
    run: v.pipe(
        v.array(line),
        v.minLength(1, "needs at least one line"),
        v.description(
            'Lines as in solve.sh: commands, and in quotes "#: save <path>", "#: answer <question> = <text>".',
        ),
    ),
    code: v.pipe(
        line,
        v.description("The failure code that the step's checks must then give, such as `container.exited`."),
    ),
    undo: v.pipe(
        v.optional(v.array(line), []),
        v.description("Commands that clear away what the wrong answer left, before the next one or the solution."),
    ),
});

const acceptedSchema = v.strictObject({
    name: v.pipe(v.optional(line), v.description('What the student did instead, for the report: "by its id".')),
    run: v.pipe(
        v.array(line),
        v.minLength(1, "needs at least one line"),
        v.description("All lines that pass the step, as in solve.sh; they are typed in place of its section there."),
    ),
});

export type AcceptedFields = v.InferOutput<typeof acceptedSchema>;

export const accepts = v.pipe(
    v.optional(v.array(acceptedSchema), []),
    v.description(
        "Other right ways to pass. `solve` types the first in place of the solution in its second run, the next in the one after it, and the step must pass. The page does not use them.",
    ),
);

export type WrongFields = v.InferOutput<typeof wrongSchema>;

export const wrong = v.pipe(
    v.optional(v.array(wrongSchema), []),
    v.description(
        "Plausible wrong answers. `solve` tries each before the solution, and the step must then fail with its code. The page does not use them.",
    ),
);
