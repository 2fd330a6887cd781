/**
 * The preview without a second origin or a service worker.
 *
 *     the page
 *       └ static/preview-runner.html    the page's origin, no script; its policy allows no network
 *           └ srcdoc, sandboxed         an opaque origin that inherits the policy; a new frame for each document
 *
 * The browser enforces the confinement: origin, sandbox and policy. The runner (sandboxed/) only makes the guest's page
 * work within it, by sending each request over a MessagePort to this side, and is not trusted.
 */
import { siteUrl } from "../../../shared/browser/site";
import { t } from "../../../shared/i18n/translate";
import type { GuestPorts } from "../ask";
import type { PreviewBridge, PreviewOptions } from "../bridge";
import { CookieJar } from "../cookies";
import { DocumentLinks } from "../document-links";
import { colorScheme, onThemeOrLanguageChange } from "../error-pages/color-scheme";
import { pageHtml, pages } from "../error-pages/pages";
import { guestUrl } from "../translate";
import { BOOT, RUNNER_SANDBOX, startOnLoad } from "./boot";
import { Navigable, type Surface } from "./navigable";
import { WebStorage } from "./web-storage";

/** The same as in `src/hosting/server/security/preview-policy.ts`, which this layer must not import; a test compares them. */
export const HOST_DOCUMENT = "preview-runner.html";

/**
 * An address of the host document that the server lets browsers cache. It is new at each visit, so the policy is never
 * stale. A frame loads it, because Chromium does not give a frame what `fetch` has cached.
 */
function cachedHost(): string {
    const src = siteUrl(`${HOST_DOCUMENT}?visit=${Date.now()}`).href;
    const frame = Object.assign(document.createElement("iframe"), { src, hidden: true });
    frame.addEventListener("load", () => frame.remove());
    document.body.append(frame);
    return src;
}

/** `script`: the runner's source. */
export function createRunnerPreview(
    { http, dial, publisher, prefetch }: GuestPorts & Pick<PreviewOptions, "prefetch">,
    script: string,
): PreviewBridge {
    const hostUrl = prefetch ? cachedHost() : siteUrl(HOST_DOCUMENT).href;
    const jar = new CookieJar();
    const { userAgent } = navigator;
    const links = new DocumentLinks({ dial, jar, userAgent });
    let pane: HTMLIFrameElement | undefined;
    /** The host document, once it has loaded. */
    let host: Document | undefined;
    let failed = false;
    /** The address to open when the host document is there. */
    let wanted: string | undefined;
    let starting = new AbortController();

    const surface: Required<Surface> = {
        show(start, link) {
            surface.clear();
            if (!host) return;
            host.documentElement.style.colorScheme = colorScheme();
            const frame = host.createElement("iframe");
            frame.title = t("Page of the VM");
            frame.setAttribute("sandbox", RUNNER_SANDBOX);
            frame.srcdoc = BOOT;
            startOnLoad(frame, { ...start, script }, link, starting.signal);
            onBlockedNavigation(frame, () => top.interrupt(pages.blockedNavigation()), starting.signal);
            const hadFocus = document.activeElement === pane;
            host.body.append(frame);
            if (hadFocus) frame.focus();
        },
        clear() {
            starting.abort();
            starting = new AbortController();
            host?.body.replaceChildren();
        },
    };
    const shared = {
        http,
        publisher,
        jar,
        userAgent,
        links,
        storage: new WebStorage(),
        nested: new Set<Navigable>(),
        colorScheme,
    };
    const top = new Navigable(shared, surface);
    const stopFollowingTheme = onThemeOrLanguageChange(() => top.redrawOwnPage());

    const loadHost = () => {
        if (!pane) return;
        failed = false;
        // With a sandbox attribute the request would bypass the site's service worker, and fail offline.
        pane.removeAttribute("sandbox");
        pane.src = hostUrl;
        pane.removeAttribute("srcdoc");
    };
    const onLoad = () => {
        const loaded = pane?.contentDocument;
        // The error page (about:srcdoc) may finish loading after a retry has begun.
        if (!pane || failed || loaded?.URL.startsWith("about:")) return;
        top.stop();
        host = loaded && isHostDocument(loaded) ? loaded : undefined;
        if (!host) {
            failed = true;
            // Fixed text, and no scripts allowed. An opaque origin would hide its URL from the check above.
            pane.setAttribute("sandbox", "allow-same-origin");
            pane.srcdoc = pageHtml(pages.noRunner(), colorScheme());
            return;
        }
        if (wanted === undefined) top.go(0);
        else top.open(wanted);
        wanted = undefined;
    };
    const detach = () => {
        top.stop();
        surface.clear();
        pane?.removeEventListener("load", onLoad);
        pane = host = undefined;
    };

    return {
        ready: Promise.resolve(),
        mode: "runner",
        location: top.location,
        loading: top.loading,
        attach(frame) {
            detach();
            pane = frame;
            frame.addEventListener("load", onLoad);
            loadHost();
            return () => void (pane === frame && detach());
        },
        open(port, path = "/") {
            const { href } = new URL(guestUrl(port, path.startsWith("/") ? path : `/${path}`));
            if (host) return top.open(href);
            wanted = href;
            if (failed) loadHost();
        },
        url: () => undefined,
        reload: () => (host ? top.go(0) : loadHost()),
        go: by => host && top.go(by),
        close() {
            stopFollowingTheme();
            detach();
        },
    };
}

/**
 * The host document has a single frame, so a violation of its policy is a navigation that the runner could not intercept.
 * Until the frame has loaded, it runs nothing of the guest: a report that early is a late one of the frame before.
 */
function onBlockedNavigation(frame: HTMLIFrameElement, listener: () => void, signal: AbortSignal): void {
    const listen = () => frame.ownerDocument.addEventListener("securitypolicyviolation", listener, { signal });
    frame.addEventListener("load", listen, { once: true, signal });
}

/** A host may answer with an error page or its index page instead, and a frame in those would have no policy. */
const isHostDocument = (loaded: Document): boolean =>
    loaded.body?.id === "preview-runner" &&
    loaded.querySelector(`head > meta[http-equiv=Content-Security-Policy][content*="frame-src 'none'"]`) !== null;
