/** What those who wait for a build are told: words, steps and estimates. */
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { aboutTime, timeLeft } from "../../../../src/shared/text/estimate";
import { BuildView } from "../../../../src/cli/build/build-view";
import { BUILD_SECONDS } from "../../../../src/image/builder/progress/build-times";
import { coreProgress } from "../../../../src/image/builder/progress/core-steps";
import { runningStages, type RunningStage } from "../../../../src/image/builder/progress/running-stages";
import { tryBuildLock, withBuildLock } from "../../../../src/image/builder/stage-runner/build-lock";

const KEY = "4003a8f2".padEnd(20, "0");

function emptyCache(): string {
    const cache = mkdtempSync(join(tmpdir(), "drydock-progress-"));
    vi.stubEnv("DRYDOCK_CACHE", cache);
    onTestFinished(() => {
        vi.unstubAllEnvs();
        rmSync(cache, { recursive: true });
    });
    return cache;
}

test("estimates are rounded", () => {
    expect([1, 89, 100, 780, 2_220, 3_590, 5_280].map(aboutTime)).toEqual([
        "about a minute",
        "about a minute",
        "about 2 minutes",
        "about 13 minutes",
        "about 35 minutes",
        "about 1 h",
        "about 1 h 30 min",
    ]);
    expect([timeLeft(120), timeLeft(0)]).toEqual(["about 2 minutes left", "taking longer than usual"]);
});

test("a build that waits for another says for what, without its key", async () => {
    emptyCache();
    const name = `kubernetes-programs-${KEY}`;
    const held = await tryBuildLock(name);
    const note = vi.fn(() => held!.close());
    await withBuildLock(name, { report: { note } }, async () => undefined);
    expect(note.mock.calls).toEqual([["  Compiling Kubernetes (waiting for another build)"]]);
});

test("a stage runs while it has its folder and its lock", async () => {
    const cache = emptyCache();
    expect(await runningStages()).toEqual([]);
    for (const name of [`hub-redis-${KEY}.part`, `kernel-${KEY}.part`, `agent-${KEY}`])
        mkdirSync(join(cache, "stages", name), { recursive: true });
    const held = await tryBuildLock(`hub-redis-${KEY}`);
    expect(await runningStages()).toEqual([{ name: "hub-redis", started: expect.any(Number) }]);
    held!.close();
    expect(await runningStages()).toEqual([]);
});

const { agent, disk, snapshot } = BUILD_SECONDS.first as Record<"agent" | "disk" | "snapshot", number>;
const since = (name: string, seconds: number, progress?: string): RunningStage => ({
    name,
    started: -seconds * 1000,
    progress,
});

test.each<[string, RunningStage[], string, number]>([
    [
        "it has just begun",
        [since("agent", 1), since("base-root", 1)],
        "now now next next next",
        agent - 1 + disk + snapshot,
    ],
    ["the agent is the last", [since("agent", 5)], "now done done next next", agent - 5 + disk + snapshot],
    ["it is slow", [since("agent", 9_000, "0 %")], "now done done next next", agent + disk + snapshot],
    ["the cache has all before the disk", [since("disk", 2)], "done done done now next", disk - 2 + snapshot],
    ["the wheels outlast the snapshot", [since("wheels", 90)], "done done done done now", 1],
    ["the end is overdue", [since("snapshot", 9_000)], "done done done done now", 0],
])("the core's steps and estimate when %s", (_when, running, states, seconds) => {
    const progress = coreProgress(running, 0);
    expect([progress.steps.map(step => step.state).join(" "), progress.seconds]).toEqual([states, seconds]);
});

test.each(["hub-redis", "kernel"])("another process's stage %s says nothing about the core", name => {
    expect(coreProgress([since(name, 5)], 0).steps.map(step => step.state)).toEqual(Array(5).fill("next"));
});

/** Builds a pack in 61 seconds, during which the server logs an error. Resolves to what was written. */
async function viewed(isTTY: boolean): Promise<string> {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    let text = "";
    const view = new BuildView({ isTTY, columns: 100, write: (part: string) => (text += part) } as never);
    await view.watch({ title: "a cached pack", seconds: 1 }, async () => undefined);
    await view.watch({ title: "the pack apt", seconds: 180 }, async build => {
        vi.advanceTimersByTime(1_000);
        expect(text).toBe(""); // sudo's prompt would be erased
        build.begin("debs").progress("repacking, 3 of 258");
        vi.advanceTimersByTime(60_000);
        if (isTTY) console.error("an error");
    });
    view.close();
    return text;
}

test("without a terminal, a build prints its start, a line each minute and its end", async () => {
    expect((await viewed(false)).split("\n")).toEqual([
        "  Building the pack apt, about 3 minutes ...",
        "  ▸ the pack apt, about 2 minutes left · Fetching Debian packages, 3 of 258",
        "  ✓ Built the pack apt in 1 min 01 s",
        "",
    ]);
});

test("on a terminal, its one line is replaced, and what the server prints stays", async () => {
    const text = await viewed(true);
    expect(text).toContain("about 3 minutes left · Fetching Debian packages");
    expect(text.replace(/[^\n]*\n\x1b\[1A\x1b\[J/g, "")).toBe("an error\n  ✓ Built the pack apt in 1 min 01 s\n");
});
