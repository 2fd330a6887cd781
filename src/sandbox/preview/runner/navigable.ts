/** One frame of the runner, seen from the page: its history, the navigation under way, and the document that it shows. */
import * as v from "valibot";
import { delay } from "../../../shared/async/abort";
import { encodeText } from "../../../shared/bytes/bytes";
import { isAbort } from "../../../shared/errors";
import { Store } from "../../../shared/state/store";
import { t } from "../../../shared/i18n/translate";
import type { Asker } from "../ask";
import type { BodyMessage } from "../body";
import type { PreviewLocation } from "../bridge";
import type { DocumentLink, DocumentLinks } from "../document-links";
import { exchange } from "../exchanges";
import { type OwnPage, pageHtml, pages } from "../error-pages/pages";
import { loopbackAt } from "../route";
import { LARGEST_BODY, MOST_FRAMES, MOST_REQUESTS } from "./limits";
import {
    type Content,
    type Navigation,
    type PageMessage,
    type RunnerMessage,
    runnerMessage,
    type RunnerRequest,
    type Start,
} from "./protocol";
import { type Loaded, loadDocument, respond } from "./requests";
import { type Entry, SessionHistory } from "./session-history";
import type { WebStorage } from "./web-storage";

/** What all frames of a preview share. */
export interface Shared extends Asker {
    links: DocumentLinks;
    storage: WebStorage;
    nested: Set<Navigable>;
    /** Of our own pages, as in CSS. */
    colorScheme(): string;
}

/** Where the documents are shown. */
export interface Surface {
    /** Replaces the document with a new frame that gets `start` and `link`. */
    show(start: Omit<Start, "script">, link: MessagePort): void;
    /** Removes all frames, so that the browser ends their process. Only the outermost surface can. */
    clear?(): void;
}

/**
 * Milliseconds for a new frame to start, at the first attempt. If it does not, an earlier page's endless loop holds the
 * process that sandboxed frames share. Each further attempt gets twice as long, in case the computer is only busy.
 */
const START_LIMIT = 3_000;

/** Milliseconds without any frame. Chromium keeps an unused process for a moment, and would hand out the stuck one. */
const PROCESS_EXIT = 2_500;

/** Who asked for a navigation. One that is under way gives way only to the same or a higher rank. */
const RANK = { refresh: 0, page: 1, student: 2 } as const;

interface Visit extends Pick<Navigation, "url" | "form" | "download"> {
    by: keyof typeof RANK;
    referrer: string;
    /** An entry: the visit reloads that one. */
    into: "push" | "replace" | Entry;
}

interface Shown {
    port: MessagePort;
    link: DocumentLink;
    guestPort: number;
    document: object;
    /** Set if it is one of our own pages. */
    own: OwnPage | undefined;
    requests: number;
    watchdog?: ReturnType<typeof setTimeout>;
}

export class Navigable {
    readonly location = new Store<PreviewLocation | undefined>(undefined);
    readonly loading = new Store(false);
    readonly #history = new SessionHistory();
    #pending: { by: Visit["by"]; abort: AbortController } | undefined;
    #shown: Shown | undefined;

    constructor(
        private readonly shared: Shared,
        private readonly surface: Surface,
    ) {}

