/** The VM that the entry chunk has started on a guess. It is stopped as soon as it turns out to be the wrong one. */
import { checkpointOwner } from "../../../course/format/cluster-setup/checkpoint-stem";
import type { Lesson } from "../../../course/format/lesson";
import { needsOf, suffices } from "../session/machine-needs";
import type { Opening } from "../startup/opening";
import type { Starting } from "../startup/starting";

/** The name of the lesson's prebuilt checkpoint. */
export const preparedFor = ({ start }: Opening, lesson: Lesson): string | undefined =>
    start.machines[checkpointOwner(lesson) ?? ""]?.prepared;

export class FirstMachine {
    #starting: Promise<Starting | undefined>;

    constructor(opening: Opening, lesson: Lesson) {
        this.#starting = opening.first;
        // it may be that of a lesson that is gone, or not what a lesson of another course needs
        const fits =
            suffices(opening.needs, needsOf(lesson)) && opening.needs.prepared === preparedFor(opening, lesson);
        if (opening.lesson !== lesson.id || !fits) this.stop();
    }

    /** undefined: there was none, or it has been stopped. */
    get starting(): Promise<Starting | undefined> {
        return this.#starting;
    }

    stop(): void {
        this.stopUnless(() => false);
    }

    stopUnless(isWanted: (starting: Starting) => boolean): void {
        this.#starting = this.#starting.then(starting =>
            !starting || isWanted(starting) ? starting : void starting.machine.stop(),
        );
    }
}
