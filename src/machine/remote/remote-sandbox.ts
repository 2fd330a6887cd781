/**
 * A student's sandbox behind a gateway. Stopping this machine only disconnects, so a page that fails destroys nothing, and
 * a restart keeps the student's place on a full server: the next machine's guest id replaces the sandbox.
 */
import type { SandboxOffer } from "../../shared/domain/sandbox-offer";
import { DrydockError } from "../../shared/errors";
import { Store } from "../../shared/state/store";
import { msg } from "../../shared/i18n/message";
import type { StartedFrom } from "../machine";
import { GatewayMachine, type GatewayMachineOptions, type Ready } from "./gateway-machine";
import type { TimeLimit, ToPage } from "./protocol";

export interface SandboxStatus {
    /** In the queue, from 1. */
    position?: number;
    offer?: SandboxOffer | undefined;
    /** `at`: milliseconds since 1970. */
    expiry?: { limit: TimeLimit; at: number };
}

export interface RemoteSandboxOptions extends GatewayMachineOptions {
    isHidden(): boolean;
    /** If it rejects, the machine fails without contacting the server. */
    beforeConnect(): Promise<void>;
    /** If it throws, the machine fails before anything has reached the guest. */
    accept(ready: Ready): void;
}

/** Milliseconds between two reports of activity. */
const ACTIVITY_INTERVAL = 3_000;

export class RemoteSandbox extends GatewayMachine {
    readonly status = new Store<SandboxStatus>({});
    #reportedAt = -Infinity;

    constructor(private readonly page: RemoteSandboxOptions) {
        super(page);
        this.connected.listen(() => this.reportVisibility());
    }

    /** For a keystroke or a click, never a timer. */
    reportActivity(): void {
        const isUrgent = this.status.state.expiry?.limit === "idle";
        if (!isUrgent && performance.now() - this.#reportedAt < ACTIVITY_INTERVAL) return;
        this.#reportedAt = performance.now();
        this.send({ kind: "activity" });
    }

    reportVisibility(): void {
        this.send({ kind: "visibility", hidden: this.page.isHidden() });
    }

    /** Ends the sandbox on the server. Without a connection, its time limit does. */
    discard(): void {
        this.send({ kind: "stop" });
    }

    protected override async launch(): Promise<StartedFrom> {
        await this.page.beforeConnect();
        this.ended.throwIfAborted();
        return super.launch();
    }

    protected override async release(): Promise<void> {
        this.disconnect();
        this.status.set({ offer: this.status.state.offer });
    }

    protected override receive(message: ToPage): void {
        const { offer } = this.status.state;
        if (message.kind === "queued") this.status.set(message.position > 0 ? { position: message.position } : {});
        else if (message.kind === "extended") this.status.set({ offer });
        else if (message.kind === "expiring")
            this.status.set({ offer, expiry: { limit: message.limit, at: Date.now() + message.seconds * 1_000 } });
        else if (message.kind === "ready") {
            this.status.set({ offer: message.offer });
            if (this.state.kind === "starting") this.page.accept(message);
        }
        super.receive(message);
    }

    protected override unreachable(): DrydockError {
        return new DrydockError(
            "gateway.unreachable",
            msg("The server for sandboxes does not respond."),
            msg("Try again, or run the machine in this tab."),
        );
    }
}