    open(url: string): void {
        this.#visit({
            url,
            by: "student",
            referrer: "",
            into: url === this.#history.current?.url ? "replace" : "push",
        });
    }

    /** 0 reloads. */
    go(steps: number, by: Visit["by"] = "student"): void {
        const entry = this.#history.peek(steps);
        if (!entry) return;
        if (steps === 0 || entry.document !== this.#shown?.document)
            return this.#visit({ url: entry.url, form: entry.form, by, referrer: "", into: entry });
        this.#history.moveTo(entry);
        this.#post({ kind: "traverse", url: entry.url, state: entry.state });
        this.#report();
    }

    /** After a change of the theme or the language. A page of the guest stays as it is. */
    redrawOwnPage(): void {
        if (this.#shown?.own) this.interrupt(this.#shown.own);
    }

    /** Shows a page of ours in place of the document, at the same address. */
    interrupt(page: OwnPage): void {
        const entry = this.#history.current;
        if (entry) this.#show(entry, this.#contentOf(page), "", page);
    }

    /** Ends the document and its requests. The history stays. */
    stop(): void {
        this.#pending?.abort.abort();
        this.#pending = undefined;
        this.#shown?.link.close();
        this.#shown = undefined;
        this.loading.set(false);
    }

    #visit(visit: Visit): void {
        if (this.#pending && RANK[this.#pending.by] > RANK[visit.by]) return;
        this.#pending?.abort.abort();
        const abort = new AbortController();
        this.#pending = { by: visit.by, abort };
        this.loading.set(visit.by !== "refresh");
        this.#load(visit, abort.signal).then(
            loaded => {
                if (abort.signal.aborted) return;
                this.#pending = undefined;
                this.#commit(visit, loaded);
            },
            (thrown: unknown) => void (isAbort(thrown) || reportError(thrown)),
        );
    }

    /** While nothing listens, the page that says so stays: a new frame every few seconds would slow the VM down. */
    async #load(visit: Visit, signal: AbortSignal): Promise<Loaded> {
        for (;;) {
            const loaded = await loadDocument(visit, visit.referrer, this.shared, signal);
            const isSame =
                visit.by === "refresh" && loaded.kind === "own" && loaded.page.title === this.#shown?.own?.title;
            if (!isSame || loaded.page.retry === undefined) return loaded;
            await delay(loaded.page.retry * 1000, signal);
        }
    }

    #commit({ into, form, referrer }: Visit, loaded: Loaded): void {
        if (loaded.kind === "nothing") return this.loading.set(false);
        if (loaded.kind === "content" && loaded.content.download !== undefined && this.#shown) {
            this.#post({ kind: "download", content: loaded.content });
            return this.loading.set(false);
        }
        // A link out of the guest has no address here.
        const url = loopbackAt(loaded.url) ? loaded.url : this.#history.current?.url;
        if (url === undefined) return this.loading.set(false);
        const again = typeof into === "object" && into.url === url ? into : undefined;
        const entry: Entry = {
            url,
            state: again?.state ?? null,
            document: again?.document ?? {},
            form: loaded.method === "POST" ? form : undefined,
        };
        if (typeof into === "object") this.#history.moveTo(into);
        this.#history.add(entry, into !== "push");
        if (loaded.kind === "own") this.#show(entry, this.#contentOf(loaded.page), "", loaded.page);
        else this.#show(entry, loaded.content, referrer, undefined);
    }

    #contentOf(page: OwnPage): Content {
        return { type: "text/html", bytes: encodeText(pageHtml(page, this.shared.colorScheme())) };
    }

    #show(entry: Entry, content: Content, referrer: string, own: OwnPage | undefined, limit = START_LIMIT): void {
        const { links, jar, storage } = this.shared;
        this.#shown?.link.close();
        const guestPort = loopbackAt(entry.url)!.port;
        const { port1: port, port2 } = new MessageChannel();
        const link = links.open(guestPort, port, {
            onMessage: ({ data, ports }) => {
                const { success, output } = v.safeParse(runnerMessage, data);
                if (success) this.#on(output, ports[0], shown);
                else
                    ports[0]?.postMessage({ kind: "broken", message: "The request is invalid." } satisfies BodyMessage);
            },
            onFlood: () => this.interrupt(pages.flooded()),
        });
        const shown: Shown = { port, link, guestPort, document: entry.document, own, requests: 0 };
        this.#shown = shown;
        link.signal.addEventListener("abort", () => clearTimeout(shown.watchdog));
        if (this.surface.clear)
            shown.watchdog = setTimeout(() => {
                this.surface.clear?.();
                shown.watchdog = setTimeout(() => this.#show(entry, content, referrer, own, limit * 2), PROCESS_EXIT);
            }, limit);
        const history = { length: this.#history.length, state: entry.state };
        const cookies = jar.visible(guestPort);
        const words = {
            formTooLarge: t("The preview sends at most {mebibytes} MiB in one form.", {
                mebibytes: LARGEST_BODY >> 20,
            }),
            downloading: t("Downloading {file}", { file: content.download ?? "" }),
        };
        this.surface.show(
            { url: entry.url, referrer, content, cookies, storage: storage.of(guestPort), history, words },
            port2,
        );
    }

    #on(message: RunnerMessage, port: MessagePort | undefined, shown: Shown): void {
        switch (message.kind) {
            case "started":
                clearTimeout(shown.watchdog);
                return this.#report("");
            case "loaded":
                return void (this.#pending || this.loading.set(false));
            case "title":
                return this.#report(message.title.slice(0, 200));
            case "request":
                return void (port && this.#respond(message, port, shown));
            case "navigate":
                return this.#follow(message, this.#history.current?.url ?? "");
            case "history":
                if (loopbackAt(message.url)?.port !== shown.guestPort) return;
                this.#history.add(
                    { url: message.url, state: message.state, document: shown.document },
                    message.replace,
                );
                this.#post({ kind: "history-length", length: this.#history.length });
                return this.#report();
            case "go":
                return this.go(message.by, "page");
            case "storage":
                return this.shared.storage.apply(shown.guestPort, message);
            case "frame":
                return port && this.#nest(port, shown);
        }
    }

    #follow({ url, how, form, download }: Navigation, referrer: string): void {
        const by = how === "refresh" ? "refresh" : "page";
        this.#visit({ url, form, download, by, referrer, into: how === "push" ? "push" : "replace" });
    }

    async #respond(request: RunnerRequest, port: MessagePort, shown: Shown): Promise<void> {
        if (shown.requests >= MOST_REQUESTS) {
            const message = `The preview allows ${MOST_REQUESTS} open requests.`;
            return port.postMessage({ kind: "broken", message } satisfies BodyMessage);
        }
        const asked = { ...request, referrer: this.#history.current?.url ?? "" };
        shown.requests++;
        await exchange(port, shown.link.signal, signal =>
            respond(asked, port, this.shared, shown.link.cookies, signal),
        );
        shown.requests--;
    }

    /** An iframe of the document. The document's runner shows what we send on `port`. */
    #nest(port: MessagePort, { link }: Shown): void {
        const { nested } = this.shared;
        if (nested.size >= MOST_FRAMES) return port.close();
        const frame = new Navigable(this.shared, { show: (start, own) => port.postMessage(start, [own]) });
        nested.add(frame);
        const end = () => {
            link.signal.removeEventListener("abort", end);
            port.close();
            frame.stop();
            nested.delete(frame);
        };
        link.signal.addEventListener("abort", end);
        port.onmessage = ({ data }) => {
            const { success, output } = v.safeParse(runnerMessage, data);
            if (success && output.kind === "navigate") frame.#follow(output, this.#history.current?.url ?? "");
            else end();
        };
    }

    #post(message: PageMessage): void {
        this.#shown?.port.postMessage(message);
    }

    #report(title = this.location.state?.title ?? ""): void {
        const url = this.#history.current?.url;
        const place = url === undefined ? undefined : loopbackAt(url);
        if (place) this.location.set({ port: place.port, path: place.path + new URL(url!).hash, title });
    }
}
