/** `grades`, which verifies by default, with a tiny course, for one right and two wrong hand-ins. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, vi } from "vitest";
import { grades } from "../../src/cli/commands/grades";
import type { MarkPoints } from "../../src/classroom/grades/marks";
import { checked, deskOf, fileOf, folderWith, ran, seedOf, tinyCourse } from "../unit/classroom/grades/tiny-course";

/** `flags` say where the replays run. */
export async function expectVerdicts(...flags: string[]): Promise<void> {
    const honest = await fileOf({
        name: "Honest",
        seed: 1,
        passed: ["tidy", "greet"],
        events: [
            { kind: "setup", step: "", keepFiles: false },
            ...ran("dokcer ps", 127),
            { kind: "command", terminal: 1, text: "sleep 1000" },
            { kind: "input", terminal: 1, text: "\x03" },
            { kind: "exit", terminal: 1, code: 130 },
            {
                kind: "command",
                terminal: 1,
                text: "docker network rm 3fa2",
                references: [{ word: "3fa2", object: "network stale" }],
            },
            { kind: "exit", terminal: 1, code: 0 },
            // it still runs at the end
            { kind: "command", terminal: 1, text: "cat > desk.txt" },
            { kind: "input", terminal: 1, text: `${deskOf(seedOf(1))}\r` },
            ...checked("tidy"),
            { kind: "write", path: "draft", content: "echo Hello $1" },
            ...ran("true\nmv draft greet.sh", 0, 2),
            ...checked("greet"),
        ],
    });
    const shortcut = await fileOf({
        name: "Shortcut",
        seed: 2,
        passed: ["greet"],
        events: [{ kind: "write", path: "greet.sh", content: "echo Hello Ada" }, ...checked("greet")],
    });
    const edited = await fileOf({ name: "Edited", seed: 3, passed: ["greet"] });
    const [course, folder] = [folderWith(tinyCourse), folderWith({ honest, shortcut, edited })];
    const log = vi.spyOn(console, "log").mockImplementation(() => undefined);
    onTestFinished(() => {
        log.mockRestore();
        for (const one of [course, folder]) rmSync(one, { recursive: true });
    });

    const status = await grades.run([folder, "--course", course, ...flags, "--json", "--output", join(folder, "out")]);

    const { students } = JSON.parse(String(log.mock.lastCall![0])) as { students: { marks: [MarkPoints] }[] };
    const failed = (why: RegExp) => ({
        ...{ reported: 3, points: 0, label: "failed verification" },
        steps: [{}, { verdict: { status: "failed", why: expect.stringMatching(why) as unknown } }],
    });
    const verified = { verdict: { status: "verified" } };
    expect(students).toMatchObject([
        { name: "Edited", marks: [failed(/submitted work does not pass: a greeting/)] },
        { name: "Honest", marks: [{ points: 5, label: "verified", steps: [verified, verified] }] },
        { name: "Shortcut", marks: [failed(/hidden check fails: a greeting for anyone/)] },
    ]);
    expect(status).toBe(1);
}
