import type { Program } from "../../../src/shared/domain/program-probe";
import { ProgramWatch } from "../../../src/sandbox/cluster-state/program-watch";
import { createFaults } from "../../../src/sandbox/network-faults/guest-faults";
import type { TestGuest } from "../test-guest";

/** What the Cluster panel would get from each container of the program now. */
export async function reports<T>({ machine }: TestGuest, program: Program<T>): Promise<Record<string, T>> {
    const watch = new ProgramWatch(machine.agent, program);
    watch.follow((await createFaults(machine).read()).nodes);
    await watch.ask(new AbortController().signal);
    return Object.fromEntries(watch.found.map(({ container, answer }) => [container, answer]));
}
