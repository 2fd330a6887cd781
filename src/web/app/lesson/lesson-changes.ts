/**
 * The state machine that follows the page's address to other lessons, drills, links and the studio. Every route passes
 * through the same states; route.ts decides what happens in each.
 *
 *     shown, covered -> planning -> confirming -> saving -> warning -> going -> shown, or unloading
 *
 * A "no", an error or a newer address leads back to "shown", with nothing changed.
 */
import { t } from "../../../shared/i18n/translate";
import type { Stop } from "../../../shared/async/lifetime";
import { Store } from "../../../shared/state/store";
import type { Lesson } from "../../../course/format/lesson";
import { usesFiles } from "../../../course/format/requirements/uses-files";
import type { KeptPoints } from "../../../machine/checkpoints";
import type { Workbench } from "../../ui/workbench.svelte";
import { explain } from "../../ui/common/explain";
import {
    addressOf,
    isLinkAddress,
    isStudioAddress,
    parseAddress,
    parsePageAddress,
    type LessonAddress,
} from "../../ui/routes/address";
import { lessonTranslations } from "../../ui/translation/lesson-translations.svelte";
import type { MachineKeeper } from "../checkpoints/checkpoint-saver";
import { resumePoint } from "../checkpoints/last-checkpoint";
import type { Lessons, LoadedLesson } from "../courses/lessons";
import type { PageDrill } from "../practice/page-drill";
import type { PagePlacement } from "../server-guest/page-placement";
import type { ServerGuest } from "../server-guest/server-guest";
import { needsOf } from "../session/machine-needs";
import type { Session } from "../session/session";
import type { LessonTabs } from "../tabs/lesson-tabs";
import type { AddressBar } from "./address-bar";
import type { LessonInHand } from "./open-lesson";
import {
    confirmationOf,
    endsAttempt,
    planRoute,
    warningOf,
    type Arrival,
    type Origin,
    type Route,
    type Unsaved,
} from "./route";

export type RouteState =
    | { kind: "shown" }
    /** A page outside the lessons is shown over the lesson, which stays as it is. */
    | { kind: "covered" }
    | { kind: "planning"; wanted: LessonAddress }
    | { kind: "confirming" | "saving" | "warning" | "going"; route: Route }
    | { kind: "unloading" };

type Underway = Exclude<RouteState, { kind: "shown" | "covered" | "unloading" }>;

const isUnderway = (state: RouteState): state is Underway => "wanted" in state || "route" in state;

export interface LessonChangesOptions {
    lessons: Pick<Lessons, "load">;
    /** undefined: the browser stores nothing, so there is nothing that another tab could overwrite. */
    tabs: Pick<LessonTabs, "claim" | "show"> | undefined;
    /** Opens a lesson for the first time. */
    open(loaded: LoadedLesson): Promise<LessonInHand>;
    workbench: Pick<Workbench, "showStartPage" | "change" | "openStep" | "saveOrStay"> & {
        notices: Pick<Workbench["notices"], "say" | "problem">;
        question: Pick<Workbench["question"], "ask">;
        editor: Pick<Workbench["editor"], "saveAll">;
        terminals: Pick<Workbench["terminals"], "restartAll">;
    };
    session: Pick<Session, "change" | "restart" | "needs"> & Partial<Pick<Session, "hasRealImages">>;
    /** undefined: the guest runs on a server. */
    keeper: Pick<MachineKeeper, "unsaved" | "continues" | "flush" | "changeLesson" | "leave"> | undefined;
    openPoints: () => Promise<KeptPoints>;
    remote?: Pick<ServerGuest, "forget"> | undefined;
    /** Only where the server offers sandboxes. */
    placement?: Pick<PagePlacement, "onServer" | "moveQuestion" | "move" | "lessonChanged"> | undefined;
    /** Set if the page shows a drill. */
    drill?: Pick<PageDrill, "outcome" | "idle"> | undefined;
    address: AddressBar;
    /** The lesson that is open. */
    present: LessonInHand;
    /** The lesson for an address that names none. */
    first: string;
}

export class LessonChanges {
    readonly state = new Store<RouteState>({ kind: "shown" });
    readonly #options: LessonChangesOptions;
    /** Lessons opened since the page was loaded: each continues where it was left. */
    readonly #opened = new Map<string, LessonInHand>();
    #present: LessonInHand;
    #turn: Promise<void> = Promise.resolve();
    #stopFollowingStep: Stop;

    constructor(options: LessonChangesOptions) {
        this.#options = options;
        this.#present = options.present;
        this.#opened.set(idOf(options.present), options.present);
        this.#stopFollowingStep = this.#followStep();
    }

