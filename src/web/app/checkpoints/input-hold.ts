/**
 * Holds back terminal input from the start of a step until the VM has paused for that step's checkpoint. There is no
 * time limit, which would lose the checkpoint on a slow computer: the terminal says what it waits for, and the student
 * can skip it.
 */
import { Store } from "../../../shared/state/store";

/** True while input is held. */
export class InputHold extends Store<boolean> {
    readonly #holds = new Set<{ skipped: boolean }>();

    constructor() {
        super(false);
    }

    /** Holds input until the returned function is called. That returns false if the hold was skipped. */
    hold(): () => boolean {
        const hold = { skipped: false };
        this.#holds.add(hold);
        this.set(true);
        return () => {
            this.#holds.delete(hold);
            this.set(this.#holds.size > 0);
            return !hold.skipped;
        };
    }

    /** Lets input through now. The checkpoints that it was held for are not saved. */
    skip(): void {
        for (const hold of this.#holds) hold.skipped = true;
        this.#holds.clear();
        this.set(false);
    }
}
