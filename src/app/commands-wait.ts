/** While the machine is about to be kept as it is now, commands wait: a later one does not belong to that moment. */
import { Store, type Signal } from "../base/store";

/** Milliseconds. A terminal that takes no Enter for longer would seem to be broken. */
const MOST = 5_000;

/** True while commands wait. */
export class CommandsWait extends Store<boolean> {
    #holds = 0;
    #inputs = 0;

    /** `typed`: input has reached a terminal's shell. */
    constructor(typed: Pick<Signal<unknown>, "listen">) {
        super(false);
        typed.listen(() => this.#inputs++);
    }

    /**
     * Commands wait until the returned function is called, but not for ever. It tells whether none can have begun: they
     * all have waited, or nothing has been typed.
     */
    hold(): () => boolean {
        const inputs = this.#inputs;
        let held = true;
        const release = () => {
            const inTime = held;
            held = false;
            clearTimeout(timer);
            if (inTime) this.set(--this.#holds > 0);
            return inTime || this.#inputs === inputs;
        };
        const timer = setTimeout(release, MOST);
        this.#holds++;
        this.set(true);
        return release;
    }
}
