/** Whether `npm start` may fetch images and packages through this computer. Only a click in the page decides that. */
import { deferred, type Deferred } from "../../../shared/async/deferred";
import { Store } from "../../../shared/state/store";
import type { MirrorChoice } from "./offered-mirror";

export class MirrorConsent {
    readonly choice: Store<MirrorChoice>;
    readonly isAsking = new Store(false);
    #answer: Deferred<boolean> | undefined;

    /** `save` remembers an answer. */
    constructor(
        choice: MirrorChoice,
        private readonly save: (choice: MirrorChoice) => void,
    ) {
        this.choice = new Store(choice);
    }

    async ask(): Promise<boolean> {
        if (this.choice.state !== "unasked") return this.choice.state === "on";
        this.#answer ??= deferred();
        this.isAsking.set(true);
        return this.#answer.promise;
    }

    choose(on: boolean): void {
        this.choice.set(on ? "on" : "off");
        this.save(this.choice.state);
        this.isAsking.set(false);
        this.#answer?.resolve(on);
    }
}
