import { expect, test } from "vitest";
import type { BoardLesson, StepResult } from "../../../../../src/classroom/api/model";
import { gridOf } from "../../../../../src/web/ui/board/model/grid";
import { withItemTitles } from "../../../../../src/web/ui/board/model/items";
import { stepReasons, timelineOf } from "../../../../../src/web/ui/board/model/mark-history";
import { boardOf, lesson, NOW, passed, result, student } from "./boards";

const project: BoardLesson = { ...lesson, project: true };
const boardWith = (port: StepResult) => ({
    ...boardOf([student(1, "Ada")], [result(1, { port, stop: passed({ test: { status: "passed" } }) })]),
    lessons: [project],
});
const failedTest = { earned: 0, verdict: { status: "failed" }, test: { status: "failed" } } as const;

test.each<[Partial<StepResult>, string, string]>([
    [{ verdict: { status: "verified" }, test: { status: "passed" } }, "passed", "Test passed"],
    [failedTest, "failed", "Test failed"],
    [{ ...failedTest, isMarked: true, isMarkedDown: true }, "failed", "Test failed; marked by hand: 0 points"],
    [{ earned: 0, isMarked: true, isMarkedDown: true }, "failed", "Marked by hand: 0 points"],
    [{ isMarked: true }, "passed", "Marked by hand: 1 point"],
    [{ earned: 0, isMarked: true, copy: "refused" }, "failed", "Marked by hand; refused as a copy"],
    [{ unmarked: true, test: { status: "review" } }, "held", "Test needs review"],
    [{ unmarked: true, verdict: { status: "not-verified" } }, "held", "Not tested yet"],
    [{ unmarked: true }, "held", "Not marked yet"],
])("a project's item %j is shown as %s", (more, status, reasons) => {
    expect(gridOf(boardWith(passed(more)), project, NOW).rows[0]!.cells[0]!.status).toBe(status);
    expect(stepReasons(2, 0, passed(more), true)).toBe(reasons);
});

test("a project has items with their own titles, and its history has submissions in place of reported passes", () => {
    const board = withItemTitles(boardWith(passed({ ...failedTest, test: { status: "failed", title: "No root" } })));
    expect(board.lessons[0]!.steps.map(({ title }) => title)).toEqual(["No root", "Stop the server"]);
    expect(gridOf(board, undefined, NOW).rows[0]!.cells[0]!.words).toBe("1 of 2 items passed");
    const change = { kind: "submission", commit: "0123456789", pushedAt: NOW } as const;
    const history = { due: null, reported: {}, sent: [], events: [{ at: NOW, by: null, change }] };
    expect(timelineOf(project, board.results[0], history).map(({ text }) => text)).toEqual([
        "A member of the team submitted commit 0123456.",
    ]);
});
