/**
 * What a check found stands below the step's text, often below the edge of the pane. This brings the first failed line into view,
 * but never moves the text while the student types there, nor, after a check that nobody asked for, when they have scrolled
 * since their command ended.
 */
import type { Stop } from "../../../shared/async/lifetime";
import type { Signal } from "../../../shared/state/store";
import type { StepState } from "../../../course/runner/runner";

const isTextField = (target: EventTarget | null) => target instanceof HTMLInputElement && target.type === "text";

export class FirstFailure {
    #step = "";
    #results: readonly unknown[] | undefined;
    /** The student has pressed Check. */
    #asked = false;
    #typing = false;
    /** Where the lesson stood when the last command ended; undefined once the student has answered something. */
    #place: number | undefined;

    /** `commands`: those that end in a terminal. */
    constructor(private readonly commands: Pick<Signal<unknown>, "listen">) {}

    readonly watch = (lesson: HTMLElement): Stop => {
        const typed = ({ target }: Event) => {
            this.#typing ||= isTextField(target);
            this.#place = undefined;
        };
        const left = () => (this.#typing = false);
        const pressed = ({ key }: KeyboardEvent) => key === "Enter" && left();
        lesson.addEventListener("input", typed);
        lesson.addEventListener("focusout", left);
        lesson.addEventListener("keydown", pressed);
        const stop = this.commands.listen(() => (this.#place = lesson.scrollTop));
        return () => {
            stop();
            lesson.removeEventListener("input", typed);
            lesson.removeEventListener("focusout", left);
            lesson.removeEventListener("keydown", pressed);
        };
    };

    /** Call it when the page shows a change of the open step. */
    follow(lesson: HTMLElement, step: string, state: StepState): void {
        if (state.kind === "checking") {
            this.#asked = true;
            return;
        }
        const results = state.kind === "locked" ? undefined : state.results;
        const isNew = step === this.#step && results !== this.#results;
        const wanted = !this.#typing && (this.#asked || lesson.scrollTop === this.#place);
        [this.#step, this.#results, this.#asked] = [step, results, false];
        if (isNew && wanted)
            lesson.querySelector(".results > :is(.fail, .error, .predicted)")?.scrollIntoView({ block: "nearest" });
    }
}
