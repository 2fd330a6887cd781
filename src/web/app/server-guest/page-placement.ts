/**
 * Decides whether the page's machine is the VM or a sandbox on the server. A page keeps to one of them, so a switch is a
 * reload. Loaded only where the server offers sandboxes, or the student has asked for one.
 */
import * as v from "valibot";
import { siteUrl } from "../../../shared/browser/site";
import type { SandboxConfig } from "../../../shared/domain/sandbox-offer";
import { DrydockError } from "../../../shared/errors";
import { Store } from "../../../shared/state/store";
import { msg, sentences, type Translatable } from "../../../shared/i18n/message";
import { translate } from "../../../shared/i18n/translate";
import type { Lesson } from "../../../course/format/lesson";
import { whyNotOnSandbox } from "../../../course/format/requirements/sandbox-needs";
import type { SandboxStatus } from "../../../machine/remote/remote-sandbox";
import { explain } from "../../ui/common/explain";
import { LONG_SHOWN_MILLISECONDS, type Notices } from "../../ui/common/notices.svelte";
import type { Asked } from "../../ui/common/question.svelte";
import type { Placement } from "../../ui/placement/placement";
import { lessonInTab, lessonOnServer, toServer, toTab } from "../../ui/placement/questions";
import { addressOf } from "../../ui/routes/address";
import type { Workbench } from "../../ui/workbench.svelte";
import type { MachineKeeper } from "../checkpoints/checkpoint-saver";
import type { Session } from "../session/session";
import type { StandInChoice } from "../session/stand-ins";
import { offerSchema } from "../startup/config";
import { browserChoice, tabChoice, wantsServer } from "./choice";
import { dropLink, takeLink } from "./link";
import { SandboxGuest } from "./sandbox-guest";
import { inTab } from "./stored";

export interface PlacementParts {
    config: SandboxConfig | undefined;
    /** The signed-in student's. */
    classToken(): string | undefined;
    notices: Pick<Notices, "say" | "problem">;
    /** Stores files and progress. Rejects if some would be lost. */
    save(): Promise<void>;
}

/** The page once a lesson is open. */
export interface PlacedPage {
    session: Pick<Session, "subscribe">;
    workbench: Pick<Workbench, "question" | "restartMachine" | "saveAll">;
    keeper: Pick<MachineKeeper, "idle" | "leave"> | undefined;
}

/** Of this tab's last sandbox, whose node may differ from the one that config.json describes. */
const lastOffer = inTab("drydock.sandbox-offer");

/** Milliseconds. Longer than the service worker waits before it uses a download. */
const SITE_WAIT = 8_000;

export class PagePlacement implements Placement {
    readonly status = new Store<SandboxStatus>({});
    readonly leaving = new Store(false);
    readonly #wanted = wantsServer();
    readonly #link = takeLink();
    #guest: SandboxGuest | undefined;
    #lesson!: () => Lesson;
    #page!: PlacedPage;

