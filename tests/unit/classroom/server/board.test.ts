import { readFileSync, writeFileSync } from "node:fs";
import { join as joinPath } from "node:path";
import { describe, expect, test } from "vitest";
import { Presences } from "../../../../src/classroom/server/board/presence";
import { randomToken } from "../../../../src/classroom/api/codes";
import { LIMITS, OFFLINE_SECONDS } from "../../../../src/classroom/api/limits";
import { stepStatus } from "../../../../src/classroom/api/model";
import { PORTS, REPAIR } from "../../../class/small-site";
import { base64, failedCheck, join, progressIn, typed, watchBoard, type Joined } from "../../../class/students";
import { openClass, START } from "./test-class";

const lesson = PORTS;
const pass = ({ client }: Joined, passed: Record<string, number>, more = {}) =>
    client.call("save", { lesson, progress: { progress: progressIn(lesson, passed, more), base: null } });

describe("the board", () => {
    test("follows every change, and agrees with a new snapshot", async () => {
        const room = await openClass();
        const watched = await watchBoard(room);
        expect(watched.board.lessons.map(one => [one.id, one.challenge])).toEqual([
            [PORTS, false],
            [REPAIR, true],
        ]);
        const [ada, bo] = [await join(room, "Ada"), await join(room, "Bo")];
        await ada.client.call("presence", { place: { lesson, step: "stop", seconds: 30 }, visible: true });
        for (const one of [ada, bo]) {
            await pass(one, { port: START }, { predictions: { listed: "Yes" } });
            await one.client.call("hand", { hand: { lesson, step: "stop", message: "Help" } });
            await one.client.call("report", { id: one.token, lesson, step: "stop", message: "Wrong?", results: [] });
        }
        await room.instructor.call("board/resolve-report", { report: ada.token, resolved: true });
        await room.instructor.call("board/rename", { student: 1, name: "Ada B" });
        await room.instructor.call("board/assign", { lesson, due: START - 1 });
        await room.instructor.call("board/delete-student", { student: 2 });

        const board = await room.snapshot();
        expect(board).toMatchObject({
            settings: { assignments: [{ lesson, due: START - 1 }] },
            students: [
                {
                    name: "Ada B",
                    hand: { message: "Help" },
                    presence: { online: true, place: { since: START - 30_000 } },
                },
            ],
            results: [{ student: 1, earned: 2, lateness: "late", predictions: { listed: "Yes" } }],
            reports: [{ student: 1, resolved: true }],
        });
        await expect.poll(() => watched.board).toEqual(board);
    });

    test("counts failed Checks towards stuck, but no wrong prediction", async () => {
        const room = await openClass();
        const ada = await join(room, "Ada");
        const step = async () => (await room.snapshot()).results[0]!.steps.stop;
        const transcript = [
            failedCheck("stop", 1),
            failedCheck("stop", 2, "answer.mispredicted"),
            failedCheck("stop", 9),
        ];
        await ada.client.call("save", { lesson, transcript });
        expect(stepStatus(await step(), true)).toBe("working");
        await ada.client.call("save", { lesson, transcript: [failedCheck("stop", 5)] });
        expect(await step()).toMatchObject({
            failedChecks: 3,
            lastFailure: { code: "container.missing", describes: "the container runs", message: "Failed at 9." },
        });
        expect(stepStatus(await step(), true)).toBe("stuck");
        await pass(ada, { stop: 10 });
        expect(stepStatus(await step(), true)).toBe("passed");
    });

    test("tells late passes from those that an outage made late", async () => {
        let room = await openClass();
        const due = START + 1_000;
        await room.instructor.call("board/assign", { lesson, due });
        await pass(await join(room, "Early"), { port: due + 999_999 }); // a clock that is fast
        room = await room.downUntil(due + 5_000);
        await pass(await join(room, "Offline"), { port: due - 1 });
        await pass(await join(room, "Late"), { port: due - 1, stop: due + 1 });
        const lateness = async () => (await room.snapshot()).results.map(one => one.lateness);
        expect(await lateness()).toEqual(["on-time", "reported-on-time", "late"]);
        await room.instructor.call("board/unassign", { lesson });
        expect(await lateness()).toEqual(["on-time", "on-time", "on-time"]);
    });

    test("an override replaces a step's result until it is removed, and its student sees the note", async () => {
        const room = await openClass();
        const [ada, bo] = [await join(room, "Ada"), await join(room, "Bo")];
        const override = (step: string, override: { passed: boolean; points?: number; note: string } | null) =>
            room.instructor.call("board/override", { student: 1, lesson, step, override });
        const earned = async () => (await room.snapshot()).results[0]!.earned;
        await override("port", { passed: true, points: 1.5, note: "Shown in class" });
        expect(await earned()).toBe(1.5);
        await override("stop", { passed: false, note: "Copied" });
        await pass(ada, { port: 1, stop: 2 });
        expect(await earned()).toBe(1.5);
        await override("port", null);
        expect(await earned()).toBe(2);
        const seen = async ({ client }: Joined) =>
            (await client.call("presence", { place: null, visible: true })).view.overrides;
        expect([await seen(ada), await seen(bo)]).toMatchObject([[{ step: "stop", note: "Copied" }], []]);
        for (const bad of [{ points: 3, note: "Too many" }, { note: " " }])
            await expect(override("port", { passed: true, ...bad })).rejects.toMatchObject({
                code: "class.bad-request",
            });
        await expect(override("nothing", null)).rejects.toMatchObject({ code: "class.not-found" });
    });

    test("raised hands queue in order, and outlast a restart", async () => {
        const room = await openClass();
        const [ada, bo] = [await join(room, "Ada"), await join(room, "Bo")];
        const raise = async ({ client }: Joined, message = "") =>
            (await client.call("hand", { hand: { lesson: null, step: null, message } })).view.hand;
        expect([await raise(bo), await raise(ada), await raise(bo, "Again")]).toEqual([1, 2, 1]);
        await room.instructor.call("board/lower-hand", { student: bo.view.student });
        expect([await raise(ada), await raise(bo)]).toEqual([1, 2]);
        expect((await ada.client.call("hand", { hand: null })).view.hand).toBeNull();
        expect((await (await room.restart()).snapshot()).students.map(one => one.hand !== null)).toEqual([false, true]);
    });

    test("takes a report once, and only so many unresolved ones", async () => {
        const room = await openClass();
        const { client } = await join(room, "Ada");
        const report = (id: string) => client.call("report", { id, lesson, step: "port", message: "", results: [] });
        const ids = Array.from({ length: LIMITS.reports }, randomToken);
        for (const id of [...ids, ids[0]!]) await report(id);
        await expect(report(randomToken())).rejects.toMatchObject({ code: "class.quota" });
        expect((await room.snapshot()).reports).toHaveLength(LIMITS.reports);
    });

    test("shows a student's transcript and files, and a lesson's predictions", async () => {
        const room = await openClass();
        const file = { path: "Dockerfile", content: base64("FROM nginx") };
        await (
            await join(room, "Ada")
        ).client.call("save", { lesson, transcript: [typed("ls", 1)], files: [{ ...file, base: null }] });
        expect(await room.instructor.call("board/load", { student: 1, lesson })).toMatchObject({
            transcript: [{ command: "ls" }],
            files: [{ path: "Dockerfile", size: 10 }],
        });
        expect(
            (await room.instructor.call("board/files", { student: 1, lesson, paths: [file.path] })).files,
        ).toMatchObject([file]);
        const { predictions } = await room.instructor.call("board/predictions", { lesson });
        expect(predictions).toMatchObject([
            { step: "stop", id: "listed", choices: expect.arrayContaining(["Yes", "No"]) },
        ]);
    });

    test("scores against an edited course once the change is accepted, and gives no points for practice", async () => {
        const room = await openClass();
        await pass(await join(room, "Ada"), { port: 1 });
        const index = joinPath(room.site, "lessons/index.json");
        writeFileSync(index, readFileSync(index, "utf8").replace('"practice":false', '"practice":true'));
        expect((await room.snapshot()).results).toMatchObject([{ earned: 2, possible: 3 }]);
        const { changes } = await room.instructor.call("board/course-changes", {});
        await room.instructor.call("board/accept-course-change", changes[0]!);
        expect((await room.snapshot()).results).toMatchObject([{ earned: 0, possible: 0 }]);
        writeFileSync(index, "{");
        expect((await room.snapshot()).lessons).toHaveLength(2);
    });

    test("closes the oldest feed beyond the limit", async () => {
        const room = await openClass();
        const oldest = await watchBoard(room);
        for (let count = 0; count < LIMITS.feeds; count++) await watchBoard(room);
        expect(await oldest.ended).toMatchObject({ code: "class.unreachable" });
    });
});

