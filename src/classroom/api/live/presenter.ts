/** Shows a page's terminal to the class or a section, and resumes after a lost connection. */
import { Lifetime } from "../../../shared/async/lifetime";
import { DrydockError, messageOf, textWithAdviceOf } from "../../../shared/errors";
import { Store } from "../../../shared/state/store";
import { translate } from "../../../shared/i18n/translate";
import { isTemporary } from "../refusals";
import type { TerminalMessage, ToPresenter } from "./protocol";
import { ScreenSender } from "./screen-sender";
import type { SharedDesk } from "./shared-desk";
import type { Connect } from "./socket";

/** Milliseconds. */
const RETRY = 2_000;

export type PresenterState = { kind: "off"; why?: string } | { kind: "connecting" | "on" };

export class Presenter extends Store<PresenterState> {
    #attempt = new Lifetime();

    /** `ticket` resolves to one from `board/present` for `section`, which is null for the whole class. */
    constructor(
        private readonly connect: Connect,
        private readonly ticket: () => Promise<string>,
        readonly section: string | null = null,
    ) {
        super({ kind: "off" });
    }

    /** Never rejects. */
    async start(desk: Pick<SharedDesk, "snapshot" | "follow">): Promise<void> {
        this.#attempt.end();
        const attempt = (this.#attempt = new Lifetime());
        let isOver = false;
        attempt.add(() => (isOver = true));
        const retry = (): void => {
            this.set({ kind: "connecting" });
            const timer = setTimeout(() => void this.start(desk), RETRY);
            attempt.add(() => clearTimeout(timer));
        };
        this.set({ kind: "connecting" });
        try {
            const ticket = await this.ticket();
            if (isOver) return;
            const socket = this.connect<ToPresenter, TerminalMessage>(ticket, {
                onMessage: () => {
                    const sender = new ScreenSender(socket, () => desk.snapshot());
                    attempt.add(() => sender.stop());
                    attempt.add(desk.follow({ onOutput: text => sender.write(text), onRedraw: () => sender.redraw() }));
                    sender.redraw();
                    this.set({ kind: "on" });
                },
                onEnd: why => (why === undefined ? retry() : this.stop(why)),
            });
            attempt.add(() => socket.close());
        } catch (thrown) {
            if (isOver) return;
            if (!(thrown instanceof DrydockError)) this.stop(messageOf(thrown));
            else if (isTemporary(thrown.code)) retry();
            else this.stop(translate(textWithAdviceOf(thrown)));
        }
    }

    stop(why?: string): void {
        this.#attempt.end();
        this.set({ kind: "off", why });
    }
}
