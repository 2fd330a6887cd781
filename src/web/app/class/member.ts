/** A signed-in student's connection to the class. */
import { Store } from "../../../shared/state/store";
import { mergeProgress } from "../../../course/runner/progress/merge-progress";
import { connectTo } from "../../../classroom/api/live/socket";
import { StudentLink } from "../../../classroom/api/live/student-link";
import type { StudentView } from "../../../classroom/api/model";
import type { StoredProgress } from "../../../shared/storage/stores";
import type { Membership, SyncStatus } from "../../ui/class/classroom";
import { examActions, type ExamParts } from "./exam-actions";
import { Mailbox } from "./mailbox";
import { Presence, type PresenceState } from "./presence";
import { storedWork } from "../../../classroom/api/sync/local-work";
import { Sync, type SyncParts, type SyncState } from "../../../classroom/api/sync/sync";

/** Milliseconds that the list of lessons waits for the progress made on other computers. */
const OVERVIEW_WAIT = 4_000;

export function statusOf({ unsent, blocked, refusal }: SyncState, { error }: Pick<PresenceState, "error">): SyncStatus {
    const ended = [blocked, error].find(one => one?.code === "class.signed-out" || one?.code === "class.other-class");
    if (ended) return { kind: "ended", error: ended };
    const away = blocked ?? error;
    if (away) return { kind: "away", error: away, unsent };
    if (refusal) return { kind: "refused", error: refusal };
    return { kind: unsent ? "sending" : "saved" };
}

/** The last view is all that a deleted student's page has, and nobody will answer its hand. */
const withoutHand = ({ question: _question, helper: _helper, ...view }: StudentView): StudentView => ({
    ...view,
    hand: null,
});

export class Member extends Store<Omit<Membership, "name" | "personalCode" | "codeSaved">> {
    readonly sync: Sync;
    readonly presence: Presence;
    readonly #link: StudentLink;
    readonly #stopped = new AbortController();
    #overview: Promise<Map<string, StoredProgress>>;

    constructor(private readonly parts: SyncParts & ExamParts & { site: string }) {
        const [sync, presence] = [new Sync(parts), new Presence(parts.client)];
        const mail = new Mailbox(parts.client, presence);
        const link = new StudentLink(parts.client, connectTo(parts.site), () => presence.refresh());
        const exams = examActions(parts, sync, presence);
        super({ view: undefined, status: { kind: "sending" }, exams, inbox: mail.state, mail, link });
        this.#link = link;
        mail.subscribe(inbox => this.set({ ...this.state, inbox }));
        // a page with an open WebSocket cannot enter the back/forward cache
        addEventListener("pagehide", () => link.stop(), { signal: this.#stopped.signal });
        addEventListener("pageshow", () => link.start(), { signal: this.#stopped.signal });
        link.start();
        this.sync = sync;
        this.presence = presence;
        this.sync.subscribe(() => this.#publish());
        this.presence.subscribe(() => this.#publish());
        this.presence.returned.listen(() => {
            this.sync.refresh();
            this.#overview = this.#loadOverview();
        });
        this.#overview = this.#loadOverview();
        void this.sync.sendAll();
    }

    /**
     * The stored progress with that of the student's other computers; undefined if there is none from them. It is only
     * shown: a lesson's record is written by the tab that opens the lesson.
     */
    async progressWithRemote(lesson: string): Promise<StoredProgress | undefined> {
        const remote = (await this.#overview).get(lesson);
        const own = remote && (await storedWork(lesson, this.parts.stores).progress());
        return remote && own ? mergeProgress(remote, own, "incoming") : remote;
    }

    get client(): SyncParts["client"] {
        return this.parts.client;
    }

    stop(): void {
        this.sync.stop();
        this.presence.stop();
        this.#stopped.abort();
        this.#link.stop();
    }

    async #loadOverview(): Promise<Map<string, StoredProgress>> {
        try {
            const { progress } = await this.parts.client.call("overview", {}, AbortSignal.timeout(OVERVIEW_WAIT));
            return new Map(progress.map(saved => [saved.progress.lesson, saved.progress]));
        } catch (thrown) {
            console.warn("The list of lessons shows only the progress in this browser.", thrown);
            return new Map();
        }
    }

    #publish(): void {
        const status = statusOf(this.sync.state, this.presence.state);
        // a revoked token never works again, whereas this class may return to its address
        if (status.kind === "ended" && status.error.code === "class.signed-out") this.stop();
        const { view } = this.presence.state;
        this.set({ ...this.state, view: view && status.kind === "ended" ? withoutHand(view) : view, status });
    }
}
