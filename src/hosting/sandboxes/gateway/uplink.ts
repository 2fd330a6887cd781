/** Answers one sandbox's internet. That outlasts a page's connection, so that a reload interrupts no download. */
import { delay, within } from "../../../shared/async/abort";
import { deferred } from "../../../shared/async/deferred";
import { messageOf } from "../../../shared/errors";
import { GuestNetwork } from "../../gateway/guest-network";
import { serveInternet, type InternetSources } from "../internet/serve-internet";
import type { Sandbox } from "../pool/sandbox";

/** Milliseconds before a session that has ended is opened again. */
const PAUSE = 2_000;
/** Milliseconds that a page waits for the session. A student can stop the agent, and must still get a terminal. */
const HANDSHAKE = 10_000;

export class Uplink {
    readonly network = new GuestNetwork();
    readonly #end = new AbortController();
    #opened: Promise<void> | undefined;
    #pages = 0;
    #hasWarned = false;

    constructor(
        private readonly sandbox: Sandbox,
        private readonly sources: InternetSources,
        private readonly tell: (text: string) => void,
    ) {
        sandbox.lifetime.add(() => this.#end.abort());
    }

    /**
     * Resolves when requests are answered, since earlier ones would fail. Keeps a session open until `signal` aborts. After
     * that it is not renewed: another gateway may have the page.
     */
    async hold(signal: AbortSignal): Promise<void> {
        signal.throwIfAborted();
        this.#pages++;
        signal.addEventListener("abort", () => this.#pages--);
        await this.#open();
    }

    #open(): Promise<void> {
        if (this.#opened) return this.#opened;
        const { signal } = this.#end;
        const opening = this.sandbox.open({ op: "internet", sole: false });
        const serving = deferred<void>();
        void opening
            .then(async ({ link }) => {
                await serveInternet(await link.unframed(), this.network, this.sources, signal, serving.resolve).catch(
                    (thrown: unknown) => this.#warn(thrown),
                );
                link.close();
            })
            .catch(() => undefined) // `hold` rejects with it
            .then(async () => {
                serving.resolve();
                await delay(PAUSE, signal);
                this.#opened = undefined;
                if (this.#pages > 0) await this.#open();
            })
            .catch(() => undefined); // the sandbox has ended, or the next attempt follows
        return (this.#opened = opening.then(() =>
            within(serving.promise, HANDSHAKE, "The handshake").catch(() => undefined),
        ));
    }

    #warn(thrown: unknown): void {
        if (this.#end.signal.aborted || this.#hasWarned) return;
        this.#hasWarned = true;
        this.tell(
            `The downloads of ${this.sandbox.container.name} were interrupted: ${JSON.stringify(messageOf(thrown).slice(0, 300))}`,
        );
    }
}
