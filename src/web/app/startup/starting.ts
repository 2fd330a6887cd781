import type { KeptPoint } from "../../../machine/checkpoints";
import type { Machine } from "../../../machine/machine";
import type { MachineLife } from "../session/machine-life";

/** A machine that has been told to start. */
export interface Starting {
    machine: Machine;
    started: Promise<void>;
    /** The kept point that it is to start from. */
    point?: KeptPoint | undefined;
    /** Of the machine that was kept. */
    life?: MachineLife | undefined;
}

/** `after`: what the start waits for. */
export function startMachine(machine: Machine, point?: KeptPoint, after?: Promise<void>): Starting {
    const started = after ? after.then(() => machine.start()) : machine.start();
    started.catch(() => undefined); // anything waiting for the guest gets the error
    return { machine, started, point };
}
