/** Offline use and backups as every visit has them. Small: the rest is loaded when the student has downloads or asks for them. */
import { DrydockError } from "../../../shared/errors";
import { msg } from "../../../shared/i18n/message";
import { t } from "../../../shared/i18n/translate";
import { secureContext } from "../../../shared/browser/secure-context";
import { sitePath, siteUrl } from "../../../shared/browser/site";
import { Store } from "../../../shared/state/store";
import { recordsCache } from "../../offline/cache-names";
import { MANIFEST_FILE } from "../../offline/paths";
import type { RestoreOutcome } from "../../ui/offline/offline-tools";
import type { OfflineOptions } from "./options";
import type { Tools } from "./tools";

/** Chromium's event, which lets a page offer the installation. */
interface InstallPrompt extends Event {
    prompt(): Promise<unknown>;
}

export class PageOffline {
    readonly #install = new Store<(() => void) | undefined>(undefined);
    #tools: Promise<Tools> | undefined;
    #started = false;

    constructor(private readonly options: OfflineOptions) {}

    /** Call it when the first prompt no longer competes for the network. Further calls do nothing. */
    start(): void {
        if (this.#started || this.options.development || !canBeOffline()) return;
        this.#started = true;
        const link = Object.assign(document.createElement("link"), { rel: "manifest", href: siteUrl(MANIFEST_FILE) });
        link.crossOrigin = "use-credentials"; // a site behind a login
        document.head.append(link);
        addEventListener("beforeinstallprompt", event => {
            event.preventDefault();
            this.#install.set(() => {
                this.#install.set(undefined); // the event works once
                void (event as InstallPrompt).prompt();
            });
        });
        const follow = async (isApp: boolean): Promise<void> => {
            if (isApp || (await secureContext.cacheStorage!.has(recordsCache(sitePath()))))
                await (await this.#load()).follow(isApp);
        };
        const warn = (thrown: unknown): void => console.warn("The downloads are not kept up to date.", thrown);
        addEventListener("appinstalled", () => void follow(true).catch(warn));
        follow(matchMedia("(display-mode: standalone)").matches).catch(warn);
    }

    /** Opens the dialog. `restored`: what to report in it. */
    readonly show = (restored?: RestoreOutcome): void => {
        this.#load().then(
            tools => tools.show(restored),
            (thrown: unknown) => {
                console.warn(thrown);
                this.options.notices.problem(
                    t("The dialog could not be loaded."),
                    t("Check the connection, then reload the page."),
                );
            },
        );
    };

    #load(): Promise<Tools> {
        const unavailable = this.options.development ? inDevelopment : canBeOffline() ? undefined : noWorkers();
        this.#tools ??= import("./tools").then(({ Tools }) => new Tools(this.options, this.#install, unavailable));
        this.#tools.catch(() => (this.#tools = undefined));
        return this.#tools;
    }
}

const canBeOffline = (): boolean =>
    Boolean(secureContext.serviceWorker && secureContext.cacheStorage && secureContext.locks);

const inDevelopment = new DrydockError(
    "offline.development",
    msg("Lessons cannot be downloaded from a development server or an author's preview."),
    msg("Use `drydock serve` or a published site."),
);

const noWorkers = (): DrydockError =>
    secureContext.present
        ? new DrydockError(
              "offline.unsupported",
              msg("This browser window cannot store lessons for offline use."),
              msg("Leave private browsing, or use another browser."),
          )
        : new DrydockError(
              "offline.insecure",
              msg("Browsers allow offline use only for https addresses and localhost."),
              msg("Ask your instructor for an https address of this course."),
          );
