/**
 * The page's end of the preview: a hidden frame on the preview origin holds the service worker and passes on its
 * requests, and this answers them from the guest's ports.
 */
import { within } from "../../shared/async/abort";
import { DrydockError, messageOf } from "../../shared/errors";
import { Lifetime, type Stop } from "../../shared/async/lifetime";
import { type Readable, Store } from "../../shared/state/store";
import { siteUrl } from "../../shared/browser/site";
import { msg } from "../../shared/i18n/message";
import { t } from "../../shared/i18n/translate";
import type { GuestPorts } from "./ask";
import { CookieJar } from "./cookies";
import { DocumentLinks } from "./document-links";
import { colorScheme, onThemeOrLanguageChange } from "./error-pages/color-scheme";
import { workerPageTranslations } from "./error-pages/pages";
import { Exchanges } from "./exchanges";
import { PageLoading } from "./page-loading";
import {
    bridgeAddress,
    type ConnectMessage,
    type FrameCommand,
    type FrameReport,
    parseFrameReport,
    PROTOCOL,
} from "./protocol";
import { guestOf, prefixOf } from "./route";

export interface PreviewLocation {
    /** Port of the guest. */
    port: number;
    /** Path, query and fragment. */
    path: string;
    title: string;
}

export interface PreviewBridge {
    /** Resolves when pages can be shown. If it rejects, the interface shows the message. */
    readonly ready: Promise<void>;
    /** "worker": a service worker on a second origin. "runner": a frame with an opaque origin, see runner/preview.ts. */
    readonly mode: "worker" | "runner";
    /** The address of the previewed document; follows links, redirects, and changes made by scripts. */
    readonly location: Readable<PreviewLocation | undefined>;
    /** Whether a document is on its way. */
    readonly loading: Readable<boolean>;
    /** Shows the preview in `frame` from now on, and sets its sandbox. One frame at a time. */
    attach(frame: HTMLIFrameElement): Stop;
    /** Goes to a page. Before `ready`, the latest request is kept. */
    open(port: number, path?: string): void;
    /** Full address of a page that shows the guest's page in a tab of its own. undefined where there is none. */
    url(port: number, path?: string): string | undefined;
    reload(): void;
    /** Steps in the preview's own history: -1 back, 1 forward. */
    go(by: number): void;
    readonly close: Stop;
}

/**
 * Milliseconds that the preview's process may stay busy when the student wants another page; after that it is replaced.
 */
const ALIVE_LIMIT = 3_000;

/** Milliseconds between two questions whether it is busy, and how many there are at most. */
const ASK_EVERY = 500;
const QUESTIONS = 20;

/** Milliseconds that new frames have to become ready; then they are replaced once more. */
const REBUILD_LIMIT = 10_000;

/** Milliseconds. The frame is a few kilobytes from the same server; a worker's first start takes under a second. */
const READY_LIMIT = 20_000;

/**
 * What the previewed page may do. It may run scripts and keep its own (the preview's) origin: otherwise no service
 * worker would see it. It may not go to another address in the tab (`allow-top-navigation`) or open windows
 * (`allow-popups`). Scripts and origin together are harmless only because the preview's origin is not the page's: see
 * the check in `createPreviewBridge`. `src/hosting/server/preview-tab.ts` repeats this for a tab of its own.
 */
export const SANDBOX = "allow-scripts allow-same-origin allow-forms allow-modals allow-downloads";

/** Whether this browser can run the preview's service worker at this address: it needs https or localhost. */
export const canPreview = (): boolean => isSecureContext && "serviceWorker" in navigator;

export interface PreviewOptions extends GuestPorts {
    /** From config.json; empty if the host has no second origin. */
    origins: readonly string[];
    /** Whether the host serves the page that shows a preview in a tab of its own; a static host does not. */
    tabs: boolean;
    /** Whether to load the runner's host document into the HTTP cache, for when the server is away. */
    prefetch?: boolean | undefined;
}

/**
 * `ready` rejects with "preview.unreachable" or "preview.no-worker". Uses the first of `origins`, and the next one whenever a page of the guest never ends. Throws "preview.same-origin"
 * if one of them is the page's own: the guest's scripts would run with the page's rights.
 */
