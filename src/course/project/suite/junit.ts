/** Reads JUnit XML, as pytest, Node.js, Maven, Go's tools and others write it. */
import { Parser } from "htmlparser2";
import type { ReportedTest } from "../../checks/check";

const OUTCOMES: Partial<Record<string, ReportedTest["outcome"]>> = {
    failure: "failed",
    error: "failed",
    skipped: "skipped",
};

/** A case that a file ends in the middle of is left out. */
export function readJunit(xml: string): ReportedTest[] {
    const tests: ReportedTest[] = [];
    const suites: string[] = [];
    let test: ReportedTest | undefined;
    let isInOutcome = false;
    const parser = new Parser(
        {
            onopentag(tag, { name = "", classname = "", message = "", status = "" }) {
                const outcome = Object.hasOwn(OUTCOMES, tag) ? OUTCOMES[tag] : undefined;
                if (tag === "testsuite") suites.push(name);
                else if (tag === "testcase") {
                    // Node.js gives every test the class "test", and has its groups as suites
                    const groups = ["", "test"].includes(classname) ? [...suites] : classname.split(".");
                    const hasRun = !/^(notrun|disabled|skipped)$/.test(status);
                    test = { name, groups, outcome: hasRun ? "passed" : "skipped", message: "", details: "" };
                } else if (test && outcome) {
                    if (test.outcome !== "failed") Object.assign(test, { outcome, message });
                    isInOutcome = true;
                }
            },
            ontext(text) {
                if (test && isInOutcome) test.details += text;
            },
            onclosetag(tag) {
                isInOutcome = false;
                if (tag === "testsuite") suites.pop();
                if (tag !== "testcase" || !test) return;
                tests.push({ ...test, message: test.message || test.details.trim() });
                test = undefined;
            },
        },
        { xmlMode: true },
    );
    // not `end`, which would close the open elements
    parser.write(xml);
    return tests;
}

/** pytest and Node.js report a file that cannot be loaded, or that crashes, as one failed test. */
export const isBrokenFile = ({ outcome, name, message }: ReportedTest): boolean =>
    outcome === "failed" && (message === "collection failure" || /\.[cm]?[jt]s$/.test(name));
