/** Whether the mirror of `npm start` and the relay may be used. Only a click in the page decides that. */
import { deferred, type Deferred } from "../../../shared/async/deferred";
import { Store } from "../../../shared/state/store";
import type { MirrorChoice } from "./offered-mirror";

export class MirrorConsent {
    readonly choice: Store<MirrorChoice>;
    readonly isAsking = new Store(false);
    #answer: Deferred<boolean> | undefined;
    /** By the imported courses that they were given for; "" for none. */
    readonly #choices = new Map<string, MirrorChoice>();
    #imported = "";

    /** `save` remembers an answer. `isLink`: the page is that of an opened link. */
    constructor(
        choice: MirrorChoice,
        private readonly save: (choice: MirrorChoice) => void,
        private readonly isLink = false,
    ) {
        this.choice = new Store(choice);
        this.#choices.set("", choice);
    }

    /** The answer is about code that the student may not know. */
    get isForOthers(): boolean {
        return this.isLink || this.#imported !== "";
    }

    /** A machine that has run imported courses needs an answer of its own, which lasts only as long as the page. */
    setImported(courses: readonly string[]): void {
        const imported = courses.join(" ");
        if (imported === this.#imported) return;
        this.#imported = imported;
        this.choice.set(this.#choices.get(imported) ?? "unasked");
        this.#settle(false);
    }

    async ask(): Promise<boolean> {
        if (this.choice.state !== "unasked") return this.choice.state === "on";
        this.#answer ??= deferred();
        this.isAsking.set(true);
        return this.#answer.promise;
    }

    choose(on: boolean): void {
        this.choice.set(on ? "on" : "off");
        this.#choices.set(this.#imported, this.choice.state);
        if (this.#imported === "") this.save(this.choice.state);
        this.#settle(on);
    }

    #settle(on: boolean): void {
        this.isAsking.set(false);
        this.#answer?.resolve(on);
        this.#answer = undefined;
    }
}
