/** The tests of the Go programs that run in the guest. */
import { join } from "node:path";
import { root } from "../../../src/shared/node/project";
import type { JobContext, Outcome } from "../job";
import { runProgram, type ProgramResult } from "../program";

/** Their folders by their names. */
export const goPrograms: Record<string, string> = {
    agent: "vm-images/agent",
    "front end": "vm-images/hub/dockerfile/front-end",
    launcher: "vm-images/sandbox/launcher",
    labstore: "vm-images/hub/labstore/source",
};

export async function runGoTests(program: string, context: JobContext): Promise<Outcome> {
    const cwd = join(root, goPrograms[program]!);
    const vet = await runProgram(["go", "vet", "./..."], context, { cwd });
    const tests = await runProgram(["go", "test", "-json", "-count=1", "./..."], context, { cwd, capture: true });
    const outcome = goOutcome(program, tests, context.log);
    if (vet.code !== 0) outcome.failures.push(`${program}: go vet`);
    return outcome;
}

/** Reads the output of `go test -json`, and logs that of failed tests. */
export function goOutcome(program: string, { code, text }: ProgramResult, log: JobContext["log"]): Outcome {
    const outcome = { passed: 0, failures: [] as string[], skipped: [] as string[] };
    const outputs = new Map<string, string>();
    for (const line of text.split("\n")) {
        if (!line.startsWith("{")) continue;
        const event = JSON.parse(line) as { Action: string; Test?: string; Package?: string; Output?: string };
        const key = `${event.Package} ${event.Test ?? ""}`;
        const output = (outputs.get(key) ?? "") + (event.Output ?? "");
        outputs.set(key, output);
        if (event.Action === "build-output") log(event.Output ?? "");
        if (event.Action === "fail") log(output);
        if (!event.Test) continue;
        if (event.Action === "pass") outcome.passed++;
        if (event.Action === "fail") outcome.failures.push(`${program}: ${event.Test}`);
        if (event.Action === "skip") {
            const why = [...output.matchAll(/\.go:\d+: (.+)/g)].at(-1)?.[1] ?? "no reason given";
            outcome.skipped.push(`${program}: ${event.Test}: ${why}`);
        }
    }
    if (code !== 0 && outcome.failures.length === 0)
        outcome.failures.push(`${program}: go test exited with status ${code}`);
    return outcome;
}
