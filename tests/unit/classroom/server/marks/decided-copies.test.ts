/** Decisions on copies meet an accepted course change. */
import { expect, test } from "vitest";
import { edited, stepsOf, writeCourse } from "../../../../class/edited-course";
import { PORTS as lesson } from "../../../../class/small-site";
import { join, progressIn, type Joined } from "../../../../class/students";
import { openClass, START, type TestClass } from "../test-class";
import { resultIn } from "./marked-class";

async function revise(room: TestClass, version: number, points: Record<string, number>): Promise<void> {
    const { currentLessons } = room.classes.main.catalog;
    writeCourse(room.site, edited(currentLessons, { [lesson]: { version, steps: stepsOf(points) } }));
    await room.snapshot();
}

/** Resolves to what the instructor was told. */
async function accept({ instructor }: TestClass): Promise<string[]> {
    const [change] = (await instructor.call("board/course-changes", {})).changes;
    await instructor.call("board/accept-course-change", change!);
    return change!.effects;
}

function passWith({ client }: Joined, { view }: Joined, version: number, steps: string[]): Promise<unknown> {
    const passed = Object.fromEntries(steps.map(step => [step, { at: START, attempts: 1, origin: view.seed }]));
    return client.call("save", {
        lesson,
        progress: { progress: progressIn(lesson, {}, { version, passed }), base: null },
    });
}

async function twoStudents(): Promise<[TestClass, Joined, Joined]> {
    const room = await openClass();
    await room.instructor.call("board/assign", { lesson, due: null });
    return [room, await join(room, "Ada"), await join(room, "Ben")];
}

test.each([
    { what: "a new version", version: 2, last: "stop", decision: "refused", earned: 0 },
    { what: "a new version", version: 2, last: "stop", decision: "accepted", earned: 3 },
    { what: "a replaced step", version: 2, last: "start", decision: "refused", earned: 0 },
    { what: "a replaced step in the same version", version: 1, last: "start", decision: "refused", earned: 0 },
] as const)("work stays $decision when $what is accepted", async ({ version, last, decision, earned }) => {
    const [room, ada, ben] = await twoStudents();
    await revise(room, version, { port: 2, [last]: 1 });
    await passWith(ben, ada, version, ["port", last]);
    await room.instructor.call("board/decide-copy", { student: 2, lesson, decision });
    expect(await accept(room)).toContain("No student's points change.");
    const result = await resultIn(await room.restart(), 2, lesson);
    expect(result).toMatchObject({ earned, steps: { port: { copy: decision }, [last]: { copy: decision } } });
    expect(result.held).toBeUndefined();
});

test("a refusal does not reach work that is done in the new version after it was accepted", async () => {
    const [room, ada, ben] = await twoStudents();
    await passWith(ben, ada, 1, ["port"]);
    await room.instructor.call("board/decide-copy", { student: 2, lesson, decision: "refused" });
    await room.instructor.call("board/override", {
        student: 2,
        lesson,
        step: "stop",
        override: { passed: false, note: "No" },
    });
    await revise(room, 2, { port: 2, start: 1 });
    expect(await accept(room)).toContain("1 override of removed steps will no longer apply.");
    await passWith(ben, ben, 2, ["port"]);
    expect((await resultIn(room, 2, lesson)).earned).toBe(2);
});
