/** The commands that go on in the student's terminals: whoever opens the shells tells, and the checks look. */
import type { RunningCommand } from "../checks/check";

interface Going extends Omit<RunningCommand, "printed"> {
    printed(): string;
}

export class RunningCommands {
    /** By the shell that runs it: a terminal may get a new shell before the old one has ended. */
    readonly #going = new Map<object, Going>();

    started(shell: object, command: Going): void {
        this.#going.set(shell, command);
    }

    ended(shell: object): void {
        this.#going.delete(shell);
    }

    /** In the order in which they were started. */
    list(): RunningCommand[] {
        return [...this.#going.values()].map(going => ({ ...going, printed: going.printed() }));
    }
}
