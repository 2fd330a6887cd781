import { expect, test } from "vitest";
import { dueOf, dueTable, runsForAlternatives } from "../../../../src/authoring/passes/due";
import type { Pass, RecordedPass } from "../../../../src/authoring/passes/pass";
import type { Step } from "../../../../src/lesson/lesson";

const pass: Pass = { lesson: "1", runner: "2", guest: { agent: "3" }, packs: { core: "4" }, checks: { http: "5" } };
const recorded: RecordedPass = { ...pass, ranIn: "native" };

test.each<[Partial<Pass>, string]>([
    [{ lesson: "x" }, "the lesson"],
    [{ runner: "x" }, "the lesson runner"],
    [{ guest: { agent: "x" } }, "the guest's agent"],
    [{ packs: { core: "4", redis: "x" } }, "the pack redis"],
    [{ lesson: "x", checks: { http: "x", file: "x" } }, "the lesson; the code of the check http, file"],
])("a change of %j makes a lesson due, and the reason is told", (change, why) => {
    expect(dueOf("a/b", recorded, { ...pass, ...change })).toEqual({
        lesson: "a/b",
        due: true,
        why: `changed since its recorded pass: ${why}`,
    });
});

test("what a lesson no longer uses does not make it due", () => {
    const more = { ...recorded, packs: { ...pass.packs, nginx: "9" }, checks: { ...pass.checks, exec: "9" } };
    expect(dueOf("a/b", more, pass).due).toBe(false);
});

test("there is a run for the solution and one for each alternative of the step that has most", () => {
    const runs = (...counts: number[]): number =>
        runsForAlternatives({ steps: counts.map(length => ({ accepts: Array.from({ length }) }) as Step) });
    expect([runs(0, 0), runs(1, 0, 1), runs(1, 3)]).toEqual([1, 2, 4]);
});

test("the list says what is solved, what is left out, and why", () => {
    const earlier = { lesson: "1", engine: "2", images: {}, checks: { http: "5" } };
    const all = [dueOf("a/new", undefined, pass), dueOf("a/same", recorded, pass), dueOf("a/old", earlier, pass)];
    expect(dueTable(all)).toMatchInlineSnapshot(`
      "Solving 2 of 3 lessons:
        a/new   has no recorded pass
        a/old   its pass was recorded by an earlier Drydock
      Left out:
        a/same  nothing has changed since its recorded pass
      "
    `);
});
