import { expect, test } from "vitest";
import type { Result } from "../../../../../src/classroom/api/model";
import { anonymous } from "../../../../../src/web/ui/board/model/anonymous";
import { flaggedStudents } from "../../../../../src/web/ui/board/model/copies";
import { gridOf } from "../../../../../src/web/ui/board/model/grid";
import { stepReasons, timelineOf } from "../../../../../src/web/ui/board/model/mark-history";
import { releaseNotes } from "../../../../../src/web/ui/board/model/unverified";
import { boardOf, lesson, NOW, passed, result, student } from "./boards";

const flagged = (
    id: number,
    kind: "copied" | "source" | "same-time",
    other: number,
    copy?: "held" | "refused",
): Result => ({
    ...result(id, { port: passed({ earned: copy ? 0 : 2, verdict: { status: "verified" }, ...(copy && { copy }) }) }),
    flags: [{ kind, steps: ["port"], others: [other] }],
    ...(copy === "held" && { held: true }),
});

const board = boardOf(
    ["Ada", "Ben", "Cy", "Di"].map((name, index) => student(index + 1, name)),
    [
        flagged(1, "source", 4),
        flagged(2, "copied", 1, "refused"),
        flagged(3, "same-time", 9),
        flagged(4, "copied", 1, "held"),
    ],
);
const students = new Map(board.students.map(one => [one.id, one]));

test("the grid shows a copy as held or refused, and never as verified", () => {
    expect(
        gridOf(board, lesson, NOW).rows.map(({ cells, isHeld }) => [cells[0]!.status, cells[0]!.text, isHeld]),
    ).toEqual([
        ["passed", "verified", false],
        ["failed", "refused", false],
        ["passed", "verified", false],
        ["held", "held", true],
    ]);
    expect(gridOf(board, undefined, NOW).rows[1]!.cells[0]!.words).toMatch(/^refused as a copy/);
});

test("held marks lead the list of copies, which lacks their authors, and which a projector does not get", () => {
    expect(
        flaggedStudents(board, students).map(({ student, state, sentences }) => [student, state, ...sentences]),
    ).toEqual([
        [4, "held", 'Work in "Ports" comes from the browser of Ada.'],
        [3, "undecided", expect.stringContaining("a student outside your sections")],
        [2, "decided", 'Work in "Ports" comes from the browser of Ada.'],
    ]);
    expect(flaggedStudents(anonymous(board), students)).toEqual([]);
});

test("a projector's grid does not say whose work is held or refused", () => {
    for (const shown of [lesson, undefined])
        expect(JSON.stringify(gridOf(anonymous(board), shown, NOW).rows)).not.toMatch(
            /held|"isHeld":true|refused|copy/,
        );
});

test("a challenge's unverified pass never looks like a confirmed one, and releasing mentions each kind", () => {
    const states = ["held", "held", "accepted", "counted", undefined] as const;
    const exam = boardOf(
        states.map((_, at) => student(at + 1, "Name")),
        states.map((unverified, at) => {
            const step = passed(unverified ? { unverified } : { verdict: { status: "verified" } });
            return result(at + 1, { port: step, stop: step });
        }),
    );
    const cellsOf = (shown: typeof lesson | undefined) =>
        gridOf(exam, shown, NOW).rows.map(({ cells }) => [cells[0]!.isUnverified, cells[0]!.text]);
    expect(cellsOf(lesson)).toEqual([...Array(4).fill([true, "not verified"]), [false, "verified"]]);
    expect(cellsOf(undefined)).toEqual([...Array(4).fill([true, "2/2 · not verified"]), [false, "2/2"]]);
    expect(gridOf(anonymous(exam), lesson, NOW).rows.map(({ isHeld }) => isHeld)).toEqual(
        states.map(one => one === "held"),
    );
    exam.settings.verifying = { queue: [{ student: 1, lesson: lesson.id, running: true }], minutes: 1, problem: null };
    expect(releaseNotes(exam, [lesson.id])).toEqual([
        "1 student has a mark held until its replay is done.",
        "1 student has a mark that is not verified, and is held until you decide.",
        "1 student has a mark that counts without verification.",
    ]);
    expect(releaseNotes(board, [lesson.id])).toEqual(["1 student has a mark held as a possible copy."]);
});

test("a mark's history puts passes, overrides and the LMS's answers in order", () => {
    const help = { hints: 2, solutionsShown: 0, solutionsApplied: 0, wrongGuesses: 0 };
    const pass = { at: 30, receivedAt: 30, lateness: "late", first: { at: 10, receivedAt: 10 } } as const;
    const step = passed({ earned: 1.6, help, pass, verdict: { status: "verified" } });
    expect(stepReasons(2, 1.6, step)).toBe("Passed; 2 hints cost 0.4 points; late; verified");
    const override = { passed: true, points: 1, note: "Seen" };
    const timeline = timelineOf(lesson, result(1, { port: step }), {
        ...{ due: 15, reported: {} },
        events: [
            { at: 40, by: "Dr Okafor", change: { kind: "override", step: "stop", override } },
            { at: 50, by: "Dr Okafor", change: { kind: "extension", due: NOW } },
        ],
        sent: [{ at: 20, link: "Lab 1", earned: 1.6, possible: 3, state: "refused", reason: "Not enrolled." }],
    });
    expect(timeline.map(({ text, detail }) => `${text} ${detail}`.trim())).toEqual([
        '"Find the port" was reported as passed.',
        'The LMS refused 1.6 of 3 points for "Lab 1". Not enrolled.',
        'The verified work on "Find the port" arrived. Lateness is judged by this time.',
        'Dr Okafor overrode "Stop the server" as passed, with 1 point. Seen',
        expect.stringMatching(/^Dr Okafor gave an extension until .*Jan/),
    ]);
});