describe("presence", () => {
    const at = (step: string, seconds: number, visible = true) => ({ place: { lesson, step, seconds }, visible });

    test("is published when the step changes or the student falls silent, not with every report", () => {
        const presences = new Presences();
        expect(presences.report(1, "lab", at("port", 0), START)).toBe(true);
        expect(presences.report(1, "lab", at("port", 10), START + 10_300)).toBe(false);
        expect(presences.report(1, "lab", at("stop", 0), START + 11_000)).toBe(true);
        expect(presences.expire(START + OFFLINE_SECONDS * 1_000)).toEqual([]);
        expect(presences.expire(START + 2 * OFFLINE_SECONDS * 1_000)).toEqual([1]);
        expect(presences.of(1)).toEqual({ online: false, place: { lesson, step: "stop", since: START + 11_000 } });
    });

    test.each([
        ["the start page", { place: null, visible: true }],
        ["an idle lesson", at("port", 0)],
    ])("goes to the computer in use, although the first shows %s", (_, first) => {
        const presences = new Presences();
        presences.report(1, "lab", first, START);
        expect(presences.report(1, "home", { ...at("stop", 0), active: true }, START + 1_000)).toBe(true);
        expect(presences.report(1, "lab", first, START + 10_000)).toBe(false);
        expect(presences.of(1).place?.step).toBe("stop");
        presences.report(1, "home", { place: null, visible: true }, START + 11_000);
        expect(presences.of(1).place).toBeNull();
    });

    test("stays with the visible page", () => {
        const presences = new Presences();
        presences.report(1, "lab", at("port", 0), START);
        presences.report(1, "lab", at("stop", 0, false), START + 1_000);
        presences.report(1, "home", at("stop", 0), START + 2_000);
        expect(presences.of(1).place?.step).toBe("port");
        presences.report(1, "home", at("stop", 0), START + 30_000);
        expect(presences.of(1).place?.step).toBe("stop");
    });
});
