import { expect, test } from "vitest";
import { lostWork } from "../../../../src/course/runner/lost-work";
import type { Step } from "../../../../src/course/format/lesson";

const step = (id: string, needs: string[], solve: string[]) =>
    ({ id, needs, solve, prose: "", expect: [{ kind: "container" }] }) as unknown as Step;
const build = step("build", [], ["#: save Dockerfile", "docker build -t web .", "docker images"]);
const run = step("run", ["build"], ["docker run -d --name web web", "docker ps && docker logs web"]);
const aside = step("aside", [], ["docker pull redis"]);
const stop = step("stop", ["run"], ["docker stop web"]);

/** The first three passed at 5. */
const all = [build, run, aside]
    .map(one => ({ step: one, passedAt: 5 as number | undefined }))
    .concat({ step: stop, passedAt: undefined });
const ran = (command: string, at: number, code = 0) => ({ command, at, code, terminal: 1 });

test("in a fresh machine: what made something in the steps that this one builds on, in order", () => {
    expect(lostWork(stop, all, { since: 9, commands: [] })).toEqual([
        "docker build -t web .",
        "docker run -d --name web web",
    ]);
});

test("nothing in the machine in which they passed, nor for a step that builds on none", () => {
    expect(lostWork(stop, all, { since: 3, commands: [] })).toEqual([]);
    expect(lostWork(aside, all, { since: 9, commands: [] })).toEqual([]);
});

test("what was done after the machine was kept, and before it came back, is lost", () => {
    const gaps = [{ from: 4, to: 7 }];
    expect(lostWork(stop, all, { since: 3, gaps, commands: [] })).toHaveLength(2);
    expect(lostWork(stop, all, { since: 3, gaps: [{ from: 6, to: 7 }], commands: [] })).toEqual([]);
    // the build had ended when the machine was kept
    const commands = [ran("docker build -t web .", 3.5), ran("docker run -d --name web web", 5)];
    expect(lostWork(stop, all, { since: 3, gaps, commands })).toEqual(["docker run -d --name web web"]);
});

test("what has been run again is done, unless it failed or was run in the old machine", () => {
    const commands = [
        ran("docker build -t web . ", 10),
        ran("docker run -d --name web web", 8),
        ran("docker run -d --name web web", 11, 125),
    ];
    expect(lostWork(stop, all, { since: 9, commands })).toEqual(["docker run -d --name web web"]);
});

test("a step that is only a question needs nothing, unless it has the student look at the machine", () => {
    const asks = { ...step("asks", ["run"], ["#: answer why = because"]), expect: [{ kind: "answer", spec: {} }] };
    const lost = (more: Partial<Step>) => lostWork({ ...asks, ...more }, all, { since: 9, commands: [] });
    expect(lost({ prose: "What is a [kernel](glossary:kernel)?" })).toEqual([]);
    for (const more of [
        { solve: ["docker logs web", ...asks.solve] },
        { prose: "```bash run\ndocker logs web\n```" },
        { prose: "Open [the page](port:80)." },
        { prose: "Count [the layers](inspector:layers)." },
        { open: "graph" as const },
    ])
        expect(lost(more)).toHaveLength(2);
});
