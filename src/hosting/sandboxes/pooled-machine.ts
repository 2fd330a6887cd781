/** A sandbox without a page. It ends with its connection, so a command that is killed leaves none behind. */
import { randomUUID } from "node:crypto";
import { notRunning } from "../../machine/errors";
import { MachineLifecycle } from "../../machine/lifecycle";
import type { StartedFrom } from "../../machine/machine";
import type { SandboxMachine } from "../../machine/sandbox-machines";
import type { Duplex } from "../../shared/bytes/duplex";
import type { SandboxOffer } from "../../shared/domain/sandbox-offer";
import { endedError, isFinal } from "./errors";
import { limitedLink } from "./internet/limited-link";
import { offerOf } from "./launcher/status";
import type { Pool } from "./pool/pool";
import type { Sandbox } from "./pool/sandbox";

export class PooledMachine extends MachineLifecycle implements SandboxMachine {
    offer: SandboxOffer | undefined;
    #sandbox: Promise<Sandbox> | undefined;
    #agent: Duplex | undefined;

    constructor(private readonly pool: Pool) {
        super();
    }

    connect(): Duplex {
        if (!this.#agent) throw notRunning();
        return this.#agent;
    }

    protected async launch(): Promise<StartedFrom> {
        this.#sandbox = this.pool.claim({ owner: randomUUID(), guest: "" }, this.ended);
        const sandbox = await this.#sandbox.catch((thrown: unknown) => {
            throw isFinal(thrown) && thrown.cause instanceof Error ? thrown.cause : thrown; // whoever reads it is the operator
        });
        const { link } = await sandbox.open({ op: "internet", sole: true });
        sandbox.lifetime.add(link.close);
        const stream = await link.unframed();
        for (const event of ["end", "close"]) stream.once(event, () => this.fail(endedError("exited")));
        this.offer = offerOf(sandbox.status!);
        this.#agent = limitedLink(stream);
        return "cold";
    }

    protected async release(): Promise<void> {
        const sandbox = await this.#sandbox?.catch(() => undefined); // then there is none
        if (sandbox) await this.pool.remove(sandbox);
    }
}