    get present(): LessonInHand {
        return this.#present;
    }

    /** All lessons that have been opened since the page was loaded. */
    get all(): readonly LessonInHand[] {
        return [...this.#opened.values()];
    }

    /** The lesson, if it has been opened since the page was loaded. */
    opened(id: string): LessonInHand | undefined {
        return this.#opened.get(id);
    }

    /** Another tab holds the lesson, so the next visit reads it again. False if it is the lesson on show. */
    forget(id: string): boolean {
        if (id === idOf(this.#present)) return false;
        this.#opened.delete(id);
        return true;
    }

    /** Call this when the address has changed. Resolves when the page shows what it names, or says why it does not. */
    follow(): Promise<void> {
        return this.#run(() => this.#stateForAddress());
    }

    /** Reloads the page in the open drill, which begins a new attempt if this one has ended. */
    repeat(): Promise<void> {
        return this.#run(() => ({ kind: "planning", wanted: { lesson: idOf(this.#present), step: undefined } }));
    }

    /** Stores the files and progress of all open lessons. Rejects if text in the editor would be lost. */
    async saveFiles(): Promise<void> {
        await this.#options.workbench.saveOrStay();
        await Promise.all(this.all.flatMap(({ engine, workspace }) => [engine.idle(), workspace.idle()]));
    }

    /** One route at a time. */
    #run(first: () => RouteState): Promise<void> {
        this.#turn = this.#turn.then(async () => {
            const { address, workbench, tabs } = this.#options;
            const { hash } = address;
            try {
                this.state.set(first());
                while (isUnderway(this.state.state)) {
                    // the call for the newer address is waiting for its turn
                    this.state.set(address.hash === hash ? await this.#next(this.state.state) : { kind: "shown" });
                }
            } catch (thrown) {
                this.state.set(this.#stay());
                explain(workbench.notices, thrown);
            }
            tabs?.show(idOf(this.#present));
        });
        return this.#turn;
    }

    #stateForAddress(): RouteState {
        const { address, workbench, drill, first } = this.#options;
        const { hash } = address;
        if (isLinkAddress(hash) || isStudioAddress(hash)) return { kind: "confirming", route: { kind: "exit" } };
        const isCovered = hash.length < 2 || parsePageAddress(hash) !== undefined;
        workbench.showStartPage(isCovered);
        if (isCovered) return { kind: "covered" };
        const wanted = parseAddress(hash) ?? { lesson: first, step: undefined };
        // a link to the drill that has just ended asks for a new attempt
        const repeats = this.state.state.kind === "covered" && drill?.outcome.state !== undefined;
        if (wanted.lesson !== idOf(this.#present) || repeats) return { kind: "planning", wanted };
        if (this.#origin.lesson.steps.some(({ id }) => id === wanted.step)) workbench.openStep(wanted.step!);
        return { kind: "shown" };
    }

    /** Does what the state stands for, and resolves to the next one. */
    async #next(state: Underway): Promise<RouteState> {
        if (state.kind === "planning") return { kind: "confirming", route: await this.#plan(state.wanted) };
        const { route } = state;
        const { question } = this.#options.workbench;
        switch (state.kind) {
            case "confirming": {
                const confirmation = confirmationOf(route, this.#origin);
                return !confirmation || (await question.ask(confirmation)) ? { kind: "saving", route } : this.#stay();
            }
            case "saving":
                await this.#save(route);
                return { kind: "warning", route };
            case "warning": {
                const warning = warningOf(route, this.#unsaved(route));
                return !warning || (await question.ask(warning)) ? { kind: "going", route } : this.#stay();
            }
            case "going":
                return this.#go(route);
        }
    }

    get #origin(): Origin {
        const { session, keeper, placement } = this.#options;
        const machine = keeper ? "vm" : placement?.onServer ? "sandbox" : "native";
        return {
            lesson: this.#present.engine.state.lesson,
            needs: { ...session.needs, ...(session.hasRealImages && { realImages: true }) },
            machine,
        };
    }

    /** Rejects if the lesson cannot be loaded, or another tab holds it. */
    async #plan({ lesson: id, step }: LessonAddress): Promise<Route> {
        const { lessons, tabs, placement, open } = this.#options;
        const known = this.#opened.get(id);
        const loaded = known ? undefined : await lessons.load(id);
        const lesson = known?.engine.state.lesson ?? loaded!.lesson;
        // before its files, progress and checkpoints are read; around a drill, the next page does it
        if (!lesson.drill && !this.#origin.lesson.drill) await tabs?.claim(id);
        const arrival = { checkpoint: await this.#checkpointOf(lesson), move: placement?.moveQuestion(lesson) };
        const route = planRoute(this.#origin, { lesson, step }, arrival);
        if (isOnThisPage(route)) {
            if (loaded) this.#opened.set(id, await open(loaded));
        } else if (known) await lessons.load(id); // a server that is away gives a notice, not the browser's error page
        return route;
    }

    async #checkpointOf(lesson: Lesson): Promise<Arrival["checkpoint"]> {
        const { keeper, openPoints } = this.#options;
        const point = keeper && (await resumePoint(lesson, openPoints));
        if (!point) return "none";
        return keeper.continues(point) ? "continued" : "other";
    }

    /** Rejects if a page load would lose text in the editor. */
    async #save(route: Route): Promise<void> {
        const { workbench, keeper, drill } = this.#options;
        const saveFiles = (): Promise<unknown> => (isOnThisPage(route) ? workbench.editor.saveAll() : this.saveFiles());
        await saveFiles();
        await drill?.idle();
        if (!keeper || endsAttempt(route, this.#origin)) return;
        if (keeper.unsaved.length > 0) workbench.notices.say(t("Saving your containers and images…"));
        await keeper.flush();
        await saveFiles(); // the student may have typed meanwhile
    }

    #unsaved(route: Route): Unsaved {
        const { tabs, keeper } = this.#options;
        if (endsAttempt(route, this.#origin)) return { files: false, lessons: [] };
        return {
            files: !tabs || this.all.some(({ workspace }) => workspace.saved.state.kind === "failed"),
            lessons: (keeper?.unsaved ?? []).map(id => {
                const opened = this.opened(id);
                return opened ? titleOf(opened.engine.state.lesson) : id;
            }),
        };
    }

    async #go(route: Route): Promise<RouteState> {
        const { keeper, remote, placement, address } = this.#options;
        switch (route.kind) {
            case "share":
            case "fresh": {
                const next = this.#opened.get(route.lesson.id);
                // another tab has taken it while the student was asked
                if (!next) return { kind: "planning", wanted: { lesson: route.lesson.id, step: route.step } };
                const change = (): Promise<void> => this.#change(next, route.step, route.kind === "fresh");
                await (keeper ? keeper.changeLesson(change) : change());
                return { kind: "shown" };
            }
            case "move":
                await placement!.move(route.lesson.id, route.step);
                return { kind: "unloading" };
            case "drill":
            case "resume":
                // a drill that has to run in the tab leaves the sandbox alone
                if (route.kind === "drill" && !route.move) remote?.forget();
                address.replace(addressOf(route.lesson.id, route.step));
                break;
            case "exit":
                break;
        }
        keeper?.leave();
        address.reload();
        return { kind: "unloading" };
    }

    /** The lesson is the open one as soon as this is called. Resolves when its files are in the guest. */
    #change(next: LessonInHand, step: string | undefined, isFresh: boolean): Promise<void> {
        const { workbench, session, placement } = this.#options;
        const before = this.#origin.lesson;
        const { lesson } = next.engine.state;
        this.#present = next;
        workbench.change(next, step);
        this.#stopFollowingStep();
        this.#stopFollowingStep = this.#followStep();
        placement?.lessonChanged();
        if (isFresh) {
            // not awaited: its start may wait for a long build on the server, and the student may leave meanwhile
            void session.restart(needsOf(lesson));
            workbench.terminals.restartAll();
        } else if (usesFiles(before) || usesFiles(lesson))
            workbench.notices.say(
                t(
                    '/workspace now has the files for "{lesson}". Your files for "{previous}" are saved for when you come back. Containers and images stay.',
                    { lesson: titleOf(lesson), previous: titleOf(before) },
                ),
            );
        return session.change(next);
    }

    /** A step in the address moves along with the student, or a reload would take them back to it. */
    #followStep(): Stop {
        const { address } = this.#options;
        const { engine } = this.#present;
        let last = engine.state.current;
        return engine.subscribe(({ lesson, current }) => {
            if (current === last) return;
            last = current;
            const named = parseAddress(address.hash);
            if (named?.lesson === lesson.id && named.step !== undefined)
                address.replace(addressOf(lesson.id, current || undefined));
        });
    }

    /** Makes the address name what is shown again. */
    #stay(): RouteState {
        const { address, workbench } = this.#options;
        address.replace(addressOf(idOf(this.#present)));
        workbench.showStartPage(false);
        return { kind: "shown" };
    }
}

const idOf = ({ engine }: LessonInHand): string => engine.state.lesson.id;

const titleOf = (lesson: Lesson): string => lessonTranslations.shown(lesson).title;

const isOnThisPage = ({ kind }: Route): boolean => kind === "share" || kind === "fresh";
