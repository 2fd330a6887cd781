import type { Agent } from "../../machine/agent/agent";
import { DrydockError } from "../../shared/errors";
import { msg } from "../../shared/i18n/message";
import type { Docker } from "../../machine/docker/docker";
import { isOwn } from "../../machine/docker/own";
import { commandsFor } from "./commands";
import type { Faults } from "./faults";
import { parseKernelFaults, READ } from "./kernel-faults";
import { stateOf, type Snapshot } from "./paths";

/** The guest's parts that faults are made with. */
export interface FaultyGuest {
    agent: Pick<Agent, "exec">;
    docker: { containers: Pick<Docker["containers"], "list" | "inspect"> };
}

export function createFaults({ agent, docker }: FaultyGuest): Faults {
    let seen: Snapshot | undefined;

    async function look(signal?: AbortSignal, known?: Snapshot["containers"]): Promise<Snapshot> {
        const containers = known ?? (await findContainers(signal));
        const processes = containers.flatMap(({ pid }) => (pid > 0 ? [String(pid)] : []));
        return { containers, kernel: parseKernelFaults(await shell(READ, processes, signal)) };
    }

    async function findContainers(signal?: AbortSignal): Promise<Snapshot["containers"]> {
        const listed = await docker.containers.list({ all: true, signal });
        const found = await Promise.all(
            listed.filter(({ labels }) => !isOwn(labels)).map(({ id }) => docker.containers.inspect(id, signal)),
        );
        return found
            .filter(container => container !== undefined) // removed meanwhile
            .sort((one, other) => (one.name < other.name ? -1 : 1)); // the engine's order changes with each start
    }

    async function shell(script: string, values: string[] = [], signal?: AbortSignal): Promise<string> {
        const { code, stdout, stderr } = await agent.exec(["sh", "-c", script, "faults", ...values], { signal });
        if (code !== 0)
            throw new DrydockError(
                "faults.refused",
                msg("The machine could not do that: {reason}", {
                    reason: stderr.trim().split("\n").at(-1) || msg("exit status {code}", { code }),
                }),
                msg("Try again. If that fails too, reset the machine."),
            );
        return stdout;
    }

    return {
        async read(signal, sameContainers = false) {
            seen = await look(signal, sameContainers ? seen?.containers : undefined);
            return stateOf(seen);
        },
        commands: change => (seen ? commandsFor(change, seen) : []),
        async make(change) {
            const commands = commandsFor(change, (seen ??= await look()));
            if (commands.length > 0) await shell(["set -e", ...commands].join("\n"));
        },
    };
}
