/** Where the student arrives in a lesson: a heading that is scrolled to and focused as soon as it is on show. */
import { tick } from "svelte";

export interface Place {
    /** undefined: the lesson's own heading. */
    step: string | undefined;
    focus: boolean;
}

export class Arrival {
    #wanted: Place | undefined;

    /** `instead`: for a page without headings; returns whether there is nothing else to do. */
    constructor(private readonly instead: (focus: boolean) => boolean) {}

    at(place: Place): void {
        this.#wanted = place;
        void tick().then(() => this.shown());
    }

    /** The lesson's pane is built anew, and would begin at the top. */
    returnTo(step: string | undefined): void {
        this.#wanted ??= { step, focus: false };
    }

    /** The headings may be there now. */
    shown(): void {
        if (!this.#wanted) return;
        const { step, focus } = this.#wanted;
        if (this.instead(focus)) {
            this.#wanted = undefined;
            return;
        }
        const section = document.getElementById(step === undefined ? "lesson" : `step-${step}`);
        const heading = section?.querySelector<HTMLElement>(step === undefined ? "h1" : "h2 button");
        if (!section || !heading) return;
        this.#wanted = undefined;
        if (step !== undefined) section.scrollIntoView({ block: "start" });
        if (focus) heading.focus({ preventScroll: step !== undefined });
    }
}
