/** The page's side of the service worker, where the browser offers one. */
import { abortable, within } from "../../../shared/async/abort";
import { DrydockError } from "../../../shared/errors";
import { msg } from "../../../shared/i18n/message";
import { secureContext } from "../../../shared/browser/secure-context";
import { siteUrl } from "../../../shared/browser/site";
import { WORKER_FILE } from "../../offline/paths";
import type { Shell } from "../../offline/sync";
import type { ShellReply, ShellRequest } from "../../offline/worker/messages";

/** Milliseconds. Browsers end a worker that is busy with one event for longer. */
const PATIENCE = 300_000;

async function ownRegistration(): Promise<ServiceWorkerRegistration | undefined> {
    const found = await secureContext.serviceWorker!.getRegistration(siteUrl(""));
    const worker = found?.installing ?? found?.waiting ?? found?.active;
    return worker?.scriptURL === siteUrl(WORKER_FILE).href ? found : undefined;
}

/** Resolves when a worker that is being installed is active, or has failed. */
async function settled({ installing, waiting, active }: ServiceWorkerRegistration): Promise<void> {
    const worker = installing ?? waiting ?? active;
    while (worker && worker.state !== "activated" && worker.state !== "redundant")
        await new Promise(changed => worker.addEventListener("statechange", changed, { once: true }));
}

async function ask(registration: ServiceWorkerRegistration | undefined, request: ShellRequest): Promise<ShellReply> {
    const worker = registration?.active;
    if (worker?.scriptURL !== siteUrl(WORKER_FILE).href) return "refused";
    const { port1, port2 } = new MessageChannel();
    const replaced = new AbortController();
    const onChange = (): void => void (worker.state === "redundant" && replaced.abort());
    worker.addEventListener("statechange", onChange);
    const reply = new Promise<ShellReply>(resolve => (port1.onmessage = ({ data }) => resolve(data as ShellReply)));
    worker.postMessage(request, [port2]);
    try {
        return await within(abortable(reply, replaced.signal), PATIENCE, "The service worker");
    } catch (thrown) {
        console.warn("The service worker did not reply.", thrown);
        return "failed";
    } finally {
        worker.removeEventListener("statechange", onChange);
        port1.close();
    }
}

export const shell: Shell = {
    async install(entry) {
        const request: ShellRequest = { kind: "complete", entry };
        if ((await ask(await ownRegistration(), request)) === "done") return;
        let cause: unknown;
        try {
            const registration = await secureContext.serviceWorker!.register(siteUrl(WORKER_FILE));
            if (!registration.installing) await registration.update();
            await within(settled(registration), PATIENCE, "The service worker");
            if ((await ask(registration, request)) === "done") return;
        } catch (thrown) {
            cause = thrown;
        }
        throw new DrydockError(
            "offline.no-shell",
            msg("The page's own files could not be stored for offline use."),
            msg(
                "Check that the browser has free space and lets this site store data, then try again. Finished downloads still work.",
            ),
            { cause },
        );
    },
    tidy: async entry => (await ask(await ownRegistration(), { kind: "tidy", entry })) === "done",
    remove: async () => void (await (await ownRegistration())?.unregister()),
};
