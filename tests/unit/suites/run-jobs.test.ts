import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { expect, onTestFinished, test } from "vitest";
import type { Finished, ProgramJob } from "../../suites/job";
import { runJobs } from "../../suites/run-jobs";
import { summaryOf } from "../../suites/summary";

async function run(jobs: ProgramJob[], signal = new AbortController().signal) {
    const logs = mkdtempSync(join(tmpdir(), "drydock-logs-"));
    onTestFinished(() => rmSync(logs, { recursive: true }));
    let printed = "";
    const finished: Finished[] = [];
    const blocked = await runJobs(jobs, {
        logs,
        print: text => void (printed += text),
        onFinished: one => void finished.push({ ...one, seconds: 3 }),
        signal,
    });
    return { printed, finished, blocked };
}

const chatty = (name: string, more: Partial<ProgramJob> = {}): ProgramJob => ({
    suite: "unit",
    name,
    async run({ log }) {
        log(`${name} begins\n`);
        await setImmediate();
        log(`${name} ends\n`);
        return { passed: 2, failures: [], skipped: [`${name}: no pip`] };
    },
    ...more,
});

test("two jobs run at a time, and one that waits for another lets later ones go first", async () => {
    const running = new Map<string, () => void>();
    const held = (name: string, after: string[] = []) =>
        chatty(name, {
            after,
            run: () => new Promise(resolve => running.set(name, () => resolve({ passed: 1, failures: [] }))),
        });
    async function finish(name: string) {
        running.get(name)!();
        running.delete(name);
        await setImmediate();
        return [...running.keys()];
    }
    const done = run([held("tsc"), held("eslint", ["tsc"]), held("a", ["not in the run"]), held("b"), held("c")]);
    expect([...running.keys()]).toEqual(["tsc", "a"]);
    expect(await finish("a")).toEqual(["tsc", "b"]);
    expect(await finish("tsc")).toEqual(["b", "eslint"]);
    expect(await finish("b")).toEqual(["eslint", "c"]);
    await finish("c");
    await finish("eslint");
    expect((await done).finished).toHaveLength(5);
});

test("a job that is stopped has neither passed nor failed, and no other starts", async () => {
    const stop = new AbortController();
    const stopped = chatty("a", {
        async run() {
            stop.abort();
            return { passed: 0, failures: ["killed"] };
        },
    });
    const { finished, printed } = await run([stopped, chatty("b")], stop.signal);
    expect(finished).toEqual([]);
    expect(printed).not.toContain("started b");
});

test("each job's output comes in one piece, and the summary names what failed, was skipped or did not run", async () => {
    const { printed, finished, blocked } = await run([
        chatty("a"),
        chatty("b"),
        { suite: "types", name: "tsc", run: () => Promise.reject(new Error("not found")) },
        chatty("eslint", { suite: "style", after: ["tsc"] }),
    ]);
    expect(printed).toContain("a begins\na ends\n");
    expect(printed).toContain("b begins\nb ends\n");
    expect(summaryOf(finished, blocked, 6)).toMatchInlineSnapshot(`
      "
      Not run:
        style: tsc failed
            eslint

      Skipped:
        a: no pip
        b: no pip

      suite         passed   failed  seconds
      types              0        1        3
      unit               4        0        6
      6 s in all
        failed: tsc: not found

      4 passed, 1 failed"
    `);
});
