/** The expected figures are worked out from the scripts by hand, and never by the server's code. */
import { parse } from "csv-parse/sync";
import { expect, test } from "vitest";
import { checkKinds } from "../../../../../src/course/checks/registry";
import type { TranscriptEntry } from "../../../../../src/course/runner/transcript";
import { chanceOfSoFew } from "../../../../../src/classroom/server/statistics/fisher";
import { FIRST, midterm, scheduleExam } from "../../../../class/exam-course";
import { PORTS } from "../../../../class/small-site";
import { clientOf, failedCheck, join, resume } from "../../../../class/students";
import { pass } from "../exams/exam-class";
import { openClass, START, type TestClass } from "../test-class";
import { emptyClass, FAULTS, LESSON as lesson, play, report, type Script } from "./simulated-class";

const statisticsOf = (room: TestClass) => room.instructor.call("board/statistics", { lesson });

async function csvOf(room: TestClass): Promise<string> {
    return (await room.instructor.download("board/statistics-csv", { lesson })).content.text();
}

/**
 * Student `index` of 20 with this fault. Two give up in the first step. Of the other 18, all repair a port or a volume,
 * and 4 a network. Those with the index 2 then stop, and the rest finish.
 */
function scriptOf(fault: string, index: number): Script {
    const isStuck = fault === "network" && index >= 6;
    const wrong = index < 5 ? ["running"] : index === 5 ? ["running", "paused"] : [];
    const missing = isStuck ? [1, 2, 3].map(at => failedCheck("repair", at)) : [];
    return {
        fault,
        passes: index < 2 ? 0 : isStuck ? 1 : index === 2 ? 2 : 3,
        seconds: [20, { port: 20, volume: 60, network: 100 }[fault]!, 40],
        help: {
            look: { wrong: { state: wrong } },
            ...(isStuck && { repair: { hints: 2, ...(index >= 17 && { solution: "shown" }) } }),
        },
        transcript: [...missing, ...(index === 3 ? [failedCheck("repair", 4, "container.exited")] : [])],
    };
}

test("the figures of a simulated class are its true ones, also after a restart and as CSV", async () => {
    const first = await emptyClass();
    for (const fault of FAULTS) for (let index = 0; index < 20; index++) await play(first, scriptOf(fault, index));
    await join(first, "Never began");
    const room = await first.restart();

    const same = (students: number, seconds: number) => ({
        students,
        lowerQuartile: seconds,
        median: seconds,
        upperQuartile: seconds,
    });
    const none = { usedHints: 0, hints: 0, sawSolution: 0, failures: [], wrongAnswers: [] };
    const [question, describes] = ["What is its state?", "the container runs"];
    const reasons = checkKinds.get("container")!.failures;
    const easy = {
        variable: "fault",
        began: 20,
        finished: 17,
        passed: [18, 18, 17],
        comparison: { kind: "not-harder" },
    };
    expect(await statisticsOf(room)).toEqual({
        students: 61,
        began: 60,
        finished: 37,
        estimate: 12,
        // 17 took 80 s, 17 took 120 s, and 3 took 160 s
        time: { students: 37, lowerQuartile: 80, median: 120, upperQuartile: 120 },
        steps: [
            {
                ...{ id: "look", title: "Look", reached: 60, passed: 54, time: same(54, 20), ...none },
                wrongAnswers: [
                    { question, answer: "Running", students: 18 },
                    { question, answer: "Paused", students: 3 },
                ],
            },
            {
                ...{
                    id: "repair",
                    title: "Repair",
                    reached: 54,
                    passed: 40,
                    ...none,
                    usedHints: 14,
                    hints: 28,
                    sawSolution: 3,
                },
                // 18 took 20 s, 18 took 60 s, and 4 took 100 s
                time: { students: 40, lowerQuartile: 20, median: 60, upperQuartile: 60 },
                failures: [
                    {
                        describes,
                        code: "container.missing",
                        reason: reasons["container.missing"],
                        students: 14,
                        presses: 42,
                    },
                    {
                        describes,
                        code: "container.exited",
                        reason: reasons["container.exited"],
                        students: 3,
                        presses: 3,
                    },
                ],
            },
            { id: "explain", title: "Explain", reached: 40, passed: 37, time: same(37, 40), ...none },
        ],
        variants: [
            { ...easy, number: 1 },
            { ...easy, number: 2 },
            {
                ...{ variable: "fault", number: 3, began: 20, finished: 3, passed: [18, 4, 3] },
                comparison: { kind: "harder", step: "Repair", rate: 0.2, othersRate: 0.9 },
            },
        ],
    });

    const rows = (parse(await csvOf(room), { bom: true }) as string[][]).map(row => row.slice(1).join("|"));
    expect(rows).toEqual(
        expect.arrayContaining([
            "||author's estimate, seconds||720",
            "Repair||reached||54",
            "Repair||active seconds, median||60",
            "Repair||students who failed a check|the container runs (container.missing)|14",
            "Look||students who gave a wrong answer|What is its state? → Running|18",
            "|fault 3|comparison|Repair|clearly harder",
            "Repair|fault 3|passed||4",
        ]),
    );
}, 120_000);

