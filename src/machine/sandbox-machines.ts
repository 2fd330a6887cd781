import type { SandboxOffer } from "../shared/domain/sandbox-offer";
import type { Machine } from "./machine";

export interface SandboxMachine extends Machine {
    /** Known once it has started. */
    readonly offer: SandboxOffer | undefined;
}

/** Sandboxes on a server, for commands that run without a page. */
export interface SandboxMachines {
    /** Of the sandbox that was checked first. On a cluster, another node may differ. */
    readonly offer: SandboxOffer;
    /** Its agent also passes on the guest's requests, as the VM's does. Stopping it removes the sandbox. */
    create(): SandboxMachine;
}
