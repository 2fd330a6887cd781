import { describe, expect, test, vi } from "vitest";
import { DrydockError } from "../../../../src/shared/errors";
import { noProgress, readProgress } from "../../../../src/course/runner/progress/progress";
import { scoreOf } from "../../../../src/course/runner/scoring/score";
import { Reporter } from "../../../../src/classroom/scorm/reporter";
import { reportOf, withResults, type CountedLesson } from "../../../../src/classroom/scorm/results";
import { MOST_STEPS, readSuspendData, stepKey, type Suspended } from "../../../../src/classroom/scorm/suspend-data";
import { createMemoryStorage } from "../../../../src/shared/storage/memory";
import type { StoredProgress } from "../../../../src/shared/storage/stores";

const seed = "0123456789abcdef";
const nothing: Suspended = { seed, steps: new Map() };
const lesson: CountedLesson = {
    id: "images/flask",
    version: 1,
    practice: false,
    scoring: { hint: 10, solution: 50, wrongGuess: 5 },
    steps: [
        { id: "write", points: 1 },
        { id: "build", points: 2 },
    ],
};
const pass = { at: 5, attempts: 2 };
const helped: StoredProgress = {
    ...noProgress(lesson),
    passed: { build: pass },
    help: {
        build: { hints: 2, wrong: { port: ["80", "8080"] } },
        write: { hints: 0, solution: "applied", wrong: {} },
    },
};
const sent = (progress: StoredProgress, before = nothing, of = lesson) =>
    reportOf([{ lesson: of, progress }], before).report;
const stored = (progress: StoredProgress) => readSuspendData(sent(progress).suspendData)!;

describe("a report", () => {
    test("has the score in percent, after the price of help", () => {
        expect(sent(helped)).toMatchObject({ score: 46.67, completed: false });
    });

    test("is completed when every step has passed", () => {
        const progress = { ...noProgress(lesson), passed: { write: pass, build: pass } };
        expect(sent(progress)).toMatchObject({ score: 100, completed: true });
    });

    test("has no score for a practice course", () => {
        expect(sent(helped, nothing, { ...lesson, practice: true })).not.toHaveProperty("score");
    });

    test("keeps the passes of a lesson that was reset", () => {
        expect(sent(noProgress(lesson), stored(helped))).toEqual(sent(helped));
    });

    test("does not count another version of a lesson, but keeps its results", () => {
        const next = { ...lesson, version: 2 };
        const report = sent(noProgress(next), stored(helped), next);
        expect(report).toMatchObject({ score: 0, suspendData: sent(helped).suspendData });
    });

    test("fits 4,096 characters with the most steps, the most help and older results, and loses no pass", () => {
        const steps = Array.from({ length: MOST_STEPS }, (_, index) => ({ id: `step-${index}`, points: 1 }));
        const large = { ...lesson, id: "large/lesson", steps };
        const wrong = { q: Array.from({ length: 100 }, (_, index) => String(index)) };
        const progress: StoredProgress = {
            ...noProgress(large),
            passed: Object.fromEntries(steps.map(({ id }) => [id, pass])),
            help: Object.fromEntries(steps.map(({ id }) => [id, { hints: 99, solution: "applied", wrong }])),
        };
        const { suspendData } = sent(progress, stored(helped), large);
        expect(suspendData.length).toBeLessThanOrEqual(4096);
        const resumed = withResults(noProgress(large), large, readSuspendData(suspendData)!.steps, 1);
        expect(Object.keys(resumed.passed)).toHaveLength(MOST_STEPS);
    });
});

describe("resuming", () => {
    test("on another computer gives the same seed, points and help", () => {
        const resumed = withResults(noProgress(lesson), lesson, stored(helped).steps, 9);
        expect(stored(helped).seed).toBe(seed);
        expect(readProgress(resumed, lesson).unreadable).toBeUndefined();
        expect(scoreOf(lesson, resumed)).toEqual(scoreOf(lesson, helped));
    });

    test("on the same computer changes nothing", () => {
        expect(withResults(helped, lesson, stored(helped).steps, 9)).toBe(helped);
    });

    test("reads format 1, without an entry that was cut off", () => {
        expect([...readSuspendData(`drydock1.${seed}.nVpwopCcut`)!.steps]).toEqual([
            [stepKey(lesson, "build"), { passed: true, solution: "shown", hints: 2, wrongGuesses: 2 }],
        ]);
    });

    test.each([
        ["drydock2.anything", "scorm.newer"],
        ["viewed=1,2,3|lastviewedslide=3", "scorm.damaged"],
        [`drydock1.${seed}.<script>`, "scorm.damaged"],
    ])("from %s is refused with %s", (text, code) => {
        expect(() => readSuspendData(text)).toThrow(expect.objectContaining({ code }));
    });
});

describe("the reporter", () => {
    const open = (suspended = nothing) => {
        const { progress: store } = createMemoryStorage();
        const [send, onProblem] = [vi.fn(async (_report: unknown) => undefined), vi.fn()];
        return {
            store,
            send,
            onProblem,
            reporter: new Reporter({ lessons: [lesson], store, suspended, send, onProblem }),
        };
    };

    test("restores the LMS's passes into the store", async () => {
        const { reporter, store } = open(stored(helped));
        await reporter.restore();
        expect(Object.keys(readProgress(await store.load(lesson.id), lesson).progress.passed)).toEqual(["build"]);
    });

    test("sends a change once, and again after a failure", async () => {
        const { reporter, send, onProblem } = open();
        send.mockRejectedValueOnce(new DrydockError("scorm.not-reported", "Away.", "Wait."));
        await reporter.store.save(helped);
        await reporter.report();
        await reporter.report();
        expect(send.mock.calls).toEqual([[sent(helped)], [sent(helped)]]);
        expect(onProblem).toHaveBeenCalledOnce();
    });
});
