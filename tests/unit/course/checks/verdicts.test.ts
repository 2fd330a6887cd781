import { expect, test } from "vitest";
import type { CheckResult, ExpectationResult } from "../../../../src/course/checks/check";
import { runChecks } from "../../../../src/course/checks/runner/run";
import { verdicts } from "../../../../src/course/checks/runner/verdicts";
import { sourcesOf } from "./fakes";

const fail = (message: string): CheckResult => ({ status: "fail", code: "x", message, expected: "a", found: "b" });
const one = (about: string | undefined, result: CheckResult): ExpectationResult => ({
    kind: "k",
    describes: "d",
    about,
    result,
});

test("no tick about an object that has a cross, and no sentence twice", () => {
    const results = [
        one("file a", { status: "pass", message: "a is right." }),
        one("file a", fail("a lacks x.")),
        one("file b", { status: "pass", message: "b is right." }),
        one("file c", fail("There is no folder.")),
        one("file d", fail("There is no folder.")),
        one(undefined, { status: "pass", message: "You ran it." }),
    ];
    expect(verdicts(results).map(({ result }) => (result as { message: string }).message)).toEqual([
        "a lacks x.",
        "b is right.",
        "There is no folder.",
        "You ran it.",
    ]);
});

test("while a container is wrong, nothing is said about what answers behind it", () => {
    const missing = { ...one("evening", fail("There is no container evening.")), kind: "container" };
    const page = { ...one("port 8000/", { status: "pass", message: "The page is right." }), kind: "http" };
    const log = { ...one(undefined, fail("The container evening printed the old greeting.")), kind: "exec" };
    const waiting = { ...one(undefined, { status: "waiting", message: "Press Check." }), kind: "script" };
    expect(verdicts([page, missing, log, waiting])).toEqual([missing, waiting]);
    expect(verdicts([page, log])).toEqual([page, log]);
});

test("a container that is missing is reported once", () => {
    const project = { ...one("project", fail("Nothing of the project runs.")), kind: "compose" };
    const history = (code: string) => ({
        ...one(undefined, { ...fail("There is no container anna."), code } as CheckResult),
        kind: "history",
    });
    expect(verdicts([project, history("history.no-container")])).toEqual([project]);
    expect(verdicts([project, history("history.missing")])).toHaveLength(2);
    expect(verdicts([history("history.no-container")])).toHaveLength(1);
});

test("two checks of a file are about one object", async () => {
    const expectations = [
        { kind: "file", spec: { path: "app.py", contains: ["Flask"] } },
        { kind: "file", spec: { path: "app.py", contains: ["0.0.0.0"] } },
    ];
    const results = await runChecks(expectations, sourcesOf({ files: { "app.py": "Flask" } }));
    expect(results.map(({ result }) => result.status)).toEqual(["pass", "fail"]);
    expect(verdicts(results)).toHaveLength(1);
});

test("a wrong answer stands beside its reason, once", () => {
    const wrong = (message: string): CheckResult => ({
        status: "fail",
        code: "answer.wrong",
        message,
        expected: "the right answer",
        found: "21",
    });
    const told = verdicts([one("question a", wrong("Count again.")), one("question b", wrong('"21" is not right.'))]);
    expect(told.map(({ result }) => (result as { message: string }).message)).toEqual([
        'You answered "21". Count again.',
        '"21" is not right.',
    ]);
});
