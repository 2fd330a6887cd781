/** A board's side of watching a student. It lasts for one consent; after its end, staff must ask again. */
import { Store } from "../../../shared/state/store";
import {
    LIVE_LIMITS,
    type FileMessage,
    type FromWatcher,
    type ToWatcher,
    type WatchBlocker,
    type WatchStage,
} from "./protocol";
import { RemoteTerminal } from "./remote-terminal";
import type { Connect, LiveSocket } from "./socket";

export type WatcherState =
    | { stage: WatchStage; mayType: boolean; blocker?: WatchBlocker | undefined; file: FileMessage["file"] }
    | { stage: "ended"; why: string };

export class Watcher extends Store<WatcherState> {
    readonly terminal = new RemoteTerminal();
    readonly #socket: LiveSocket<FromWatcher>;

    /** `ticket`: from `board/watch`. */
    constructor(connect: Connect, ticket: string) {
        super({ stage: "asked", mayType: false, file: null });
        this.#socket = connect<ToWatcher, FromWatcher>(ticket, {
            onMessage: message => this.#take(message),
            onEnd: (why = "The connection to the class server was lost, or a proxy does not pass WebSockets.") =>
                this.set({ stage: "ended", why }),
        });
    }

    askToType(): void {
        this.#socket.send({ kind: "ask-to-type" });
    }

    /** False if it is too long. None of it is typed then, since half a command could do harm. */
    type(text: string): boolean {
        if (text.length > LIVE_LIMITS.keys) return false;
        if (this.state.stage === "typing") this.#socket.send({ kind: "keys", text });
        return true;
    }

    close(): void {
        this.#socket.close();
    }

    #take(message: ToWatcher): void {
        const { state } = this;
        if (state.stage === "ended") return;
        if (message.kind === "stage")
            this.set({ ...state, stage: message.stage, mayType: message.mayType, blocker: message.blocker });
        else if (message.kind === "file") this.set({ ...state, file: message.file });
        else this.terminal.push(message);
    }
}
