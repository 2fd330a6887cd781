import { expect, test } from "vitest";
import { CLAIM } from "../../../../../src/classroom/lti/names";
import { join, progressIn } from "../../../../class/students";
import { LESSON as lesson, seedOf } from "../../grades/tiny-course";
import { FakeLms, listed } from "../../lti/fake-lms";
import { openClass, START } from "../test-class";
import { send, server, solved } from "./marked-class";

const link = { [CLAIM.custom]: { drydock: `lesson:${lesson}` } };

test("a mark's history has every override, the cost of help, the due date and what the LMS got", async () => {
    const lms = await FakeLms.open({ server });
    const [teacher, ada] = [await lms.enter("Teacher", link), await lms.enter("Ada", link)];
    const work = { student: ada.student!, lesson };
    await teacher.client.call("board/assign", { lesson, due: START + 5 });
    const progress = progressIn(lesson, { tidy: START }, { hintsShown: { tidy: 1 } });
    await ada.client.call("save", { lesson, progress: { progress, base: null } });
    await listed(teacher, { state: "sent", earned: 1.8 });
    for (const [override, earned] of [
        [{ passed: true, note: "Seen" }, 4.8],
        [null, 1.8],
    ] as const) {
        lms.server.clock.now += 60_000;
        await teacher.client.call("board/override", { ...work, step: "greet", override });
        await listed(teacher, { state: "sent", earned });
    }
    expect(await teacher.client.call("board/mark-history", work)).toMatchObject({
        due: START + 5,
        reported: { tidy: 1.8, greet: 0 },
        events: [
            { at: START + 60_000, by: "Teacher", change: { step: "greet", override: { passed: true, note: "Seen" } } },
            { at: START + 120_000, by: "Teacher", change: { step: "greet", override: null } },
        ],
        sent: [1.8, 4.8, 1.8].map(earned => ({ earned, possible: 5, state: "sent" })),
    });
});

test("a mark's history has each extension that was given or removed, and none that was refused", async () => {
    const room = await openClass({ server });
    const work = { student: (await join(room, "Ada")).view.student, lesson };
    const extend = (due: number | null): Promise<unknown> => room.instructor.call("board/extension", { ...work, due });
    await room.instructor.call("board/assign", { lesson, due: START + 5 });
    await expect(extend(START)).rejects.toMatchObject({ code: "class.bad-request" });
    for (const due of [null, START + 9, START + 9, null]) await extend(due);
    expect((await room.instructor.call("board/mark-history", work)).events).toEqual(
        [START + 9, null].map(due => ({ at: START, by: "Instructor", change: { kind: "extension", due } })),
    );
});

test("the LMS gets a copy's mark only after the decision", async () => {
    const lms = await FakeLms.open({ server });
    const [teacher, ada, ben] = [
        await lms.enter("Teacher", link),
        await lms.enter("Ada", link),
        await lms.enter("Ben", link),
    ];
    const { seed } = (await ada.client.call("presence", { place: null, visible: true })).view;
    await send(ben, solved(seed, "tidy", START), solved(seedOf(9), "greet", START + 50));
    await listed(teacher, { state: "held" });
    expect(lms.scores()).toEqual([]);
    await teacher.client.call("board/decide-copy", { student: ben.student!, lesson, decision: "refused" });
    await expect.poll(() => lms.scores()).toMatchObject([{ userId: "id-of-Ben", scoreGiven: 3 }]);
});
