/** The field `suite` of a project: an existing test suite, whose JUnit XML decides `test` checks. */
import * as v from "valibot";

const text = (description: string) =>
    v.pipe(v.optional(v.pipe(v.string(), v.trim(), v.nonEmpty("must not be empty"))), v.description(description));

export const RUNNERS = ["pytest", "unittest", "node"] as const;
export type Runner = (typeof RUNNERS)[number];

const fields = v.strictObject({
    runner: v.pipe(v.optional(v.picklist(RUNNERS)), v.description("Supplies `image`, `setup` and `run`.")),
    image: text("The image of the suite's container. It needs `sh`."),
    setup: text(
        "A shell command that installs what the suite needs. It runs in /suite/tests, before the submission is there.",
    ),
    run: text(
        "A shell command that runs the suite from /workspace, and writes JUnit XML files into the folder `$REPORTS`.",
    ),
    minutes: v.pipe(
        v.optional(
            v.pipe(v.number(), v.minValue(0.1, "must be 0.1 or more"), v.maxValue(240, "must be 240 or less")),
            15,
        ),
        v.description("After this time the suite is interrupted. Default: 15."),
    ),
});

export const suiteField = v.pipe(
    v.optional(
        v.pipe(
            fields,
            v.check(
                ({ runner, image, run }) => runner !== undefined || (image !== undefined && run !== undefined),
                "needs `runner`, or `image` and `run`",
            ),
        ),
    ),
    v.description("In a project: how to run the test suite in its folder tests/."),
);

export type SuiteFields = v.InferOutput<typeof fields>;
