/** A container of the group, with what its launcher has said. */
import * as v from "valibot";
import type { TimeLimit } from "../../../machine/remote/protocol";
import { Lifetime } from "../../../shared/async/lifetime";
import type { Driver, SandboxContainer } from "../drivers/driver";
import { openLink, type Claimant, type ClaimantRequest, type Opened } from "../launcher/link";
import { statusSchema, type Status } from "../launcher/status";

export class Sandbox {
    /** undefined until the launcher has responded. */
    status: Status | undefined;
    /** Why the launcher has not. */
    failure: unknown;
    /** This gateway is claiming it. */
    isReserved = false;
    isEnding = false;
    /** Ends when this gateway is done with it. */
    readonly lifetime = new Lifetime();
    #isWatched = false;

    constructor(
        private readonly driver: Driver,
        public container: SandboxContainer,
    ) {}

    get claim(): Status["claim"] {
        return this.status?.claim ?? null;
    }

    /**
     * Follows the status until there is a claim, which never changes. Watching keeps a free sandbox alive, so one with
     * another `spec` is asked only once. Never rejects.
     */
    async watch(spec: string, onChange: () => void): Promise<void> {
        if (this.#isWatched || this.claim) return;
        this.#isWatched = true;
        let opened: Opened | undefined;
        try {
            opened = await openLink(this.driver, this.container, { op: "watch" });
            this.lifetime.add(opened.link.close);
            for (let status = this.#take(opened.reply); ; status = this.#take(await opened.link.next())) {
                onChange();
                if (status.claim || status.spec !== spec) break;
            }
        } catch (thrown) {
            this.failure = thrown;
        } finally {
            opened?.link.close();
            this.#isWatched = false;
        }
    }

    /** False if another gateway was faster. */
    async claimFor({ owner, guest }: Claimant, limits: Record<TimeLimit, number>): Promise<boolean> {
        this.isReserved = true;
        try {
            const { link, reply } = await openLink(this.driver, this.container, { op: "claim", owner, guest, limits });
            link.close();
            const { claim } = this.#take(reply);
            return claim?.owner === owner && claim.guest === guest;
        } catch (thrown) {
            if (!this.claim) this.status = undefined; // not offered again until it responds
            throw thrown;
        } finally {
            this.isReserved = false;
        }
    }

    /** In the name of its claimant. */
    open(request: ClaimantRequest): Promise<Opened> {
        return openLink(this.driver, this.container, { ...this.claim!, ...request });
    }

    #take(message: unknown): Status {
        this.failure = undefined;
        // two connections may deliver out of order
        if (!this.status?.claim) this.status = v.parse(statusSchema, message);
        return this.status;
    }
}
