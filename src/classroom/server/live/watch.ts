/** One member of staff with one student. The student's consent holds for these two connections, and ends with either. */
import { randomToken } from "../../api/codes";
import {
    fromWatcherSchema,
    type FromStudent,
    type FromWatcher,
    type ToStudent,
    type ToWatcher,
    type WatchBlocker,
    type WatchStage,
    type WatchState,
} from "../../api/live/protocol";
import type { Peer } from "./peer";
import { Relay } from "./relay";

export interface WatchParts {
    watcher: Peer<ToWatcher>;
    /** Their id, which is null for the operator. */
    staff: number | null;
    /** As the student sees it. */
    name: string;
    /** Whether anybody may type for this student, now and in this lesson. */
    mayType(lesson: string): boolean;
    /** Whether the student has a page open, in which they could agree. */
    hasPage(): boolean;
    /** Tells the student's pages. */
    onChange(): void;
}

export class Watch {
    readonly #id = randomToken();
    readonly #relay = new Relay();
    #stage: WatchStage = "asked";
    /** The page on which the student agreed. */
    #source: { page: Peer<ToStudent>; lesson: string } | undefined;

    constructor(readonly parts: WatchParts) {
        parts.watcher.receive(fromWatcherSchema, message => this.#fromWatcher(message));
        parts.watcher.lifetime.add(() => this.#relay.close());
        this.#relay.add(parts.watcher);
        this.#sendAsked();
    }

    get state(): WatchState {
        return { id: this.#id, staff: this.parts.name, stage: this.#stage };
    }

    end(why: string): void {
        this.parts.watcher.end(why);
    }

    fromStudent(page: Peer<ToStudent>, message: FromStudent): void {
        // a click on an earlier request is no consent to this one
        if (("watch" in message && message.watch !== this.#id) || !this.parts.watcher.verify()) return;
        const source = this.#source?.page === page ? this.#source : undefined;
        switch (message.kind) {
            case "allow-watching":
                if (this.#source) return;
                this.#source = { page, lesson: message.lesson };
                return this.#enter("watching");
            case "allow-typing":
                if (source && this.#stage === "asked-to-type") this.#enter("typing");
                return;
            case "stop-typing":
                if (this.#source) this.#enter("watching", message.isHidden ? "hidden-terminal" : undefined);
                return;
            case "stop-watching":
                return this.end(this.#source ? "The student has stopped sharing." : "The student has declined.");
            case "lesson":
                if (!source) return;
                source.lesson = message.lesson;
                return this.#enter(this.#stage);
            case "screen":
            case "output":
            case "file":
                if (source) this.#relay.push(message);
        }
    }

    pageOpened(): void {
        if (!this.#source) this.#sendAsked();
    }

    pageClosed(page: Peer<ToStudent>): void {
        if (this.#source?.page === page) this.end("The student's page was closed, or lost its connection.");
        else if (!this.#source) this.#sendAsked();
    }

    #sendAsked(): void {
        const blocker = this.parts.hasPage() ? undefined : "no-page";
        this.parts.watcher.send({ kind: "stage", stage: "asked", mayType: false, blocker });
    }

    #fromWatcher(message: FromWatcher): void {
        const source = this.#source;
        if (!source?.page.verify()) return;
        if (message.kind === "ask-to-type") {
            if (this.#stage === "watching") this.#enter("asked-to-type");
        } else if (this.#stage === "typing") {
            // an exam may have begun since the last key
            if (this.parts.mayType(source.lesson)) source.page.send(message);
            else this.#enter("watching");
        }
    }

    /** Where nobody may type, every later stage falls back to "watching". */
    #enter(wanted: WatchStage, blocker?: WatchBlocker): void {
        const mayType = this.parts.mayType(this.#source!.lesson);
        this.#stage = mayType ? wanted : "watching";
        this.parts.watcher.send({ kind: "stage", stage: this.#stage, mayType, blocker });
        this.parts.onChange();
    }
}
