import { describe, expect, test } from "vitest";
import { fetchAbout } from "../../../../src/classroom/api/client";
import { randomToken } from "../../../../src/classroom/api/codes";
import { LIMITS } from "../../../../src/classroom/api/limits";
import { PORTS } from "../../../class/small-site";
import { clientOf, join, progressIn, resume } from "../../../class/students";
import { openClass, type TestClass } from "./test-class";

const roster = (text: string) => ({ name: "roster.csv", content: Buffer.from(text) });
const choices = async (room: TestClass) => (await clientOf(room).call("roster", { joinCode: room.joinCode })).entries;

describe("joining a class", () => {
    test("takes the join code however it is typed, and no other", async () => {
        const room = await openClass();
        expect(await (await fetch(`${room.url}config.json`)).json()).toMatchObject({ class: true });
        expect(await fetchAbout(room.url)).toEqual({ protocol: 1, id: room.id, title: "Graded", joining: "name" });
        const { view } = await join({ ...room, joinCode: room.joinCode.toLowerCase().replace("-", " ") }, " Ada ");
        expect(view.name).toBe("Ada");
        await expect(join({ ...room, joinCode: "AAAAA-AAAAA" }, "Eve")).rejects.toMatchObject({
            code: "class.wrong-code",
            texts: { message: { id: "That is not this class's join code." } },
        });
        await expect(join(room, " ")).rejects.toMatchObject({ message: "The name must contain a letter or a digit." });
    });

    test("twice with one token makes one student, with the same personal code until it signs out", async () => {
        const room = await openClass();
        const request = { joinCode: room.joinCode, token: randomToken(), as: { name: "Ada" } };
        const [one, other] = await Promise.all([1, 2].map(() => clientOf(room).call("join", request)));
        expect(other).toEqual(one);
        await clientOf(room, request.token).call("sign-out", {});
        await expect(clientOf(room).call("join", request)).rejects.toMatchObject({ code: "class.signed-out" });
        expect((await room.snapshot()).students).toHaveLength(1);
    });

    test("keeps the browser's seed unless a classmate has it", async () => {
        const room = await openClass();
        const seed = "0123456789abcdef";
        expect((await join(room, "Ada", seed)).view.seed).toBe(seed);
        expect((await join(room, "Bo", seed)).view.seed).toMatch(new RegExp(`^(?!${seed})[0-9a-f]{16}$`));
    });

    test("a personal code resumes after a restart, until the instructor resets it", async () => {
        const before = await openClass();
        const ada = await join(before, "Ada");
        await ada.client.call("save", {
            lesson: PORTS,
            progress: { progress: progressIn(PORTS, { port: 1 }), base: null },
        });
        const room = await before.restart();
        expect([room.id, room.joinCode]).toEqual([before.id, before.joinCode]);
        const elsewhere = await resume(room, ada.personalCode);
        expect(elsewhere.view).toEqual(ada.view);

        const { personalCode } = await room.instructor.call("board/reset-code", { student: ada.view.student });
        await expect(resume(room, ada.personalCode)).rejects.toMatchObject({ code: "class.wrong-code" });
        for (const { token } of [ada, elsewhere])
            await expect(clientOf(room, token).call("overview", {})).rejects.toMatchObject({
                code: "class.signed-out",
            });
        const { progress } = await (await resume(room, personalCode)).client.call("overview", {});
        expect(progress).toMatchObject([{ progress: { passed: { port: { at: 1 } } } }]);
    });

    test("signing out, or too many browsers, ends one sign-in and no other", async () => {
        const room = await openClass();
        const first = await join(room, "Ada");
        const others = [];
        while (others.length < LIMITS.devices) others.push(await resume(room, first.personalCode));
        await others[1]!.client.call("sign-out", {});
        for (const { client } of [first, others[1]!])
            await expect(client.call("overview", {})).rejects.toMatchObject({ code: "class.signed-out" });
        expect(await others[0]!.client.call("overview", {})).toEqual({ progress: [], lessons: [] });
    });

    test("the instructor closes joining and replaces the code; students still resume", async () => {
        const room = await openClass();
        const ada = await join(room, "Ada");
        await room.instructor.call("board/joining", { open: false });
        await expect(join(room, "Bo")).rejects.toMatchObject({ code: "class.joining-closed" });
        expect((await resume(room, ada.personalCode)).view.about.joining).toBe("closed");
        await room.instructor.call("board/joining", { open: true, newCode: true });
        await expect(join(room, "Bo")).rejects.toMatchObject({ code: "class.wrong-code" });
        const { joinCode } = (await room.snapshot()).settings;
        expect((await join({ ...room, joinCode }, "Bo")).view.name).toBe("Bo");
    });
});

describe("a roster", () => {
    const file = roster("Name;ID\nAda Byron;1001\nSam Lee;2417\nSam Lee;2517\n");

    test("shows names without ids, and tells namesakes apart", async () => {
        const entries = await choices(await openClass({ roster: file }));
        expect(entries.map(({ name, detail }) => [name, detail])).toEqual([
            ["Ada Byron", undefined],
            ["Sam Lee", "ID ends in 417"],
            ["Sam Lee", "ID ends in 517"],
        ]);
    });

    test("has each entry claimed once, until its student is deleted", async () => {
        const room = await openClass({ roster: file });
        const { entry } = (await choices(room))[0]!;
        const outcomes = await Promise.allSettled([join(room, { entry }), join(room, { entry })]);
        expect(outcomes.filter(one => one.status === "rejected")).toMatchObject([
            { reason: { code: "class.entry-taken" } },
        ]);
        expect(await choices(room)).toHaveLength(2);
        await expect(join(room, "Eve")).rejects.toMatchObject({ code: "class.bad-request" });
        await room.instructor.call("board/delete-student", { student: 1 });
        expect((await join(room, { entry })).view).toMatchObject({ student: 2, name: "Ada Byron" });
    });

    test("refuses a claimed entry without taking its name for a disk error", async () => {
        const room = await openClass({ roster: { name: "roster.csv", content: Buffer.from("Name\nAna Gradiska\n") } });
        const { entry } = (await room.snapshot()).settings.roster[0]!;
        await join(room, { entry });
        await expect(join(room, { entry })).rejects.toMatchObject({ code: "class.entry-taken" });
        expect([(await room.snapshot()).settings.problem, room.told]).toEqual([null, []]);
    });

    test("is remembered, and a new one keeps who is who", async () => {
        let room = await openClass();
        await join(room, "byron, ada");
        await join(room, "Visitor");
        room = await room.restart({ roster: file });
        expect(room.told.join()).toContain("Visitor");
        await join(room, { entry: (await choices(room)).find(one => one.detail === "ID ends in 517")!.entry });
        room = await room.restart({
            roster: roster(
                "Email,ID,Name\nx@example.edu,2517,Sam Lee\ny@example.edu,2417,Sam Lee\nz@example.edu,1001,Ada Byron\n",
            ),
        });
        room = await room.restart();
        expect(await choices(room)).toMatchObject([{ detail: "ID ends in 417" }]);
        room = await room.restart({ roster: null });
        expect((await fetchAbout(room.url)).joining).toBe("name");
    });
});