test("no variant is called harder with too few students, or by a difference that chance explains", async () => {
    const room = await emptyClass();
    const add = async (fault: string, count: number, passes: number) => {
        for (let index = 0; index < count; index++) await play(room, { fault, passes });
    };
    const comparisons = async () => (await statisticsOf(room)).variants.map(({ comparison }) => comparison.kind);
    await add("port", 9, 3);
    await add("volume", 9, 0);
    expect(await comparisons()).toEqual(["too-few", "too-few", "too-few"]);
    // 9 of 12 against 6 of 15
    await add("port", 3, 0);
    await add("volume", 6, 3);
    expect(await comparisons()).toEqual(["not-harder", "not-harder", "too-few"]);
}, 60_000);

test("Fisher's test gives the chances of the tea-tasting experiment", () => {
    const chances = [0, 1, 4].map(passed => chanceOfSoFew({ passed, total: 4 }, { passed: 4 - passed, total: 4 }));
    expect(chances).toEqual([1 / 70, 17 / 70, 1].map(chance => expect.closeTo(chance, 10) as number));
});

test("time counts only while a page is in use, once for each student, and not across a silence", async () => {
    const room = await emptyClass();
    const ada = await play(room, { fault: "port", passes: 1 });
    const after = (seconds: number, active: boolean) => {
        room.clock.now += seconds * 1_000;
        return report(ada, "look", active);
    };
    await after(0, true);
    await ada.client.call("presence", { place: { lesson: PORTS, step: "port", seconds: 0 }, visible: false });
    await after(10, true); // counts
    await after(0, true); // a second computer
    await after(7, false); // counts
    await after(10, true); // idle
    await after(600, true); // asleep
    await after(3, false); // counts
    expect((await statisticsOf(room)).steps[0]!.time).toMatchObject({ students: 1, median: 20 });
});

test.each([
    ["the start page", null],
    ["another lesson", { lesson: PORTS, step: "port", seconds: 0 }],
])("an idle window that shows %s takes no time from the one in use", async (_, place) => {
    const room = await emptyClass();
    const ada = await play(room, { fault: "port", passes: 1 });
    for (let round = 0; round < 3; round++) {
        await report(ada, "look", true);
        room.clock.now += 2_000;
        await ada.client.call("presence", { place, visible: true, active: false });
        room.clock.now += 8_000;
    }
    await report(ada, "look", false);
    expect((await statisticsOf(room)).steps[0]!.time).toMatchObject({ students: 1, median: 30 });
});

test("a second computer that is idle in the same lesson takes no time from the one in use", async () => {
    const room = await emptyClass();
    const ada = await play(room, { fault: "port", passes: 1 });
    const idle = await resume(room, ada.personalCode);
    await report(ada, "look", true);
    room.clock.now += 2_000;
    await report(idle, "look", false);
    room.clock.now += 8_000;
    await report(ada, "look", false);
    expect((await statisticsOf(room)).steps[0]!.time).toMatchObject({ median: 10 });
});

