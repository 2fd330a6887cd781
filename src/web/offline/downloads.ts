/** The student's downloads: what they ask for is recorded, and a sync follows. All tabs of the site share them. */
import { delay } from "../../shared/async/abort";
import { asDrydockError, DrydockError } from "../../shared/errors";
import { msg } from "../../shared/i18n/message";
import { Store } from "../../shared/state/store";
import { NO_ROOM, noRoom, UNREACHABLE } from "./errors";
import { allFiles, bytesOf, lessonsOf, type Plan } from "./plan";
import type { Wanted } from "./records";
import { download, dropUnwanted, survey, tidy, type SyncParts } from "./sync";

export type Activity =
    | { kind: "idle" }
    /** Reading the site's lists, waiting for packs, or deleting. */
    | { kind: "preparing" }
    | { kind: "other-tab" }
    /** Bytes. */
    | { kind: "downloading"; done: number; total: number; update: boolean }
    | { kind: "paused" }
    /** For the server; it resumes by itself. */
    | { kind: "waiting" }
    | { kind: "failed"; error: DrydockError };

export interface DownloadsState {
    /** Lessons, ready or not. */
    wanted: readonly string[];
    ready: readonly string[];
    /** What works offline takes this much; 0 if nothing does. */
    bytes: number;
    activity: Activity;
}

/** The site's other tabs. */
export interface Tabs {
    /** Runs `work` in one tab at a time. Calls `onWait` if it has to wait for another. */
    exclusively(work: () => Promise<void>, onWait: () => void, signal: AbortSignal): Promise<void>;
    /** Makes the others call `sync`. */
    announce(): void;
}

/** Milliseconds between attempts to reach the server: at first, and at most. */
const FIRST_RETRY = 2_000;
const LAST_RETRY = 30_000;

/** Steps in which progress is published: a download has thousands of files. */
const PROGRESS_STEPS = 500;

const NETWORK_CODES = [UNREACHABLE, "lesson.unreachable", "internet.unreachable", "offline.not-downloaded"];

export class Downloads extends Store<DownloadsState> {
    #abort = new AbortController();
    #running: Promise<void> = Promise.resolve();
    #changing: Promise<void> = Promise.resolve();
    #isFirstSync = true;

    constructor(
        private readonly parts: SyncParts,
        private readonly tabs: Tabs,
    ) {
        super({ wanted: [], ready: [], bytes: 0, activity: { kind: "preparing" } });
    }

    /** For the sizes of these lessons. Rejects with a DrydockError. */
    survey(lessons: readonly string[]): Promise<Plan> {
        return survey(this.parts, lessons, new AbortController().signal);
    }

    add(lessons: readonly string[]): Promise<void> {
        return this.#change(was => ({ ...was, paused: false, lessons: [...new Set([...was.lessons, ...lessons])] }));
    }

    remove(lessons: readonly string[]): Promise<void> {
        return this.#change(was => ({ ...was, lessons: was.lessons.filter(id => !lessons.includes(id)) }));
    }

    /** Also the page itself and the service worker. */
    removeAll(): Promise<void> {
        return this.#change(() => ({ lessons: [], app: false, paused: false }));
    }

    /** Stores the start page, so that the installed app opens without a network. */
    keepApp(): Promise<void> {
        return this.#change(was => ({ ...was, app: true }));
    }

    setPaused(paused: boolean): Promise<void> {
        return this.#change(was => ({ ...was, paused }));
    }

