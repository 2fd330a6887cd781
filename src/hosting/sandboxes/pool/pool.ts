/** Keeps sandboxes warm and hands them out, one for each owner, in the order of the requests. */
import { randomUUID } from "node:crypto";
import type { TimeLimit } from "../../../machine/remote/protocol";
import { abortable, delay } from "../../../shared/async/abort";
import { deferred, type Deferred } from "../../../shared/async/deferred";
import { oneAtATime } from "../../../shared/async/exclusively";
import type { SandboxOffer } from "../../../shared/domain/sandbox-offer";
import { DrydockError, messageOf } from "../../../shared/errors";
import { specId, type Driver } from "../drivers/driver";
import { endedError, full, noStart, type EndReason } from "../errors";
import type { Claimant } from "../launcher/link";
import { offerOf, type Status } from "../launcher/status";
import type { SandboxOverview } from "../service";
import { Inventory, type GroupSettings } from "./inventory";
import type { Sandbox } from "./sandbox";

export interface PoolSettings extends GroupSettings {
    /** Free sandboxes to keep ready. */
    warm: number;
    /** Milliseconds. */
    limits: Record<TimeLimit, number>;
}

interface Waiter extends Claimant {
    result: Deferred<Sandbox>;
    onPosition(position: number): void;
    position: number;
    isClaiming: boolean;
}

/** Milliseconds between two lists: at least, while something starts or waits, and otherwise. */
const [SOONEST, BUSY, CALM] = [50, 500, 5_000];

/** Milliseconds after a failure in which the pool is not refilled. */
const BACKOFF = 15_000;

/** Milliseconds that a request waits for launchers that have not said whose they are. */
const DISCOVERY = 5_000;

export class Pool {
    /** Starts that have failed, and calls to the engine. */
    failures = 0;
    readonly #inventory: Inventory;
    readonly #inTurn = oneAtATime();
    #queue = new Set<Waiter>();
    readonly #running: Promise<void>;
    #wake = deferred<void>();
    #nextRefresh: Promise<void> | undefined;
    #failure: { error: DrydockError; at: number } | undefined;
    #isChecked = false;
    #isClosed = false;

