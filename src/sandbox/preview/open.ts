/** The preview that this browser can have at this address. */
// eslint-disable-next-line @typescript-eslint/triple-slash-reference -- an ambient module cannot be imported, and the app's project needs it too
/// <reference path="./runner/runner-script.d.ts" />
import { DrydockError } from "../../shared/errors";
import { Lifetime, type Stop } from "../../shared/async/lifetime";
import { Store } from "../../shared/state/store";
import { msg } from "../../shared/i18n/message";
import {
    canPreview,
    createPreviewBridge,
    type PreviewBridge,
    type PreviewLocation,
    type PreviewOptions,
} from "./bridge";
import { ADDRESSES_PATH } from "./protocol";

/** Milliseconds for the second origin to respond. A refused connection or an unknown name fails at once. */
const REACH_LIMIT = 10_000;

/**
 * Milliseconds after which the runner is loaded as a precaution. By the time the second origin has timed out, the server
 * may be away, and a browser does not repeat an import that has failed.
 */
const PRELOAD_AFTER = 2_000;

const loadRunner = () => Promise.all([import("./runner/preview"), import("virtual:drydock-preview-runner")]);

/** The service worker on a second origin where that works; otherwise the runner, which needs nothing of the host. */
export function openPreview(options: PreviewOptions): PreviewBridge {
    return whenChosen(choose(options));
}

async function choose(options: PreviewOptions): Promise<PreviewBridge> {
    const { origins } = options;
    if (origins.length > 0 && !origins.includes(location.origin) && canPreview()) {
        let bridge: PreviewBridge | undefined;
        const preload = setTimeout(() => void loadRunner().catch(() => undefined), PRELOAD_AFTER); // reported below
        try {
            // Fails when the server has stopped, and in Safari, which does not resolve names below localhost itself
            // (https://bugs.webkit.org/show_bug.cgi?id=160504). This page cannot read the response; any will do.
            await fetch(`${origins[0]}${ADDRESSES_PATH}`, {
                mode: "no-cors",
                signal: AbortSignal.timeout(REACH_LIMIT),
            });
            bridge = createPreviewBridge(options);
            await bridge.ready;
            return bridge;
        } catch (thrown) {
            bridge?.close();
            console.warn(`The preview cannot use ${origins[0]}, so it runs pages in a sandboxed frame.`, thrown);
        } finally {
            clearTimeout(preload);
        }
    }
    try {
        const [runner, script] = await loadRunner();
        return runner.createRunnerPreview(options, script.default);
    } catch (cause) {
        throw new DrydockError(
            "preview.unreachable",
            msg("The preview could not be loaded."),
            msg("Check the connection to the server, then reload the page."),
            { cause },
        );
    }
}

/** Stands for the preview while it is being chosen, and then hands it the frame and the latest address. */
function whenChosen(choice: Promise<PreviewBridge>): PreviewBridge {
    const lifetime = new Lifetime();
    const place = new Store<PreviewLocation | undefined>(undefined);
    const loading = new Store(false);
    let chosen: PreviewBridge | undefined;
    let attached: { frame: HTMLIFrameElement; stop?: Stop } | undefined;
    let wanted: { port: number; path?: string } | undefined;
    const ready = choice.then(preview => {
        chosen = preview;
        lifetime.add(preview.close);
        lifetime.add(preview.location.subscribe(now => place.set(now)));
        lifetime.add(preview.loading.subscribe(now => loading.set(now)));
        loading.set(false);
        if (wanted) preview.open(wanted.port, wanted.path);
        if (attached) attached.stop = preview.attach(attached.frame);
    });
    ready.catch(() => undefined); // whoever shows the preview reads it
    return {
        ready,
        get mode() {
            return chosen?.mode ?? "worker";
        },
        location: place,
        loading,
        attach(frame) {
            const own = { frame, stop: chosen?.attach(frame) };
            attached = own;
            return () => {
                own.stop?.();
                if (attached === own) attached = undefined;
            };
        },
        open(port, path) {
            if (chosen) return chosen.open(port, path);
            wanted = { port, path };
            loading.set(true);
        },
        url: (port, path) => chosen?.url(port, path),
        reload: () => chosen?.reload(),
        go: by => chosen?.go(by),
        close: lifetime.end,
    };
}
