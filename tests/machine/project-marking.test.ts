/** A project's tests in the emulated VM, on submissions that try to get more than they earn. */
// @module-tag slow
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import type { MarkPoints } from "../../src/classroom/grades/marks";
import { check } from "../../src/cli/commands/check";
import { verifierFor } from "../../src/cli/commands/class/verifier";
import { grades } from "../../src/cli/commands/grades";
import { solve } from "../../src/cli/commands/solve";
import { PROJECT, projectSources, rightFiles, servedProject, writeFiles } from "../class/project-course";
import { openClass, temporaryFolder } from "../unit/classroom/server/test-class";
import { nativeIfPossible } from "./machine";

function output(): () => string {
    const log = vi.spyOn(console, "log").mockImplementation(() => undefined);
    onTestFinished(() => log.mockRestore());
    return () => log.mock.calls.join("\n");
}

const withLine = (line: string): Record<string, string> => ({
    ...rightFiles,
    Dockerfile: rightFiles.Dockerfile!.replace("USER", `${line}\nUSER`),
});

test("each submission is marked by its own files, within the limits", async () => {
    const source = temporaryFolder();
    const submissions = {
        broken: withLine("RUN false"),
        escaping: { ...rightFiles, "start.sh": "docker run -d --privileged busybox sleep 60" },
        filling: withLine("RUN cat /dev/zero > /large"),
        looping: withLine("RUN while :; do :; done"),
        unavailable: { ...rightFiles, Dockerfile: "FROM example/none\n" },
        windows: { ...withLine("COPY setup /\nRUN /setup"), setup: "#!/bin/sh\r\ntrue\r\n" },
    };
    for (const [name, files] of Object.entries(submissions)) writeFiles(join(source, name), files);
    const checks = "01-work/01-site/checks.yaml";
    const course = writeFiles(temporaryFolder(), {
        ...projectSources,
        [checks]: (projectSources as Record<string, string>)[checks]!.replace(
            "[docker build",
            '["test ! -f start.sh || sh start.sh", docker build',
        ),
    });
    const printed = output();
    const status = await grades.run([
        source,
        "--course",
        course,
        "--json",
        "--time-limit",
        "2",
        "--output",
        temporaryFolder(),
    ]);
    const { students } = JSON.parse(printed()) as { students: { name: string; marks: MarkPoints[] }[] };
    expect(
        students.map(({ name, marks: [mark] }) => [name, mark!.points, mark!.label, mark!.steps[0]!.verdict?.why]),
    ).toEqual([
        ["broken", 0, "held: not marked", expect.stringContaining("exited with code 1")],
        ["escaping", 0, "held: needs review", expect.stringContaining("--privileged")],
        ["filling", 0, "held: needs review", expect.stringMatching(/writes more than 1024 MiB|within/)],
        ["looping", 0, "held: needs review", expect.stringMatching(/within|did not/)],
        ["unavailable", 0, "held: needs review", expect.stringContaining("example/none")],
        ["windows", 80, "held: not marked", undefined],
    ]);
    expect(status).toBe(1);
}, 900_000);

test("`check` finds what a later change has broken", async () => {
    const folder = writeFiles(temporaryFolder(), { ...rightFiles, "site/index.html": "Bye" });
    const printed = output();
    const { url } = await openClass({ server: { courses: servedProject } });
    expect(await check.run([folder, "--project", `${url}#/${PROJECT}/build`])).toBe(1);
    expect(printed()).toMatch(/It builds: passed\nIt serves the site: failed[^]*20 of 60 tested points. The other 40/);
});

const SITE = "01-work/01-site";

const edited = (name: string, from: string, to: string): Record<string, string> => ({
    [`${SITE}/${name}`]: (projectSources as Record<string, string>)[`${SITE}/${name}`]!.replace(from, to),
});

/** Solves the skeleton, whose sample has this Dockerfile and should earn these points. */
async function solveWith(Dockerfile: string, points: number, ...flags: string[]) {
    const course = writeFiles(temporaryFolder(), {
        ...projectSources,
        ...edited("lesson.md", "runs-as-root: 60", `runs-as-root: ${points}`),
        ...edited("checks.yaml", "contains: Hello", "contains: Hello, wait: 20"),
        [`${SITE}/sample-submissions/runs-as-root/Dockerfile`]: Dockerfile,
    });
    const printed = vi.spyOn(process.stderr, "write");
    onTestFinished(() => printed.mockRestore());
    const status = await solve.run(["--course", course, "--runs", "1", ...flags, "work/site"]);
    return { status, printed: printed.mock.calls.join("") };
}

test("`solve` accepts a sample that hangs under an `http` check", async () => {
    expect(await solveWith('FROM busybox\nCMD ["nc", "-ll", "-p", "8000", "-e", "sleep", "600"]\n', 20)).toEqual({
        status: 0,
        printed: expect.stringMatching(/It serves the site: failed.*sends no response/),
    });
}, 600_000);

test("`solve` accepts no sample that passes on a substitute", async () => {
    const pinned = rightFiles.Dockerfile!.replace("busybox:latest", "busybox:1.20");
    expect(await solveWith(pinned, 80, ...(nativeIfPossible ? ["--native"] : []))).toEqual({
        status: 1,
        printed: expect.stringContaining("It builds: needs review. busybox:1.20 is not in this sandbox"),
    });
}, 600_000);

test("a class server reads the conditions that its runs report, and notices a corrected test", async () => {
    const course = writeFiles(temporaryFolder(), projectSources);
    const verifier = verifierFor({}, undefined)!({ published: [course], examSources: [] });
    const { signal } = new AbortController();
    const { conditions } = await verifier.testProject!({ lesson: PROJECT, files: new Map() }, signal);
    expect(await verifier.conditionsOf!(PROJECT, signal)).toEqual(conditions);
    writeFiles(course, edited("hidden.yaml", "!= 0", "-gt 0"));
    expect((await verifier.conditionsOf!(PROJECT, signal)).tests).not.toBe(conditions!.tests);
}, 600_000);