const failing = (step: string, code: string, describes: string): TranscriptEntry => ({
    kind: "check",
    at: 1,
    step,
    passed: false,
    results: [
        {
            kind: code.split(".")[0]!,
            describes,
            result: { status: "fail", code, message: "No.", expected: "", found: "" },
        },
    ],
});

test("a name does not erase the words of checks, of the lesson or of everyday English", async () => {
    const room = await emptyClass();
    const describes = "the file `/tmp/here` in the container shop";
    for (const name of ["Pham The Anh", "Kim In-su", "Jo Shop"])
        await play(room, {
            name,
            fault: "port",
            passes: 2,
            transcript: [failing("explain", "file.missing", describes)],
            help: { explain: { wrong: { why: ["a port in the shop, says kim or pham the anh"] } } },
        });
    expect((await statisticsOf(room)).steps[2]).toMatchObject({
        failures: [{ describes }],
        wrongAnswers: [{ answer: "a port in the shop, says … or …" }],
    });
});

test("instructors get a question's wording in place of its id, but only once it was answered", async () => {
    const room = await emptyClass();
    const transcript: TranscriptEntry[] = [
        { kind: "answer", at: 0, question: "state", text: "Running" },
        failing("look", "answer.wrong", "the question state"),
    ];
    const { student } = (await play(room, { fault: "port", passes: 0, transcript })).view;
    expect((await statisticsOf(room)).steps[0]!.failures).toMatchObject([
        { describes: "the answer to “What is its state?”", reason: "The answer is wrong." },
    ]);
    expect((await room.instructor.call("board/load", { student, lesson })).questions).toEqual([
        { step: "look", id: "state", ask: "What is its state?", choices: expect.arrayContaining(["Running"]) },
    ]);
});

test("neither a name nor a rare typed answer is shown or exported", async () => {
    const room = await emptyClass();
    for (const [name, own] of [
        ["Grace Hopper", "my phone is 555"],
        ["Alan Turing", "no idea"],
    ])
        await play(room, {
            name,
            fault: "port",
            passes: 2,
            help: { explain: { wrong: { why: [own!, "ask grace"] } } },
        });
    expect((await statisticsOf(room)).steps[2]!.wrongAnswers).toEqual([
        { question: "What was missing?", answer: "ask …", students: 2 },
    ]);
    expect(await csvOf(room)).not.toMatch(/grace|hopper|alan|turing|555/i);
});

test("an override counts, and an assistant's figures cover only their sections", async () => {
    const room = await emptyClass();
    const [ada] = [await play(room, { fault: "port", passes: 3 }), await play(room, { fault: "port", passes: 3 })];
    const { student } = ada.view;
    await room.instructor.call("board/section", { students: [student], section: "Monday" });
    await room.instructor.call("board/override", {
        student,
        lesson,
        step: "repair",
        override: { passed: false, note: "No" },
    });
    const { secret } = await room.instructor.call("board/add-staff", {
        name: "Sam",
        role: "assistant",
        sections: ["Monday"],
    });
    expect(await statisticsOf(room)).toMatchObject({ students: 2, finished: 1 });
    for (const figures of [
        clientOf(room, secret).call("board/statistics", { lesson }),
        room.instructor.call("board/statistics", { lesson, section: "Monday" }),
    ])
        expect(await figures).toMatchObject({ students: 1, began: 1, finished: 0 });
});

test("an exam's challenge has statistics too", async () => {
    const room = await openClass({ exams: [midterm] });
    const ada = await join(room, "Ada");
    await ada.client.call("exam/start", { exam: await scheduleExam(room.instructor, START) });
    await pass(ada, "write");
    expect(await room.instructor.call("board/statistics", { lesson: FIRST })).toMatchObject({
        estimate: 5,
        steps: [{ passed: 1 }, { reached: 1, passed: 0 }],
    });
});
