/** A property of every `command` check in Drydock's course: it accepts its step's solution in any spelling. */
import { createHash } from "node:crypto";
import { expect, test } from "vitest";
import type { CommandSpec } from "../../../../src/course/checks/kinds/command/spec";
import { solveActions } from "../../../../src/course/format/solve-script";
import { lessonsToSolve } from "../../authoring/cached-course";
import { check, type World } from "./fakes";
import { respell } from "./respell";

const SEEDS = 40;

const cases = lessonsToSolve().flatMap(lesson =>
    lesson.steps.flatMap(step =>
        step.expect.flatMap(({ kind, spec }) => {
            const lines = solveActions(step.solve).flatMap(action => (action.kind === "type" ? [action.line] : []));
            const asked = spec as CommandSpec;
            return kind === "command" && asked.ran ? [[`${lesson.id}#${step.id}`, asked, lines] as const] : [];
        }),
    ),
);

const idOf = (name: string) => createHash("sha256").update(name).digest("hex");

function worldOf(spec: CommandSpec, lines: readonly string[], seed: string): World {
    const names = new Set<string>();
    const commands = lines.map((typed): [string, number, string] => {
        const { line, hidesStatus } = respell(typed, seed, name => (names.add(name), idOf(name).slice(0, 12)));
        return [line, hidesStatus || typeof spec.code !== "number" ? 0 : spec.code, (spec.prints ?? []).join("\n")];
    });
    return { commands, containers: [...names].map(name => ({ name, id: idOf(name) })) };
}

test("the course has such checks, and the spellings differ", () => {
    expect(cases.length).toBeGreaterThan(5);
    const spellings = Array.from({ length: SEEDS }, (_, seed) => respell("docker logs clock", `${seed}`, idOf).line);
    expect(new Set(spellings).size).toBeGreaterThan(SEEDS / 2);
});

test.each(cases)("%s", async (_step, spec, lines) => {
    for (let seed = 0; seed < SEEDS; seed++) {
        const world = worldOf(spec, lines, `${seed}`);
        const typed = `seed ${seed}: ${world.commands!.map(([line]) => line).join("\n")}`;
        expect(await check("command", spec, world), typed).toMatchObject({ status: "pass" });
    }
    const quoted = lines.map((line): [string, number] => [`echo '${line.replaceAll("'", "")}'`, 0]);
    expect(await check("command", spec, { commands: quoted })).toMatchObject({ status: "fail" });
});
