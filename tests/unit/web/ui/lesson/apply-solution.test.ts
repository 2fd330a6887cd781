import { describe, expect, test } from "vitest";
import { applySolution, type SolutionHands } from "../../../../../src/web/ui/lesson/apply-solution";
import { makeLesson, makeStep } from "../fakes";

const step = makeStep("write", {
    solve: ["docker ps", "#: save step2.py as app.py", "#: answer why = Because", "docker build ."],
});
const lesson = makeLesson([step], {}, { "step2.py": "print(2)\n" });

function hands(keeps = false) {
    const done: string[] = [];
    const real: SolutionHands = {
        save: async (path, text) => (done.push(`save ${path} ${text.trim()}`), !keeps),
        run: async command => void done.push(command),
        answer: (question, text) => void done.push(`${question}: ${text}`),
    };
    return { done, real };
}

describe("applying a solution", () => {
    test("does everything in its order, and says where it is", async () => {
        const { done, real } = hands();
        const at: number[] = [];
        const { signal } = new AbortController();
        expect(await applySolution(lesson, step, real, { signal, onAct: index => at.push(index) })).toBeUndefined();
        expect(done).toEqual(["docker ps", "save app.py print(2)", "why: Because", "docker build ."]);
        expect(at).toEqual([0, 1, 2, 3]);
    });

    test("ends at a file that the student would rather keep", async () => {
        const { done, real } = hands(true);
        const { signal } = new AbortController();
        expect(await applySolution(lesson, step, real, { signal })).toBe("app.py");
        expect(done).toHaveLength(2);
    });

    test("ends when the student stops it", async () => {
        const { done, real } = hands();
        const stop = new AbortController();
        const running = applySolution(lesson, step, real, { signal: stop.signal, onAct: () => stop.abort() });
        await expect(running).rejects.toMatchObject({ name: "AbortError" });
        expect(done).toEqual(["docker ps"]);
    });
});
