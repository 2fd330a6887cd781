import pLimit from "p-limit";
import { describe, expect, test } from "vitest";
import { agentGone, agentSilent } from "../../../../src/machine/agent/failures";
import { solveLesson } from "../../../../src/authoring/solve/solve-lesson";
import type { OpenTarget } from "../../../../src/authoring/solve/solve-target";
import { parseCourse } from "../../../../src/course/format/parse/parse";
import { course, kinds } from "../../course/format/fixture";
import { fakeTarget } from "../solver/fake-target";

const lesson = parseCourse(course(), kinds).course.parts[0]!.lessons[0]!;
const how = { runs: 1, prose: false, native: false, reloads: false, verbose: false };

/** Solves with one machine for each entry: "good", "lost" while a command runs, or "silent" from the start. */
async function solvedIn(...machines: ("good" | "lost" | "silent" | "broken")[]) {
    let said = "";
    const progress: string[] = [];
    let closed = 0;
    const open = async (): Promise<OpenTarget> => {
        const kind = machines.shift()!;
        if (kind === "silent") throw agentSilent("it did not say hello");
        return {
            ...fakeTarget(kind === "good" ? {} : { type: () => Promise.reject(agentGone()) }),
            terminal: () => Promise.reject(new Error("not needed")),
            pause: () => Promise.reject(new Error("not needed")),
            guest: () => expect.unreachable(),
            isLost: async () => kind === "lost",
            close: async () => void closed++,
        };
    };
    const news = { say: (text: string) => void (said += text), progress: (text: string) => void progress.push(text) };
    const solved = await solveLesson(lesson, how, news, { open });
    return { solved, said, progress, closed, left: machines.length };
}

describe("a machine that stops answering", () => {
    test.each(["lost", "silent"] as const)("%s: the lesson is tried once more, and the report says so", async kind => {
        const { solved, said, closed } = await solvedIn(kind, "good");
        expect(solved).toMatchObject({ passed: true, lostMachines: 1, results: { status: "pass" } });
        expect(said).toContain("The lesson is tried once more in a fresh one.");
        expect(said).toMatch(/images\/small: passed, \d+ s, at the second try/);
        expect(closed).toBe(kind === "lost" ? 2 : 1);
    });

    test("a second time, the lesson counts as broken", async () => {
        const { solved, left } = await solvedIn("lost", "lost", "good");
        expect(solved).toMatchObject({ passed: false, lostMachines: 2 });
        expect(left).toBe(1);
        await expect(solvedIn("silent", "silent", "good")).rejects.toMatchObject({ code: "agent.silent" });
    });

    test("a shell that has ended in a machine that answers is the lesson's own fault", async () => {
        const { solved, left, said } = await solvedIn("broken", "good");
        expect(solved).toMatchObject({ passed: false, lostMachines: 0 });
        expect(left).toBe(1);
        expect(said).not.toContain("tried once more");
    });
});

test("it tells at any time which step it is at and what it does there", async () => {
    const { progress } = await solvedIn("good");
    expect(progress).toEqual([
        "run 1 of 1, starting the machine",
        "run 1 of 1, step 1 of 2 (write): its checks",
        "run 1 of 1, step 1 of 2 (write): its checks",
        "run 1 of 1, step 2 of 2 (build): its checks",
        "run 1 of 1, step 2 of 2 (build): docker build -t small .",
        "run 1 of 1, step 2 of 2 (build): its checks",
    ]);
});

test.each([1, 2])("with room for %d machines it uses as many, and tells of one run after the other", async room => {
    let said = "";
    let open = 0;
    let most = 0;
    const machine = async (): Promise<OpenTarget> => {
        most = Math.max(most, ++open);
        return {
            ...fakeTarget(),
            terminal: () => Promise.reject(new Error("not needed")),
            pause: () => Promise.reject(new Error("not needed")),
            guest: () => expect.unreachable(),
            isLost: async () => false,
            close: async () => void open--,
        };
    };
    const news = { say: (text: string) => void (said += text), progress: () => undefined };
    const options = { open: machine, inRoom: pLimit(room) };
    const solved = await solveLesson(lesson, { ...how, runs: 2 }, news, options);
    expect(solved.steps.map(({ run, step }) => `${run} ${step}`)).toEqual(["1 write", "1 build", "2 write", "2 build"]);
    expect(most).toBe(room);
    expect(said.match(/run \d|write:|build:/g)).toEqual(["run 1", "write:", "build:", "run 2", "write:", "build:"]);
});
