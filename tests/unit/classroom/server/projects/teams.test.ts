import { expect, test } from "vitest";
import { readRoster } from "../../../../../src/classroom/grades/roster/roster";
import { groupKey, isPlaceholder } from "../../../../../src/classroom/grades/roster/groups";
import { encodeText } from "../../../../../src/shared/bytes/bytes";
import { PROJECT as lesson, rightFiles } from "../../../../class/project-course";
import { clientOf, join, type Joined } from "../../../../class/students";
import { openClass, START, type TestClass } from "../test-class";
import { cloneFor, confirmAll, DAY, mark, options, ownWork, push, resultOf, runTests } from "./project-class";

/** Each row is "name,section,group". */
const rosterOf = (...rows: string[]) => ({
    name: "roster.csv",
    content: encodeText(["ID,Name,Section,Group", ...rows.map(row => `id-${row.split(",")[0]},${row}`)].join("\n")),
});

/** A class whose students keep their sign-ins through a new roster. */
async function classOf(rows: string[], joining = rows.map(row => row.split(",")[0]!)) {
    let room: TestClass = await openClass({ ...options, roster: rosterOf(...rows) });
    await room.instructor.call("board/assign", { lesson, due: START + DAY });
    const joined = new Map<string, Joined>();
    const scene = {
        get room() {
            return room;
        },
        async join(name: string) {
            const { entry } = (await room.snapshot()).settings.roster.find(one => one.name === name)!;
            joined.set(name, await join(room, { entry }));
        },
        as: (name: string): Joined => ({ ...joined.get(name)!, client: clientOf(room, joined.get(name)!.token) }),
        id: (name: string) => joined.get(name)!.view.student,
        work: async (name: string) => (await ownWork(scene.as(name))).repository!,
        push: async (name: string, files = rightFiles) => push(await cloneFor(room, scene.as(name)), files),
        restart: async (roster: ReturnType<typeof rosterOf>) =>
            void (room = await room.restart({ ...options, roster })),
        proposal: (choices = {}) => room.instructor.call("board/roster-teams", { choices }),
    };
    for (const name of joining) await scene.join(name);
    return scene;
}

test("a roster makes no team until staff confirm it, and nobody begins work that it would replace", async () => {
    const scene = await classOf(["Ada,A,1", "Ben,A,1", "Cem,A,"]);
    const { room } = scene;
    expect(room.told.join()).toContain("Confirm them on the board");
    expect((await room.snapshot()).settings.undecidedTeams).toBe(2);
    expect(await scene.work("Ada")).toMatchObject({ team: null, waitsFor: "teams" });
    await expect(scene.push("Ada")).rejects.toThrow("has not confirmed the teams");
    await scene.push("Cem");

    const { revision } = await scene.proposal();
    const other = { [(await scene.proposal()).groups[0]!.key]: "none" as const };
    await expect(room.instructor.call("board/confirm-teams", { revision, choices: other })).rejects.toThrow(
        "have changed",
    );
    // they were not free to work, so the due date does not keep them apart
    room.clock.now = START + 2 * DAY;
    await confirmAll(room);
    expect(await scene.work("Ada")).toMatchObject({ team: "1", members: ["Ada", "Ben"], waitsFor: null });
    expect((await room.snapshot()).settings.undecidedTeams).toBeUndefined();
});

test("two sections each have their own group 1, also when a later roster has no sections", async () => {
    const scene = await classOf(["Ada,A,1", "Ben,B,1", "Cem,B,1"], ["Ada", "Ben"]);
    expect((await scene.proposal()).groups).toMatchObject([
        { section: "A", choice: "team", similar: [{ name: "1", section: "B" }] },
        { section: "B", choice: "team" },
    ]);
    await confirmAll(scene.room);
    const id = await scene.push("Ada");
    expect((await scene.work("Ben")).submission).toBeNull();

    await scene.restart(rosterOf("Ada,,Team 1", "Ben,,Team 1", "Cem,,Team 1"));
    await scene.join("Cem");
    await confirmAll(scene.room);
    expect(await scene.work("Ada")).toMatchObject({ members: ["Ada"], submission: { commit: id } });
    expect(await scene.work("Ben")).toMatchObject({ members: ["Ben", "Cem"], submission: null });
});

