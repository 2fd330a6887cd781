import type { GuestUsage } from "../../machine/guest/guest-watch";
import { Watched } from "./common/watched.svelte";
import type { Sandbox, SandboxState, Stall } from "./sandbox";

/** How the machine is, for components. */
export class MachineWatch {
    readonly native: boolean;
    readonly #state: Watched<SandboxState>;
    readonly #usage: Watched<GuestUsage | undefined>;
    readonly #warmUp: Watched<"idle" | "running" | "done">;
    readonly #stall: Watched<Stall | undefined>;

    constructor(sandbox: Sandbox) {
        this.native = sandbox.native ?? false;
        this.#state = new Watched(sandbox);
        this.#usage = new Watched(sandbox.usage);
        this.#warmUp = new Watched(sandbox.warmUp);
        this.#stall = new Watched(sandbox.stall);
    }

    get state(): SandboxState {
        return this.#state.state;
    }

    get usage(): GuestUsage | undefined {
        return this.#usage.state;
    }

    get warmUp(): "idle" | "running" | "done" {
        return this.#warmUp.state;
    }

    get stall(): Stall | undefined {
        return this.#stall.state;
    }
}
