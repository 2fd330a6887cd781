/** Which verdict follows from what a replay finds. tests/machine/grades.test.ts replays in the real VM. */
import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { abortable } from "../../../../src/shared/async/abort";
import { DrydockError } from "../../../../src/shared/errors";
import { acceptUnverified, gradeClass, totalOf, type GradedStudent } from "../../../../src/classroom/grades/grades";
import { pointsOf } from "../../../../src/classroom/grades/marks";
import { readSubmissions } from "../../../../src/classroom/grades/submissions/submissions";
import type { StoredProgress } from "../../../../src/shared/storage/stores";
import { readCatalog } from "../../../../src/classroom/verify/catalog";
import type { ReplayVm } from "../../../../src/classroom/verify/replay-vm";
import { VerdictFile } from "../../../../src/classroom/verify/verdict-file";
import { verify } from "../../../../src/classroom/verify/verify";
import { verifyClass, type ClassOptions } from "../../../../src/classroom/verify/verify-class";
import {
    checked,
    fileOf,
    FOLDER,
    folderWith,
    handInOf,
    LESSON,
    ran,
    tinyCourse,
    type Work,
} from "../grades/tiny-course";
import { fakeVm } from "./fake-vm";
import { reuseOwnCourse } from "../../authoring/cached-course";

reuseOwnCourse();

const folders = [
    folderWith(tinyCourse),
    folderWith({ ...tinyCourse, [`${FOLDER}/hidden.yaml`]: "greet: { expect: [scrip: {}] }" }),
];
const catalog = await readCatalog([folders[0]!]);
afterAll(() => folders.forEach(folder => rmSync(folder, { recursive: true })));

async function verdict(work: Partial<Work>, open = fakeVm, { milliseconds = 60_000, from = catalog } = {}) {
    const { lessons, seed } = handInOf({ name: "A", seed: 1, passed: ["greet"], ...work });
    const handed = lessons[0]!;
    const { greet } = await verify(
        { handed, seed, progress: handed.progress as StoredProgress, withSeed: from.find(LESSON)!.withSeed },
        { openVm: async (_, signal) => open(signal), milliseconds },
    );
    return greet!.status === "verified" ? "verified" : `${greet!.status}: ${greet!.why}`;
}

const lost = () => Promise.reject(new DrydockError("agent.gone", "The VM is gone.", "Try again."));
const honest = [...ran("solve"), ...ran("properly"), ...checked("greet")];
const command = (text: string) => ({ kind: "command", at: 1, terminal: 1, command: text, code: 0 }) as const;

describe("a step", () => {
    test.each<[string, Partial<Work>, RegExp]>([
        ["that is solved", { events: honest }, /^verified/],
        [
            "solved while its check ran",
            { events: [{ kind: "check", step: "greet" }, ...honest.slice(0, 4), { kind: "passed", step: "greet" }] },
            /^verified/,
        ],
        [
            "solved better before Check again",
            { events: [...ran("solve"), ...checked("greet"), ...honest] },
            /^verified/,
        ],
        ["with only a transcript", { transcript: [command("solve"), command("properly")] }, /^verified/],
        ["added to the results", {}, /^failed: Neither a recording nor/],
        ["added to the recording too", { events: checked("greet") }, /^failed: The replayed work does not pass/],
        ["passed by a shortcut", { events: [...ran("solve"), ...checked("greet")] }, /^failed: A hidden check/],
        [
            "whose replay diverges",
            { events: [...ran("false"), ...checked("greet")] },
            /^not-verified: `false` exited with 1/,
        ],
        [
            "that needs a push from another VM",
            { events: checked("greet"), transcript: [command("docker push a")] },
            /^not-verified: .*pushed/,
        ],
        [
            "whose recording is lost",
            { transcript: [{ kind: "check", at: 1, step: "greet", passed: true, results: [] }] },
            /^not-verified: .*no recording/,
        ],
    ])("%s", async (_, work, expected) => expect(await verdict(work)).toMatch(expected));
});

test("a cluster is started before the first command, which goes to its own terminal", async () => {
    const lesson = `${FOLDER}/lesson.md`;
    const header = tinyCourse[lesson]!.replace("minutes: 5", "minutes: 5\ncluster: { hosts: 3 }");
    folders.push(folderWith({ ...tinyCourse, [lesson]: header }));
    const happened: unknown[] = [];
    const open = (signal: AbortSignal): ReplayVm => {
        const vm = fakeVm(signal);
        return {
            ...vm,
            setUp: async ({ run }) => void happened.push(run.at(-1)),
            openShell: (size, terminal) => (happened.push(terminal), vm.openShell(size, terminal)),
        };
    };
    const events = [...ran("solve", 0, 2), ...ran("properly", 0, 2), ...checked("greet")];
    expect(await verdict({ events }, open, { from: await readCatalog(folders.slice(-1)) })).toBe("verified");
    expect(happened.slice(0, 2)).toEqual([expect.stringContaining("hosts/start 3 0"), 2]);
});

