/** The check kind `test`: tests of a project's suite, as its report has them. */
import * as v from "valibot";
import { DrydockError } from "../../../../shared/errors";
import { msg } from "../../../../shared/i18n/message";
import type { CheckKind, CheckResult, ReportedTest, SuiteReport } from "../../check";
import { text } from "../../fields";
import { failer, lastLines, pass, saying } from "../../outcome";

const schema = v.strictObject({
    name: text(
        "A test's name, alone or after its class, file or group: `test_health`, `TestApi.test_health`. It covers every case of a parametrised test, and `*` stands for any text. All tests that match must pass.",
    ),
    count: v.optional(
        v.pipe(
            v.number(),
            v.integer("must be a whole number"),
            v.minValue(1, "must be 1 or more"),
            v.description("How many tests must match at least. Default: 1."),
        ),
    ),
});

type TestSpec = v.InferOutput<typeof schema>;

const failures = {
    "test.failed": "A test failed, or had an error.",
    "test.skipped": "A test was skipped.",
    "test.missing": "The report lacks the test, or may lack some of those that match.",
};
const fail = failer(failures);

export const test: CheckKind<TestSpec> = {
    name: "test",
    summary: "Tests of a project's own suite, from its JUnit XML.",
    schema,
    failures,
    describe: ({ name }) => msg("the test {name}", { name }),
    async run(spec, { suiteReport }) {
        if (suiteReport) return judge(spec, suiteReport);
        throw new DrydockError("checks.no-suite", "A `test` check works only in a project.", "Run `check` or `solve`.");
    },
};

/** pytest spells "file.py::Class::test" as "file.Class.test" in its report. */
const dotted = (name: string): string => name.replace(/\.py::|::|\//g, ".");

/** Without a regular expression, which could backtrack for long on a name that a submission has made. */
function fits(pattern: string, name: string): boolean {
    const [first, ...parts] = pattern.split("*");
    const last = parts.pop();
    if (last === undefined || !name.startsWith(first!)) return name === pattern;
    const end = parts.reduce(
        (at, part) => (at < 0 || !name.includes(part, at) ? -1 : name.indexOf(part, at) + part.length),
        first!.length,
    );
    return end >= 0 && end <= name.length - last.length && name.endsWith(last);
}

/** The test's name, and that after more and more of its groups. */
const namesOf = ({ groups }: ReportedTest, name: string): string[] =>
    [name, ...groups.map((_, from) => [...groups.slice(from), name].join("."))].map(dotted);

function judge({ name, count }: TestSpec, report: SuiteReport): CheckResult {
    const pattern = dotted(name);
    const matching = report.tests.filter(one =>
        [one.name, one.name.replace(/\[.*\]$/s, "")].some(own => namesOf(one, own).some(full => fits(pattern, full))),
    );
    const expected = msg("a test that passes");
    const failed = matching.find(({ outcome }) => outcome === "failed");
    const reason = failed?.message.split("\n")[0]!.replace(/\.$/, "");
    if (failed)
        return fail("test.failed", {
            message: reason
                ? msg("The test {name} failed: {reason}.", { name: failed.name, reason })
                : msg("The test {name} failed.", { name: failed.name }),
            expected,
            found: msg("a test that fails"),
            excerpt: lastLines(failed.details, 30),
        });
    const skipped = matching.find(({ outcome }) => outcome === "skipped");
    if (skipped)
        return fail("test.skipped", {
            message: msg("The test {name} was skipped.", { name: skipped.name }),
            expected,
            found: msg("no result"),
            excerpt: skipped.message,
        });
    // an incomplete report does not say how many tests a pattern or a parametrised test stands for
    const isCounted =
        count !== undefined || (!name.includes("*") && matching.some(one => namesOf(one, one.name).includes(pattern)));
    if (matching.length >= (count ?? 1) && (isCounted || !report.incomplete))
        return pass(msg("The test {name} passed.", { name }));
    if (report.obstacle) return { status: "error", code: "test.no-report", ...saying(report.obstacle) };
    return fail("test.missing", {
        message: msg("The test {name} did not run.", { name }),
        expected,
        found: msg("no result"),
        excerpt: lastLines(report.incomplete ?? "", 30),
    });
}
