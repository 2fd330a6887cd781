import { expect, test } from "vitest";
import { dueOf, dueTable } from "../../../../src/authoring/passes/due";
import { makePass, standingOf } from "../../../../src/authoring/passes/pass";
import type { Step } from "../../../../src/course/format/lesson";
import { runsForAlternatives } from "../../../../src/authoring/solver/runs";

const origin = { commit: "abc", date: "2026-01-02", platform: "linux x64" };
const now = { "the lesson": "1", "pack redis": "2" };
const pass = makePass("a/b", origin, 7, now);

test.each<[Record<string, string>, string | undefined]>([
    [{ "the lesson": "x", "pack redis": "x" }, "the lesson, pack redis"],
    [{ "pack nginx": "x" }, "pack nginx"],
    [{}, undefined],
])("a change of %j is due for: %s", (change, why) => {
    expect(dueOf("a/b", standingOf("a/b", pass, { ...now, ...change }))).toEqual({
        lesson: "a/b",
        due: why !== undefined,
        why: why ? `changed since its recorded pass: ${why}` : "nothing has changed since its recorded pass",
    });
});

test("a record that was edited or copied by hand is no pass", () => {
    const changed = { ...now, "the lesson": "x" };
    const notByRun = { kind: "none", why: "its record was not written by a run" };
    expect(standingOf("a/b", { ...pass, inputs: changed }, changed)).toEqual(notByRun);
    expect(standingOf("a/b", { ...pass, commit: "def" }, now)).toEqual(notByRun);
    expect(standingOf("a/other", pass, now)).toEqual(notByRun);
});

test("there is a run for the solution and one for each alternative of the step that has most", () => {
    const runs = (...counts: number[]): number =>
        runsForAlternatives({ steps: counts.map(length => ({ accepts: Array.from({ length }) }) as Step) });
    expect([runs(0, 0), runs(1, 0, 1), runs(1, 3)]).toEqual([1, 2, 4]);
});

test("the list says what is solved, what is left out, and why", () => {
    const all = [dueOf("a/new", standingOf("a/new", undefined, now)), dueOf("a/b", standingOf("a/b", pass, now))];
    expect(dueTable(all)).toMatchInlineSnapshot(`
      "Solving 1 of 2 lessons:
        a/new  has no recorded pass
      Left out:
        a/b    nothing has changed since its recorded pass
      "
    `);
});
