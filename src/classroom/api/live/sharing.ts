/**
 * A student's side of being watched. The page keeps its own record of the student's clicks, and sends or types nothing
 * without them, whatever the server says. So "Stop" works at once, even on a connection that is stuck.
 */
import type { Stop } from "../../../shared/async/lifetime";
import { Store } from "../../../shared/state/store";
import { FileSender } from "./file-sender";
import type { FromStudent, WatchState } from "./protocol";
import { ScreenSender } from "./screen-sender";
import type { SharedDesk } from "./shared-desk";
import type { LiveSocket } from "./socket";

export interface SharingState extends WatchState {
    /** False while the student is only asked, or has agreed in another tab. */
    isHere: boolean;
}

interface Consent {
    watch: string;
    desk: SharedDesk;
    mayType: boolean;
    stop: Stop;
}

export class Sharing extends Store<SharingState | undefined> {
    #consent: Consent | undefined;
    /** The id of the last request that the student has ended. The server may not know yet. */
    #ended: string | undefined;

    constructor(private readonly socket: Pick<LiveSocket<FromStudent>, "send" | "isBehind">) {
        super(undefined);
    }

    /** What the server says; null also when the connection is lost. */
    update(watch: WatchState | null): void {
        if (!watch || watch.id !== this.#consent?.watch) this.#withdraw();
        if (!watch || watch.id === this.#ended) return this.set(undefined);
        const consent = this.#consent;
        if (consent && watch.stage === "watching") consent.mayType = false;
        const stage = consent && !consent.mayType && watch.stage === "typing" ? "watching" : watch.stage;
        this.set({ ...watch, stage, isHere: consent !== undefined });
    }

    allowWatching(desk: SharedDesk): void {
        const { socket, state } = this;
        if (state?.stage !== "asked" || this.#consent) return;
        socket.send({ kind: "allow-watching", watch: state.id, lesson: desk.lesson });
        const sender = new ScreenSender(socket, () => desk.snapshot());
        const files = new FileSender(socket);
        const unfollow = desk.follow({
            onOutput: text => sender.write(text),
            onRedraw: () => sender.redraw(),
            onFile: file => files.show(file),
            onLesson: lesson => socket.send({ kind: "lesson", lesson }),
        });
        sender.redraw();
        const stop = (): void => {
            unfollow();
            sender.stop();
            files.stop();
        };
        this.#consent = { watch: state.id, desk, mayType: false, stop };
        this.set({ ...state, stage: "watching", isHere: true });
    }

    allowTyping(): void {
        const [state, consent] = [this.state, this.#consent];
        if (state?.stage !== "asked-to-type" || !consent) return;
        if (consent.desk.isGraded) return this.stopTyping();
        consent.desk.showTerminal();
        consent.mayType = true;
        this.socket.send({ kind: "allow-typing", watch: state.id });
        this.set({ ...state, stage: "typing" });
    }

    stopTyping({ isHidden = false } = {}): void {
        if (!this.state) return;
        if (this.#consent) this.#consent.mayType = false;
        this.socket.send({ kind: "stop-typing", watch: this.state.id, isHidden });
        this.set({ ...this.state, stage: "watching" });
    }

    stopWatching(): void {
        if (!this.state) return;
        this.#ended = this.state.id;
        this.socket.send({ kind: "stop-watching", watch: this.state.id });
        this.update(null);
    }

    /** The watcher's keys. */
    type(text: string): void {
        const [state, consent] = [this.state, this.#consent];
        if (!state || !consent?.mayType) return;
        if (consent.desk.isGraded) this.stopTyping();
        else if (!consent.desk.isTerminalVisible) this.stopTyping({ isHidden: true });
        else consent.desk.type(text, state.staff);
    }

    #withdraw(): void {
        this.#consent?.stop();
        this.#consent = undefined;
    }
}