test("a team keeps its submission when a roster renames it, swaps its name or has no groups", async () => {
    const scene = await classOf(["Ada,A,5", "Ben,A,5", "Cem,A,6"]);
    await confirmAll(scene.room);
    const submission = { commit: await scene.push("Ada") };
    for (const [one, other, before] of [
        ["Team 5", "Team 6", "5"],
        ["Team 6", "Team 5", "Team 5"],
    ]) {
        await scene.restart(rosterOf(`Ada,A,${one}`, `Ben,A,${one}`, `Cem,A,${other}`));
        expect(await scene.work("Ben")).toMatchObject({ team: before, submission });
        expect((await scene.proposal()).groups[0]).toMatchObject({
            name: one,
            team: { name: before },
            isRenamed: true,
        });
        await confirmAll(scene.room);
        expect(await scene.work("Ben")).toMatchObject({ team: one, submission });
    }
    await scene.restart(rosterOf("Ada,A,", "Ben,A,", "Cem,A,"));
    await scene.restart(rosterOf("Cem,A,Team 5", "Ada,A,Team 6", "Ben,A,Team 6"));
    expect((await scene.proposal()).groups).toEqual([]);
    await scene.room.instructor.call("board/team", { students: [scene.id("Ada"), scene.id("Ben")], team: "Whales" });
    expect(await scene.work("Ben")).toMatchObject({ team: "Whales", submission });
});

test("placeholders make no team, and near-duplicates are pointed out", async () => {
    const groups = ["TBD", "TBD", "none", "Unassigned", "0", "Red", "Red", "red", "Dockers", "Dokers"];
    const scene = await classOf(groups.map((group, at) => `Student ${"ABCDEFGHIJ"[at]},A,${group}`));
    const proposed = (await scene.proposal()).groups;
    const keyOf = (name: string) => proposed.find(one => one.name === name)!.key;
    expect(proposed.map(one => [one.name, one.choice, one.isPlaceholder, one.similar.map(({ name }) => name)])).toEqual(
        [
            ...["TBD", "none", "Unassigned", "0"].map(name => [name, "none", true, []]),
            ["Red", "team", false, ["red"]],
            ["red", { mergeInto: keyOf("Red") }, false, ["Red"]],
            ["Dockers", "team", false, ["Dokers"]],
            ["Dokers", "team", false, ["Dockers"]],
        ],
    );
    await expect(scene.proposal({ [keyOf("Red")]: { mergeInto: keyOf("red") } })).rejects.toThrow(
        "merged into no team",
    );

    const choices = { [keyOf("0")]: "team" as const, [keyOf("Dokers")]: { mergeInto: keyOf("Dockers") } };
    const { revision } = await scene.proposal(choices);
    await scene.room.instructor.call("board/confirm-teams", { revision, choices });
    expect((await scene.room.snapshot()).students.map(({ team }) => team)).toEqual([
        ...Array<undefined>(4),
        ...["0", "Red", "Red", "Red", "Dockers", "Dockers"],
    ]);
    expect((await scene.work("Student A")).waitsFor).toBeNull();
});

test("a move on the board stands until the roster moves that student, and the proposal says what they leave", async () => {
    const scene = await classOf(["Ada,A,Red", "Ben,A,Red", "Cem,A,Red", "Dee,A,Blue"]);
    await confirmAll(scene.room);
    await scene.push("Ada");
    await scene.room.instructor.call("board/team", { students: [scene.id("Cem")], team: "Blue" });
    await scene.restart(rosterOf("Ada,A,Reds", "Ben,A,Blue", "Cem,A,Reds", "Dee,A,Blue"));
    expect((await scene.proposal()).groups.flatMap(({ members }) => members.filter(one => one.isMoved))).toEqual([
        { name: "Ben", from: "Red", isMoved: true, leaves: ["A web site"] },
    ]);
    await confirmAll(scene.room);
    expect((await scene.work("Dee")).members).toEqual(["Ben", "Cem", "Dee"]);
});

