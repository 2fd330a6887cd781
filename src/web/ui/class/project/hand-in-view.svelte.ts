/** The state of a project's buttons. It outlasts the lesson's pane, which a phone replaces with the terminal. */
import { guestRemote } from "../../../../shared/domain/class-git";
import { textWithAdviceOf } from "../../../../shared/errors";
import type { Translatable } from "../../../../shared/i18n/message";
import type { LessonView } from "../../lesson/lesson-view.svelte";
import type { Workbench } from "../../workbench.svelte";
import type { ClassView } from "../class-view.svelte";
import { handIn, update, type Outcome, type ProjectServer } from "./hand-in";
import { inTerminal } from "./terminal-host.svelte";
import { replaceQuestion, type Offer, type Repository } from "./words";

export type Action = "hand-in" | "update";

export type HandInState =
    | { kind: "idle" }
    | { kind: "running"; action: Action; stop: () => void }
    | { kind: "done"; outcome: Outcome }
    | { kind: "failed"; action: Action; problem: Translatable };

export class HandInView {
    state = $state.raw<HandInState>({ kind: "idle" });
    readonly #lesson: LessonView;
    readonly #server: ProjectServer;

    constructor(
        private readonly workbench: Workbench,
        private readonly view: ClassView,
    ) {
        this.#lesson = workbench.lesson;
        const { id } = this.#lesson.lesson;
        this.#server = {
            load: () => view.loadOwnWork(id),
            submit: ({ commit, cost }) => view.classroom.submit(id, commit, cost),
        };
    }

    /** Never rejects. */
    async run(action: Action): Promise<void> {
        if (this.state.kind === "running") return;
        const { workbench } = this;
        const stopped = new AbortController();
        this.state = { kind: "running", action, stop: () => stopped.abort() };
        try {
            const { student, name } = this.view.member!.view!;
            const remote = guestRemote(this.#lesson.lesson.id);
            const origin = { remote, student, name, aside: `/var/tmp/git-${Date.now()}` };
            const outcome = await inTerminal(workbench, stopped.signal, host =>
                action === "hand-in" ? handIn(host, origin, this.#server) : update(host, origin),
            );
            this.state = { kind: "done", outcome };
        } catch (thrown) {
            this.state = stopped.signal.aborted
                ? { kind: "idle" }
                : { kind: "failed", action, problem: textWithAdviceOf(thrown) };
        }
        if (workbench.lesson === this.#lesson) workbench.panes.show("lesson");
    }

    /** Asks first. Rejects with a DrydockError. */
    async replace(repository: Repository, offer: Offer): Promise<void> {
        if (!(await this.workbench.question.ask(replaceQuestion(repository, offer)))) return;
        await this.#server.submit(offer);
        await this.#server.load();
        if (this.state.kind === "done") this.state = { kind: "idle" };
    }
}

const views = new WeakMap<LessonView, HandInView>();

/** That of the open lesson. */
export function handInViewOf(workbench: Workbench, inClass: ClassView): HandInView {
    const view = views.get(workbench.lesson) ?? new HandInView(workbench, inClass);
    views.set(workbench.lesson, view);
    return view;
}