    /** `tell` is for the operator. */
    constructor(
        private readonly driver: Driver,
        private readonly settings: PoolSettings,
        private readonly tell: (text: string) => void,
    ) {
        this.#inventory = new Inventory(driver, settings, {
            changed: () => this.#wake.resolve(),
            failed: error => this.#fail(error),
        });
        this.#running = this.#run();
    }

    /** Waits for one sandbox with these settings to pass its checks. Call it first. Rejects with the reason why none does. */
    async check(): Promise<SandboxOffer> {
        for (let told: string | undefined; ; await delay(SOONEST)) {
            if (this.#failure) throw this.#failure.error;
            const status = this.#checkedStatus();
            if (status) {
                this.#isChecked = true;
                return offerOf(status);
            }
            const { problem } = this.overview();
            if (problem && problem !== told) this.tell(`Waiting for a sandbox: ${(told = problem)}`);
        }
    }

    /** The claimant's own, if it still runs. `isCertain` is false if a launcher does not respond. Rejects as the driver does. */
    async find({ owner, guest }: Claimant): Promise<{ sandbox: Sandbox | undefined; isCertain: boolean }> {
        const own = (): Sandbox | undefined => this.#ownedBy(owner).find(({ claim }) => claim!.guest === guest);
        const unknown = (): Sandbox[] =>
            this.#inventory.alive.filter(one => one.container.state === "running" && !one.status);
        if (!own()) await this.#refresh(); // another gateway may have started it
        const asked = unknown();
        const isCertain = (): boolean => !unknown().some(one => asked.includes(one));
        for (const end = Date.now() + DISCOVERY; !own() && !isCertain() && Date.now() < end;) await delay(SOONEST);
        return { sandbox: own(), isCertain: isCertain() };
    }

    /**
     * A new sandbox, in place of any that the owner has. `onPosition` as in the message "queued". Rejects with
     * "gateway.full", "gateway.no-start", "gateway.taken-over" or the signal's reason.
     */
    async claim(
        claimant: Claimant,
        signal: AbortSignal,
        onPosition: Waiter["onPosition"] = () => undefined,
    ): Promise<Sandbox> {
        signal.throwIfAborted();
        for (const earlier of this.#queue)
            if (earlier.owner === claimant.owner) this.#refuse(earlier, endedError("taken-over"));
        const replaced = this.#ownedBy(claimant.owner);
        const inUse = this.#inventory.alive.filter(({ claim }) => claim).length - replaced.length;
        if (inUse + this.#queue.size >= 2 * this.settings.max) throw full();
        for (const sandbox of replaced) void this.remove(sandbox, "taken-over");
        const waiter: Waiter = { ...claimant, result: deferred(), onPosition, position: 0, isClaiming: false };
        // a restart does not cost a student their place
        this.#queue = new Set(replaced.length > 0 ? [waiter, ...this.#queue] : [...this.#queue, waiter]);
        this.#wake.resolve();
        return abortable(waiter.result.promise, signal).finally(() => this.#queue.delete(waiter));
    }

    /** Never rejects. */
    remove(sandbox: Sandbox, reason?: EndReason): Promise<void> {
        return this.#inventory.remove(sandbox, reason);
    }

    /** False if the owner has none. */
    async end(owner: string, reason: EndReason): Promise<boolean> {
        return (await Promise.all(this.#ownedBy(owner).map(sandbox => this.remove(sandbox, reason)))).length > 0;
    }

    overview(): SandboxOverview {
        const { alive, free, ready } = this.#inventory;
        const blocked = free.map(
            ({ container, failure }) =>
                container.problem ?? (failure instanceof DrydockError ? messageOf(failure) : undefined),
        );
        return {
            claimed: alive.flatMap(({ claim, container: { name } }) =>
                claim ? [{ owner: claim.owner, name, since: claim.since }] : [],
            ),
            waiting: [...this.#queue].filter(({ position }) => position > 0).map(({ owner }) => owner),
            ready: ready.length,
            max: this.settings.max,
            problem: this.#hasFailedWithin(4 * BACKOFF) ? this.#failure!.error.message : blocked.find(Boolean),
        };
    }

    /** Removes the free sandboxes. Those of students keep running. */
    async close(): Promise<void> {
        this.#isClosed = true;
        this.#wake.resolve();
        for (const waiter of this.#queue) this.#refuse(waiter, new Error("the gateway is closing"));
        await this.#running;
        await this.#inventory.settled();
        // whatever fails here exits by itself when nobody watches it
        await this.#refresh().catch(() => undefined);
        await Promise.allSettled(
            this.#inventory.free.map(async sandbox => {
                // claimed first, so that no other gateway gives it to a student meanwhile
                if (await sandbox.claimFor({ owner: randomUUID(), guest: "" }, { idle: 0, hidden: 0, total: 0 }))
                    await this.remove(sandbox);
            }),
        );
        await this.#inventory.settled();
        for (const sandbox of this.#inventory.alive) sandbox.lifetime.end();
        this.driver.close();
    }

    /** Of a sandbox that satisfies `check`. */
    #checkedStatus(): Status | undefined {
        const spec = specId(this.settings.spec);
        const reported = this.#inventory.alive.flatMap(({ status }) => (status?.report ? [status] : []));
        // with no room for a new one, students must still get back to theirs
        return reported.find(one => one.spec === spec || reported.length >= this.settings.max);
    }

    #ownedBy(owner: string): Sandbox[] {
        return this.#inventory.alive.filter(({ claim }) => claim?.owner === owner);
    }

    /** Callers share a list that has not been requested yet. */
    #refresh(): Promise<void> {
        return (this.#nextRefresh ??= this.#inTurn(() => {
            this.#nextRefresh = undefined;
            return this.#inventory.refresh();
        }));
    }

    async #run(): Promise<void> {
        const inventory = this.#inventory;
        while (!this.#isClosed) {
            const wake = (this.#wake = deferred());
            try {
                await this.#refresh();
                this.#endDuplicates();
                this.#serveQueue();
            } catch (thrown) {
                inventory.fail(thrown);
            }
            const isBusy = this.#queue.size > 0 || inventory.expected > inventory.ready.length;
            const timer = setTimeout(() => wake.resolve(), isBusy ? BUSY : CALM);
            await Promise.all([wake.promise, delay(SOONEST)]);
            clearTimeout(timer);
        }
    }

    /** Two gateways can each give an owner a sandbox at the same moment. Both then keep the same one. */
    #endDuplicates(): void {
        const owners = new Set<string>();
        const newestFirst = this.#inventory.alive
            .filter(({ claim }) => claim)
            .sort(
                (one, other) =>
                    other.claim!.since - one.claim!.since || (one.container.id < other.container.id ? -1 : 1),
            );
        for (const sandbox of newestFirst) {
            if (owners.has(sandbox.claim!.owner)) void this.remove(sandbox, "taken-over");
            owners.add(sandbox.claim!.owner);
        }
    }

    #serveQueue(): void {
        if (this.#isClosed) return;
        const inventory = this.#inventory;
        const waiting = [...this.#queue].filter(({ isClaiming }) => !isClaiming);
        for (const sandbox of inventory.ready.slice(0, waiting.length)) void this.#hand(sandbox, waiting.shift()!);
        const forCheck = this.#isChecked || this.#checkedStatus() ? 0 : 1;
        const warm = this.#hasFailedWithin(BACKOFF) ? 0 : Math.max(this.settings.warm, forCheck);
        // one that cannot be reached, as on a lost node, is no reason to start fewer
        const lost = this.#isChecked ? inventory.free.filter(({ failure }) => failure).length : 0;
        inventory.start(warm + waiting.length + Math.min(lost, warm + waiting.length) - inventory.expected);
        const coming =
            inventory.expected +
            inventory.ending -
            inventory.free.filter(one => one.failure ?? one.container.problem).length;
        waiting.forEach((waiter, index) => {
            const position = Math.max(0, index + 1 - coming);
            if (position !== waiter.position) waiter.onPosition((waiter.position = position));
        });
    }

    async #hand(sandbox: Sandbox, waiter: Waiter): Promise<void> {
        waiter.isClaiming = true;
        // after a failure the waiter gets the next one
        const isOurs = await sandbox.claimFor(waiter, this.settings.limits).catch(() => false);
        waiter.isClaiming = false;
        if (!isOurs) this.#wake.resolve();
        else if (this.#queue.delete(waiter)) waiter.result.resolve(sandbox);
        else await this.remove(sandbox);
    }

    #refuse(waiter: Waiter, error: Error): void {
        this.#queue.delete(waiter);
        waiter.result.reject(error);
    }

    #hasFailedWithin(milliseconds: number): boolean {
        return this.#failure !== undefined && Date.now() - this.#failure.at < milliseconds;
    }

    /** Each failure turns away one of those for whom a sandbox was starting, so nobody waits for ever. */
    #fail(error: DrydockError): void {
        const isRepeated = this.#hasFailedWithin(4 * BACKOFF) && error.message === this.#failure!.error.message;
        if (this.#isChecked && !isRepeated) this.tell(`${error.message} ${error.advice}`);
        this.failures++;
        this.#failure = { error, at: Date.now() };
        const waiter = [...this.#queue].findLast(({ position, isClaiming }) => position === 0 && !isClaiming);
        if (waiter) this.#refuse(waiter, noStart(error));
    }
}