test("a name that was claimed with the join code reaches no team's work until it is confirmed", async () => {
    const scene = await classOf(["Ada,A,Red", "Ben,A,Red", "Cem,A,Red", "Dee,A,Blue"], ["Ada", "Dee"]);
    const { room } = scene;
    await confirmAll(room);
    const commit = await scene.push("Ada");
    for (const name of ["Ben", "Cem"]) await scene.join(name);
    expect(await scene.work("Ben")).toMatchObject({ team: null, members: ["Ben"], submission: null, unconfirmed: [] });
    await expect(scene.push("Ben")).rejects.toThrow("Nobody has confirmed yet");
    expect(await resultOf(room, scene.as("Ben"))).toBeUndefined();

    const confirm = (by: string, name: string) =>
        scene.as(by).client.call("confirm-teammate", { lesson, teammate: scene.id(name) });
    for (const stranger of ["Cem", "Dee"]) await expect(confirm(stranger, "Ben")).rejects.toThrow("not in your team");
    await confirm("Ben", "Ben");
    expect((await scene.work("Ben")).waitsFor).toBe("confirmation");
    expect((await scene.work("Ada")).unconfirmed.map(({ name }) => name)).toEqual(["Ben", "Cem"]);
    await confirm("Ada", "Ben");
    expect(await scene.work("Ben")).toMatchObject({ members: ["Ada", "Ben"], submission: { commit } });
});

test("a teammate who joins after the release gets the mark and the feedback", async () => {
    const scene = await classOf(["Ada,A,Red", "Ben,A,Red"], ["Ada"]);
    const { room } = scene;
    await confirmAll(room);
    await scene.push("Ada");
    await runTests(room.instructor);
    await mark(room.instructor, { points: 10 });
    room.clock.now = START + 2 * DAY;
    await room.instructor.call("board/release", { lesson, released: true });
    await scene.join("Ben");
    await confirmAll(room);
    expect([
        (await resultOf(room, scene.as("Ben")))!.earned,
        (await ownWork(scene.as("Ben"))).feedback!.points,
    ]).toEqual([90, 90]);
});

test("the gradebook has the roster's ID, not its email address", async () => {
    const content = encodeText("Name,Email,Student ID\nAda,a@example.org,4711\nBen,b@example.org,4712\n");
    const room = await openClass({ roster: { name: "roster.csv", content } });
    await join(room, (await room.snapshot()).settings.roster[0]!);
    expect(await (await room.instructor.download("board/gradebook", {})).content.text()).toMatch(
        /Ada,4711,.*Ben,4712,/s,
    );
});

test.each([
    ["Project group", "Red"],
    ["Team ID", "Red"],
    ["Team #", "Red"],
    ["group_name", "Red"],
    ["Group ID,Group name", "7,Red"],
    ["Group,Project team", "Lab 2,Red"],
])("the team is read from the columns %s", (headings, cells) => {
    expect(readRoster(encodeText(`Name,${headings}\nAda Byron,${cells}\n`)).students[0]!.groups[0]).toBe("Red");
});

test("names of groups are compared as people mean them", () => {
    expect(new Set(["5", "Team 5", "team-05", "Group 5", "G5", "Team5"].map(groupKey))).toEqual(new Set(["5"]));
    expect(new Set(["1-1", "11", "Team", "Teal", "Tigers"].map(groupKey)).size).toBe(5);
    expect(["T.B.D.", "Team TBD", "No group", "Not in a group", "00"].filter(name => !isPlaceholder(name))).toEqual([]);
    expect(["10", "Team 0", "Nonesuch", "X", "Solo Artists"].filter(isPlaceholder)).toEqual([]);
});