export function createPreviewBridge(options: PreviewOptions): PreviewBridge {
    const { origins } = options;
    if (origins.includes(location.origin))
        throw new DrydockError(
            "preview.same-origin",
            msg("The preview has no separate origin."),
            msg("Serve Drydock with `npm start`, which opens a second port for the preview."),
        );
    const session = crypto.getRandomValues(new Uint32Array(1))[0]!.toString(36);
    const lifetime = new Lifetime();
    /** Which of the origins is in use; only ever counts up. */
    let turn = 0;
    const origin = () => origins[turn % origins.length]!;
    const jar = new CookieJar();
    const links = new DocumentLinks({ dial: options.dial, jar, userAgent: navigator.userAgent });
    lifetime.add(() => links.end());
    const exchanges = new Exchanges({
        http: options.http,
        publisher: options.publisher,
        jar,
        get origin() {
            return origin();
        },
        session,
        page: location.origin,
        userAgent: navigator.userAgent,
        get colorScheme() {
            return colorScheme();
        },
    });
    lifetime.add(() => exchanges.end());
    const place = new Store<PreviewLocation | undefined>(undefined);
    const loading = new PageLoading();
    let resolve: () => void = () => undefined;
    let reject: (reason: DrydockError) => void = () => undefined;
    const connected = new Promise<void>((yes, no) => ([resolve, reject] = [yes, no]));
    const rooted = (path: string) => (path.startsWith("/") ? path : `/${path}`);
    const url = (port: number, path = "/"): string => new URL(prefixOf(port, session) + rooted(path), origin()).href;
    let shown: HTMLIFrameElement | undefined;
    let wanted: { port: number; path?: string } | undefined;
    let isReady = false;
    let command: (command: FrameCommand) => void = () => undefined;
    const sendTheme = () => command({ kind: "theme", colorScheme: colorScheme() });
    const sendTranslations = () => command({ kind: "translations", pages: workerPageTranslations() });
    lifetime.add(
        onThemeOrLanguageChange(() => {
            sendTheme();
            sendTranslations();
        }),
    );

    /** The frame's document is a page that loads itself again after a time. */
    let refreshes = false;
    /** The page that the student wants to leave, until another one is there. */
    let leaving: PreviewLocation | undefined;
    /** The wanted page has not been seen yet, and has been requested only once. */
    let mayRetry = false;

    /** Out and in again: the element belongs to the interface, but its document is gone. */
    const discard = () => {
        const [parent, next] = [shown?.parentNode, shown?.nextSibling ?? null];
        shown?.removeAttribute("src");
        shown?.remove();
        if (shown) parent?.insertBefore(shown, next);
        refreshes = false;
    };
    const show = () => {
        if (!isReady || !shown || !wanted) return;
        // A page that refreshes itself while the next one is still on its way would take its place. Only a document that
        // is gone never does; the way back to it is the price.
        if (refreshes) discard();
        shown.src = url(wanted.port, wanted.path);
    };
    /**
     * When the previous page tries to leave the machine, the browser blocks it, but also cancels the navigation to the
     * wanted page. One retry only, because the attempt may have been the wanted page's own.
     */
    const onViolation = ({ effectiveDirective }: SecurityPolicyViolationEvent) => {
        if (effectiveDirective !== "frame-src" || !mayRetry) return;
        mayRetry = false;
        discard();
        show();
    };
    document.addEventListener("securitypolicyviolation", onViolation);
    lifetime.add(() => document.removeEventListener("securitypolicyviolation", onViolation));
    const onLocation = (at: PreviewLocation, refreshesItself: boolean) => {
        refreshes = refreshesItself;
        if (wanted?.port === at.port && rooted(wanted.path ?? "/") === at.path) {
            mayRetry = false;
            arrived();
        } else if (refreshes && leaving?.port === at.port && leaving.path === at.path) return show();
        leaving = undefined;
        place.set(at);
        sendTheme(); // the service worker makes some pages itself, and does not know the theme
    };
    const onReport = (report: FrameReport | undefined, port: MessagePort | undefined) => {
        if (report?.kind === "alive") alive();
        else if (report?.kind === "ready") {
            sendTranslations();
            resolve();
            void ready.then(onReady, () => undefined); // whoever shows the preview reads `ready`
        } else if (report?.kind === "failed")
            reject(
                new DrydockError(
                    "preview.no-worker",
                    msg("The preview's service worker did not start: {reason}", { reason: report.reason }),
                    msg("Reload the page. Private windows and some browser settings block service workers."),
                ),
            );
        else if (report?.kind === "location") {
            const guest = guestOf(report.href, origin());
            if (guest) {
                const path = guest.path + new URL(report.href).hash;
                onLocation({ port: guest.port, path, title: report.title.slice(0, 200) }, report.refreshes);
            }
        } else if (report?.kind === "request" && port) {
            loading.follow(report.navigation, exchanges.answer(report, port));
        } else if (report?.kind === "document" && port) links.open(report.port, port);
    };

    let bridge: HTMLIFrameElement | undefined;
    const build = () => {
        const frame = document.createElement("iframe");
        frame.hidden = true;
        frame.title = t("Preview's service worker");
        frame.setAttribute("sandbox", "allow-scripts allow-same-origin");
        const here = origin();
        frame.src = bridgeAddress(here, session);
        // On each load: a page of the guest can reload this sibling frame. Only a document on the preview's origin can
        // receive the port.
        frame.addEventListener("load", () => {
            const { port1, port2 } = new MessageChannel();
            port1.onmessage = event => onReport(parseFrameReport(event.data), event.ports[0]);
            command = message => port1.postMessage(message);
            frame.contentWindow?.postMessage(
                { kind: "drydock-connect", protocol: PROTOCOL } satisfies ConnectMessage,
                here,
                [port2],
            );
        });
        document.body.append(frame);
        bridge = frame;
    };
    lifetime.add(() => bridge?.remove());
    lifetime.add(() => clearTimeout(lifeSign));

    /**
     * A page of the guest that never ends blocks its process, including the bridge. The browser ends that process only
     * once it has no frame and its service worker has gone idle, which takes half a minute; at another origin the
     * preview continues at once. Anything that the guest's pages stored in the browser stays with the first origin; the
     * cookies are kept by us and move along.
     */
    const rebuild = () => {
        isReady = false;
        turn++;
        links.end();
        bridge?.remove();
        discard();
        build();
        lifeSign = setTimeout(rebuild, REBUILD_LIMIT);
    };
    let lifeSign: ReturnType<typeof setTimeout> | undefined;
    let questions = 0;
    const ask = () => {
        lifeSign = setTimeout(rebuild, ALIVE_LIMIT);
        command({ kind: "ping" });
    };
    /**
     * The process has answered. A page that is loading may still block it, so the question is repeated until the wanted
     * page is there.
     */
    const alive = () => {
        clearTimeout(lifeSign);
        lifeSign = questions-- > 0 ? setTimeout(ask, ASK_EVERY) : undefined;
    };
    const arrived = () => {
        if (!isReady) return;
        questions = 0;
        clearTimeout(lifeSign);
        lifeSign = undefined;
    };
    const checkLife = () => {
        if (!isReady) return;
        questions = QUESTIONS;
        if (lifeSign === undefined) ask();
    };
    const onReady = () => {
        if (isReady) return;
        isReady = true;
        arrived();
        show();
    };
    build();

    const ready = within(connected, READY_LIMIT, "The preview").catch((thrown: unknown) => {
        if (thrown instanceof DrydockError && thrown.code !== "base.timeout") throw thrown;
        throw new DrydockError(
            "preview.unreachable",
            msg("The preview's server at {origin} does not answer.", { origin: origin() }),
            msg(
                "Check that the browser can reach that address: a proxy, a firewall or a missing port forward may block it.",
            ),
            {
                cause: new Error(messageOf(thrown)),
            },
        );
    });
    ready.catch(() => undefined); // whoever shows the preview reads it

    return {
        ready,
        mode: "worker",
        location: place,
        loading,
        attach(frame) {
            frame.setAttribute("sandbox", SANDBOX);
            frame.setAttribute("referrerpolicy", "no-referrer");
            frame.addEventListener("load", loading.loaded);
            shown = frame;
            show();
            return () => {
                frame.removeEventListener("load", loading.loaded);
                if (shown === frame) shown = undefined;
            };
        },
        open(port, path) {
            wanted = { port, path };
            leaving = place.state;
            mayRetry = true;
            show();
            checkLife();
        },
        // There too, the guest's page is inside a frame in a page of ours: see hosting/server/preview-tab.ts.
        url: (port, path = "/") =>
            options.tabs
                ? `${siteUrl("preview/").href}${port}~${session}${turn % origins.length > 0 ? `~${turn % origins.length}` : ""}${rooted(path)}`
                : undefined,
        reload() {
            const at = place.state;
            if (at) wanted = at;
            command({ kind: "reload" });
            checkLife();
        },
        go(by) {
            command({ kind: "go", by });
            checkLife();
        },
        close: lifetime.end,
    };
}
