/** The student's sandbox. They have only one, so the tabs of a browser take turns at it. */
import * as v from "valibot";
import { DrydockError } from "../../../shared/errors";
import type { Store } from "../../../shared/state/store";
import { msg } from "../../../shared/i18n/message";
import type { Lesson } from "../../../course/format/lesson";
import { whyNotOnSandbox } from "../../../course/format/requirements/sandbox-needs";
import type { Machine } from "../../../machine/machine";
import { newId, type Ready } from "../../../machine/remote/gateway-machine";
import { RemoteSandbox, type SandboxStatus } from "../../../machine/remote/remote-sandbox";
import type { StandInChoice } from "../session/stand-ins";
import { lessonMayBeFree } from "../tabs/tab";
import { openGateway, ServerGuest } from "./server-guest";
import { inBrowser } from "./stored";

const recordSchema = v.object({
    guest: v.string(),
    /** The lesson whose cluster it runs. */
    cluster: v.optional(v.string()),
    /** The project that it was started for. */
    repository: v.optional(v.string()),
    /** The seed of the attempt at a drill that it was started for. */
    attempt: v.optional(v.string()),
    /** The page that was last attached, and the lesson that it shows. */
    user: v.optional(v.object({ page: v.string(), lesson: v.string() })),
});
type SandboxRecord = v.InferOutput<typeof recordSchema>;

const stored = inBrowser("drydock.sandbox");

function readRecord(): SandboxRecord | undefined {
    const read = v.safeParse(v.pipe(v.string(), v.parseJson(), recordSchema), stored.read());
    return read.success ? read.output : undefined;
}

const writeRecord = (record: SandboxRecord): boolean => stored.write(JSON.stringify(record));

export interface SandboxGuestParts {
    credential(): string;
    standIns: StandInChoice;
    /** The one that is open. */
    lesson(): Lesson;
    /** The class's repository that this lesson may reach. */
    repository(): string | undefined;
    /** Follows the current machine's. */
    status: Store<SandboxStatus>;
}

export class SandboxGuest extends ServerGuest {
    readonly #page = newId();
    #machine: RemoteSandbox | undefined;

    constructor(private readonly parts: SandboxGuestParts) {
        super(inBrowser("drydock.sandbox-page"), parts.standIns, () => parts.lesson().id);
        // "input": on-screen keyboards and dictation press no keys
        for (const type of ["keydown", "input", "click"])
            addEventListener(type, ({ isTrusted }) => isTrusted && this.reportActivity(), { capture: true });
        document.addEventListener("visibilitychange", () => this.#machine?.reportVisibility());
    }

    createMachine(): Machine {
        const record = this.#machine ? undefined : readRecord();
        // a drill's sandbox is replaced without a question
        const earlier = record?.attempt === undefined || record.attempt === this.attempt ? record : undefined;
        const guest = earlier?.guest ?? newId();
        const machine = (this.#machine = new RemoteSandbox({
            guest,
            openSocket: openGateway,
            secret: this.parts.credential(),
            isHidden: () => document.hidden,
            beforeConnect: () => this.#refuseIfInUse(),
            accept: ready => this.#accept(guest, ready, earlier),
        }));
        this.parts.status.set(machine.status.state);
        machine.status.subscribe(status => this.parts.status.set(status));
        this.network.follow(machine);
        return machine;
    }

    reportActivity(): void {
        this.#machine?.reportActivity();
    }

    /** Call it when the page has changed to another lesson. */
    noteLesson(): void {
        const record = readRecord();
        if (record?.user?.page === this.#page) writeRecord({ ...record, user: this.#user() });
    }

    /** The next page that is loaded attaches, whichever tab has the sandbox now. */
    allowTakeOver(): void {
        const record = readRecord();
        if (record) writeRecord({ ...record, user: undefined });
    }

    forget(): void {
        if (readRecord()?.user?.page === this.#page) stored.write(undefined);
    }

    /** Leaves the sandbox running. */
    detach(): void {
        if (readRecord()?.user?.page === this.#page) this.allowTakeOver();
        void this.#machine?.stop();
    }

    /** For a save before the page is left, which would wait for ever for a sandbox that is out of reach. */
    async detachIfAway(saving: Promise<void>): Promise<void> {
        const check = (): void => {
            const state = this.#machine?.state;
            if (state?.kind === "running" && state.warning) this.detach();
        };
        const stop = this.#machine?.subscribe(check);
        check();
        await saving.finally(stop);
    }

    /** Ends the sandbox, if this page is connected to it. */
    end(): void {
        this.#machine?.discard();
        this.detach();
    }

    #user(): SandboxRecord["user"] {
        return { page: this.#page, lesson: this.parts.lesson().id };
    }

    /** A page holds its lesson's lock while it is open. If this page has that lesson, the other has handed it over. */
    async #refuseIfInUse(): Promise<void> {
        const user = readRecord()?.user;
        if (!user || user.page === this.#page || user.lesson === this.parts.lesson().id) return;
        if (!(await lessonMayBeFree(user.lesson))) throw inOtherTab();
    }

    #accept(guest: string, { reattached, offer }: Ready, earlier: SandboxRecord | undefined): void {
        const lesson = this.parts.lesson();
        const continued = reattached ? earlier : undefined;
        const reason = offer && whyNotOnSandbox(lesson, offer);
        if (reason) {
            if (!continued) this.#machine?.discard();
            throw new DrydockError("sandbox.unfit", reason, msg("Run the lesson in this tab."));
        }
        const cluster = lesson.cluster ? lesson.id : undefined;
        const { attempt } = this;
        const repository = this.parts.repository();
        if (continued && (continued.cluster !== cluster || continued.attempt !== attempt)) throw notFresh(lesson);
        if (continued && continued.repository !== repository) throw notFresh(lesson, true);
        writeRecord({ guest, cluster, repository, attempt, user: this.#user() });
        this.network.allowRepository(repository);
    }
}

const inOtherTab = (): DrydockError =>
    new DrydockError(
        "sandbox.other-tab",
        msg("Your sandbox is open in another tab."),
        msg("You have only one. If you move it here, containers and images stay, but the other tab's terminals close."),
    );

const notFresh = ({ title, cluster, drill }: Lesson, isForProject = false): DrydockError =>
    new DrydockError(
        "sandbox.not-fresh",
        drill || isForProject
            ? msg('"{lesson}" needs a fresh sandbox.', { lesson: title })
            : cluster
              ? msg('"{lesson}" needs a fresh sandbox for its cluster.', { lesson: title })
              : msg('Your sandbox runs another lesson\'s cluster, and "{lesson}" needs one without it.', {
                    lesson: title,
                }),
        msg("A fresh sandbox replaces the one that is still running."),
    );
