import type { EngineCall } from "../../../../sandbox/inspector/calls";

/** All calls of one command. */
export interface Run {
    id: number;
    command: string;
    fromContainer: boolean;
    calls: readonly EngineCall[];
}

/** The newest command first, its calls in their order. */
export function runsOf(calls: readonly EngineCall[]): Run[] {
    const runs = new Map<number, Run & { calls: EngineCall[] }>();
    for (const call of calls) {
        const run = runs.get(call.run);
        if (run) run.calls.push(call);
        else
            runs.set(call.run, {
                id: call.run,
                command: call.command,
                fromContainer: call.fromContainer,
                calls: [call],
            });
    }
    return [...runs.values()].reverse();
}