    /** Starts over from the records. Resolves when that has ended or was superseded; the state tells how. Never rejects. */
    sync(): Promise<void> {
        this.#abort.abort();
        const { signal } = (this.#abort = new AbortController());
        this.#running = this.#running.then(() => this.#run(signal));
        return this.#running;
    }

    /** Resolves as `sync` does. */
    async #change(change: (wanted: Wanted) => Wanted): Promise<void> {
        this.#abort.abort();
        const changing = this.#changing.then(async () => {
            await this.#running; // it may be deleting the records
            const wanted = change(await this.#wanted());
            await this.parts.records.write("wanted", wanted);
            this.#update({ wanted: wanted.lessons, activity: { kind: "preparing" } });
            this.tabs.announce();
        });
        this.#changing = changing.catch(() => undefined); // reported below
        try {
            await changing;
        } catch (thrown) {
            return this.#update({ activity: { kind: "failed", error: named(thrown) } });
        }
        await this.#changing;
        return this.sync();
    }

    async #run(signal: AbortSignal): Promise<void> {
        for (let pause = FIRST_RETRY; !signal.aborted; pause = Math.min(2 * pause, LAST_RETRY)) {
            try {
                await this.#readState();
                const onWait = (): void => this.#update({ activity: { kind: "other-tab" } });
                return await this.tabs.exclusively(() => this.#reconcile(signal), onWait, signal);
            } catch (thrown) {
                if (signal.aborted) return;
                const error = named(thrown);
                if (!NETWORK_CODES.includes(error.code)) return this.#update({ activity: { kind: "failed", error } });
                const { wanted, ready, activity } = this.state;
                const wasBusy = activity.kind === "downloading" || activity.kind === "waiting";
                // without a network, a finished download simply stays as it is
                if (!wasBusy && wanted.every(id => ready.includes(id)))
                    return this.#update({ activity: { kind: "idle" } });
                this.#update({ activity: { kind: "waiting" } });
                await delay(pause, signal).catch(() => undefined); // the loop sees the abort
            }
        }
    }

    async #reconcile(signal: AbortSignal): Promise<void> {
        const { records, store, shell } = this.parts;
        const wanted = await this.#readState();
        if (this.state.activity.kind !== "waiting") this.#update({ activity: { kind: "preparing" } });
        if (wanted.lessons.length === 0 && !wanted.app) {
            if (await records.read("wanted")) {
                await records.write("ready", undefined);
                await shell.remove();
                await store.clear();
            }
            return this.#update({ ready: [], bytes: 0, activity: { kind: "idle" } });
        }
        await dropUnwanted(this.parts, wanted.lessons);
        // only after a page load: later, this tab's VM may be running on a base that an update has replaced
        if (this.#isFirstSync) await tidy(this.parts);
        this.#isFirstSync = false;
        await this.#readState();
        if (wanted.paused) return this.#update({ activity: { kind: "paused" } });
        let shown: number | undefined;
        try {
            await download(
                this.parts,
                wanted.lessons,
                {
                    progress: progress => {
                        const step = Math.floor((PROGRESS_STEPS * progress.done) / Math.max(1, progress.total));
                        if (step !== shown) this.#update({ activity: { kind: "downloading", ...progress } });
                        shown = step;
                    },
                    ready: plan => this.#update(readyIn(plan)),
                },
                signal,
            );
        } catch (thrown) {
            // or each visit would fill the storage again
            if (named(thrown).code === NO_ROOM)
                await records.write("wanted", { ...(await this.#wanted()), paused: true });
            throw thrown;
        }
        this.#update({ activity: { kind: "idle" } });
    }

    async #wanted(): Promise<Wanted> {
        const { records } = this.parts;
        return (
            (await records.read("wanted")) ?? {
                lessons: lessonsOf(await records.read("ready")),
                app: false,
                paused: false,
            }
        );
    }

    async #readState(): Promise<Wanted> {
        const wanted = await this.#wanted();
        this.#update({ wanted: wanted.lessons, ...readyIn(await this.parts.records.read("ready")) });
        return wanted;
    }

    #update(change: Partial<DownloadsState>): void {
        this.set({ ...this.state, ...change });
    }
}

const readyIn = (plan: Plan | undefined): Pick<DownloadsState, "ready" | "bytes"> => ({
    ready: lessonsOf(plan),
    bytes: plan ? plan.shellBytes + bytesOf(allFiles(plan)) : 0,
});

const named = (thrown: unknown): DrydockError =>
    thrown instanceof DOMException && thrown.name === "QuotaExceededError"
        ? noRoom(undefined, thrown)
        : asDrydockError(
              thrown,
              "offline.failed",
              msg("The browser could not store the download."),
              msg("Leave private browsing, or allow this site to store data; then try again."),
          );