describe("a fault of ours is never a zero", () => {
    test.each<[string, Partial<ReplayVm>, string]>([
        ["a lost VM", { openShell: lost }, "The VM is gone."],
        [
            "a failed setup",
            { setUp: async () => ({ act: { kind: "run", command: "" }, message: "Exit 1.", output: "" }) },
            "setup failed",
        ],
        [
            "a check that cannot run",
            {
                check: async () => [
                    { kind: "x", describes: "it", result: { status: "error", code: "", message: "Timeout." } },
                ],
            },
            "Timeout.",
        ],
    ])("%s", async (_, more, reason) => {
        expect(await verdict({ events: honest }, signal => fakeVm(signal, more))).toMatch(
            new RegExp(`^not-verified: .*${reason}`),
        );
    });

    test("the time limit, which also stops the VM", async () => {
        let closed = 0;
        const open = (signal: AbortSignal) =>
            fakeVm(signal, {
                setUp: () => abortable(new Promise(() => undefined), signal),
                close: async () => void closed++,
            });
        expect(await verdict({ events: honest }, open, { milliseconds: 1 })).toMatch(/^not-verified: .*--time-limit/);
        expect(closed).toBe(1);
    });

    test("a mistake in hidden.yaml", async () => {
        const from = await readCatalog([folders[1]!]);
        expect(await verdict({ events: honest }, fakeVm, { from })).toMatch(/^not-verified: .*hidden\.yaml:1/);
    });

    test("a failure in one VM is tried again in another", async () => {
        let opened = 0;
        const open = (signal: AbortSignal) => fakeVm(signal, opened++ === 0 ? { openShell: lost } : {});
        expect(await verdict({ events: honest }, open)).toBe("verified");
    });
});

test("a second run reuses verdicts, and one student is regraded alone", async () => {
    const work = { passed: ["greet"], events: honest };
    const folder = folderWith({
        a: await fileOf({ ...work, name: "A", seed: 1 }),
        b: await fileOf({ passed: ["greet"], name: "B", seed: 2 }),
    });
    folders.push(folder);
    const run = async (name?: string) => {
        const { students } = gradeClass(await readSubmissions(folder), catalog);
        let opened = 0;
        await verifyClass(students, {
            catalog,
            earlier: new VerdictFile(join(folder, "verdicts.json")),
            only: name === undefined ? undefined : students.filter(student => student.name === name),
            jobs: 2,
            milliseconds: 60_000,
            openVm: async (_, signal) => (opened++, fakeVm(signal)),
            prepare: async () => undefined,
            say: () => undefined,
        });
        return { opened, totals: students.map(totalOf) };
    };
    expect([await run(), await run(), await run("A")]).toEqual([2, 0, 1].map(opened => ({ opened, totals: [3, 0] })));
});

test("a failed verdict stands if the VM is lost in a second run, or for a second hand-in", async () => {
    const work = { name: "A", seed: 1, passed: ["greet"], events: checked("greet") };
    const folder = folderWith({ a: await fileOf(work) });
    folders.push(folder);
    const run = async (works: boolean) => {
        const { students } = gradeClass(await readSubmissions(folder), catalog);
        await verifyClass(students, {
            ...{ catalog, only: students, jobs: 1, milliseconds: 60_000, say() {}, async prepare() {} },
            earlier: new VerdictFile(join(folder, "verdicts.json")),
            openVm: async (_, signal) => (works ? fakeVm(signal) : Promise.reject(new Error("No VM."))),
        });
        return totalOf(students[0]!);
    };
    expect([await run(true), await run(false)]).toEqual([0, 0]);
    writeFileSync(join(folder, "b"), await fileOf({ ...work, at: 2, events: honest }));
    expect([await run(false), await run(true)]).toEqual([0, 3]);
});

describe("a forged pass", () => {
    async function forger(events = checked("greet")) {
        const folder = folderWith({ a: await fileOf({ name: "A", seed: 1, passed: ["greet"], events }) });
        folders.push(folder);
        const [student] = gradeClass(await readSubmissions(folder), catalog).students as [GradedStudent];
        const said: string[] = [];
        const replay = (options: Partial<ClassOptions>) =>
            verifyClass([student], {
                ...{ catalog, only: undefined, jobs: 1, milliseconds: 60_000, async prepare() {} },
                earlier: new VerdictFile(join(folder, "verdicts.json")),
                openVm: async (_, signal) => fakeVm(signal),
                say: line => said.push(line),
                ...options,
            });
        const mark = student.marks.values().next().value!;
        return { student, mark, said, replay, result: () => [totalOf(student), pointsOf(mark).label] };
    }
    const HELD = [undefined, "held: not verified"];

    test("is held before a replay, and after one that its author breaks, until staff accept it", async () => {
        const { student, replay, result } = await forger([...ran("true"), ...checked("greet")]);
        expect(result()).toEqual(HELD);
        await replay({ openVm: async (_, signal) => fakeVm(signal, { openShell: lost }) });
        expect(result()).toEqual(HELD);
        acceptUnverified(student);
        expect(result()).toEqual([3, "self-reported, could not be verified"]);
    });

    test("stays held on a computer that cannot replay, which says so", async () => {
        const { replay, result, said } = await forger();
        await replay({ prepare: () => Promise.reject(new DrydockError("image.missing", "No image.", "Build it.")) });
        expect(result()).toEqual(HELD);
        expect(said.join(" ")).toMatch(/cannot replay challenges\. No image\. Build it\. .*--no-verify/);
    });

    test("that a board has counted is replayed only on request", async () => {
        const { mark, replay, result } = await forger();
        mark.evidence.counted = [`${mark.lesson.version}/greet`];
        await replay({ trustsBoard: true });
        expect(result()).toEqual([3, "self-reported"]);
        await replay({});
        expect(result()).toEqual([0, "failed verification"]);
    });
});