    constructor(private readonly parts: PlacementParts) {
        tabChoice.write(this.#wanted ? "server" : "tab");
    }

    get onServer(): boolean {
        return this.#guest !== undefined;
    }

    /** Call it once, when the first lesson is known. undefined: the page uses the VM. */
    place(
        lesson: () => Lesson,
        standIns: StandInChoice,
        repository: () => string | undefined,
    ): SandboxGuest | undefined {
        this.#lesson = lesson;
        if (!this.#wanted) return undefined;
        if (this.#refuses()) {
            if (!this.parts.config) choose("tab"); // or each visit would say so again
            return undefined;
        }
        const credential = (): string => this.#credential() ?? "";
        return (this.#guest = new SandboxGuest({ credential, standIns, lesson, repository, status: this.status }));
    }

    attach(page: PlacedPage): void {
        this.#page = page;
        this.status.subscribe(({ offer, expiry }) => {
            if (offer) lastOffer.write(JSON.stringify(offer));
            if (expiry) void page.workbench.saveAll();
        });
        page.session.subscribe(state => {
            const code = state.kind === "failed" && state.error.code;
            // without the stored offer, the next page would try the server again, for ever
            if (code === "sandbox.unfit" && lastOffer.read()) void this.#leave(() => undefined);
            if (code !== "gateway.restarted") return;
            this.#say(msg("Your instructor has restarted your sandbox. Your files are kept; its containers are gone."));
            void page.workbench.restartMachine();
        });
    }

    async switch(): Promise<void> {
        const { onServer } = this;
        if (!onServer && this.#refuses()) return;
        if (!(await this.#page.workbench.question.ask(onServer ? toTab() : toServer()))) return;
        await this.#leave(() => {
            if (!choose(onServer ? "tab" : "server") && !onServer) throw notStored();
            this.#guest?.end();
        });
    }

    fallBack(): Promise<void> {
        return this.#leave(() => {
            dropLink();
            tabChoice.write("tab");
            this.#guest?.detach();
        });
    }

    reattach(): Promise<void> {
        return this.#leave(() => this.#guest?.allowTakeOver());
    }

    stay(): void {
        this.#guest?.reportActivity();
    }

    /** undefined: the lesson runs where this page's machine does. */
    moveQuestion(lesson: Lesson): Asked | undefined {
        if (!this.#wanted) return undefined;
        const reason = this.#whyNot(lesson);
        if (this.onServer) return reason === undefined ? undefined : lessonInTab(lesson.title, reason);
        return reason === undefined ? lessonOnServer(lesson.title) : undefined;
    }

    /** Loads the page anew in that lesson. Rejects if it cannot, or if work would be lost. */
    move(lesson: string, step: string | undefined): Promise<void> {
        return this.#reload(() => history.replaceState(history.state, "", addressOf(lesson, step)));
    }

    /** Call it when the page has changed to another lesson. */
    lessonChanged(): void {
        if (this.#guest) this.#guest.noteLesson();
        else if (this.#wanted && this.parts.config) this.#refuses();
    }

    #credential(): string | undefined {
        return this.parts.config?.access === "class" ? this.parts.classToken() : this.#link;
    }

    #whyNot(lesson: Lesson): Translatable | undefined {
        const { config } = this.parts;
        if (!config) return msg("This server offers no sandboxes at the moment.");
        if (this.#credential() === undefined)
            return config.access === "class"
                ? msg("Join the class to get a sandbox on the server.")
                : msg("To get a sandbox on the server, open the link from whoever runs it.");
        const last = v.safeParse(v.pipe(v.string(), v.parseJson(), offerSchema), lastOffer.read());
        return whyNotOnSandbox(lesson, this.status.state.offer ?? (last.success ? last.output : config.offer));
    }

    /** True, with a notice, if the open lesson cannot run on the server. */
    #refuses(): boolean {
        const reason = this.#whyNot(this.#lesson());
        if (reason !== undefined) this.#say(sentences(msg("The machine runs in this tab."), reason));
        return reason !== undefined;
    }

    #say(text: Translatable): void {
        this.parts.notices.say(translate(text), undefined, LONG_SHOWN_MILLISECONDS);
    }

    #leave(commit: () => void): Promise<void> {
        return this.#reload(commit).catch((thrown: unknown) => explain(this.parts.notices, thrown));
    }

    /** `commit` runs once all is saved. */
    async #reload(commit: () => void): Promise<void> {
        if (this.leaving.state) return;
        this.leaving.set(true);
        try {
            await requireSite();
            const saving = this.parts.save();
            await (this.#guest?.detachIfAway(saving) ?? saving);
            await this.#page.keeper?.idle();
            commit();
            this.#page.keeper?.leave();
            location.reload();
        } catch (thrown) {
            this.leaving.set(false);
            throw thrown;
        }
    }
}

/** False if the browser does not store it. */
function choose(place: "server" | "tab"): boolean {
    dropLink();
    browserChoice.write(place);
    return tabChoice.write(place);
}

/** Without the server or a download for offline use, a reload would end on the browser's error page. */
async function requireSite(): Promise<void> {
    try {
        const signal = AbortSignal.timeout(SITE_WAIT);
        const { status } = await fetch(siteUrl("vm/image.json"), { cache: "no-store", signal });
        if (status >= 500) throw new Error(`status ${status}`);
    } catch (cause) {
        throw new DrydockError(
            "sandbox.no-site",
            msg("The server is not responding, and the machine for this tab is downloaded from it too."),
            msg("Keep this page open, and try again when the server is back."),
            { cause },
        );
    }
}

const notStored = (): DrydockError =>
    new DrydockError(
        "sandbox.no-storage",
        msg("The browser does not let this page store your choice."),
        msg("Allow this site to store data, then try again."),
    );
