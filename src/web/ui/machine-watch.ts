import type { GuestUsage } from "../../machine/guest/guest-watch";
import type { SandboxStatus } from "../../machine/remote/remote-sandbox";
import { Watched } from "./common/watched.svelte";
import type { Placement } from "./placement/placement";
import type { Sandbox, SandboxState, Stall } from "./sandbox";

/** How the machine is, for components. */
export class MachineWatch {
    readonly native: boolean;
    readonly #state: Watched<SandboxState>;
    readonly #usage: Watched<GuestUsage | undefined>;
    readonly #warmUp: Watched<"idle" | "running" | "done">;
    readonly #stall: Watched<Stall | undefined>;
    readonly #sandbox: Watched<SandboxStatus> | undefined;
    readonly #leaving: Watched<boolean> | undefined;

    constructor(
        sandbox: Sandbox,
        readonly placement?: Placement,
    ) {
        this.#sandbox = placement && new Watched(placement.status);
        this.#leaving = placement && new Watched(placement.leaving);
        this.native = sandbox.native ?? false;
        this.#state = new Watched(sandbox);
        this.#usage = new Watched(sandbox.usage);
        this.#warmUp = new Watched(sandbox.warmUp);
        this.#stall = new Watched(sandbox.stall);
    }

    get state(): SandboxState {
        return this.#state.state;
    }

    /** Empty unless the machine is a sandbox on the server. */
    get sandbox(): SandboxStatus {
        return this.#sandbox?.state ?? {};
    }

    get leaving(): boolean {
        return this.#leaving?.state ?? false;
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
