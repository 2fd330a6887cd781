/** Runs what the buttons of a host's card run, with the page's own `commandsFor`. */
import { expect } from "vitest";
import { addressOfHost, HOST_NETWORK, HOSTS } from "../../src/shared/domain/hosts";
import type { ContainerDetails } from "../../src/machine/docker/docker";
import { commandsFor } from "../../src/sandbox/network-faults/commands";
import type { FaultChange } from "../../src/sandbox/network-faults/faults";
import { parseKernelFaults } from "../../src/sandbox/network-faults/kernel-faults";
import type { PlaygroundMachine } from "./playground-machine";

/** As much of the hosts as `commandsFor` reads. */
const containers = HOSTS.map(name => ({
    name,
    pid: 1,
    networks: { [HOST_NETWORK.name]: { address: addressOfHost(name) } },
})) as unknown as ContainerDetails[];

export async function press({ vm }: PlaygroundMachine, change: FaultChange): Promise<void> {
    const kernel = parseKernelFaults(`==> rules <==\n${await vm("iptables -S")}`);
    const commands = commandsFor(change, { containers, kernel });
    expect(commands).not.toEqual([]);
    for (const command of commands) await vm(command);
}
