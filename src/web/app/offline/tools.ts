/** What the dialog for offline use and backups works with. Loaded on demand. */
import { mount, unmount } from "svelte";
import { BACKUP_ENDING, readBackup, writeBackup } from "../../../classroom/backup/backup-file";
import { createBackup } from "../../../classroom/backup/create-backup";
import { backUpDrafts } from "../../../classroom/backup/drafts";
import { backUpPractice } from "../../../classroom/backup/practice";
import { savedHistory } from "../../../course/practice/saved-history";
import { SavedDrafts } from "../../../shared/storage/saved-drafts";
import { translateError, type DrydockError } from "../../../shared/errors";
import { t } from "../../../shared/i18n/translate";
import type { Readable } from "../../../shared/state/store";
import type { Downloads, DownloadsState } from "../../offline/downloads";
import { parseAddress, START_ADDRESS } from "../../ui/routes/address";
import { saveBlob } from "../../ui/common/save-file";
import type { OfflineTools, RestoreOutcome } from "../../ui/offline/offline-tools";
import OfflineDialog from "../../ui/offline/OfflineDialog.svelte";
import { openDownloads } from "./open-downloads";
import type { OfflineOptions } from "./options";
import { storageRisk } from "./persistence";
import { holdForRestore } from "./restore-backup";

export class Tools implements OfflineTools {
    readonly downloads: Downloads | DrydockError;
    readonly courses;
    readonly storageRisk = storageRisk;
    readonly #downloads: Downloads | undefined;
    #dialog: object | undefined;
    #synced = false;

    /** `unavailable`: why nothing can be downloaded here. */
    constructor(
        private readonly options: OfflineOptions,
        readonly install: Readable<(() => void) | undefined>,
        unavailable: DrydockError | undefined,
    ) {
        this.#downloads = unavailable ? undefined : openDownloads(options);
        this.downloads = this.#downloads ?? unavailable!;
        this.courses = options.courses;
        let before = this.#downloads?.state;
        this.#downloads?.subscribe(state => {
            if (!this.#dialog) this.#tell(before!, state);
            before = state;
        });
    }

    /** Resumes downloads, and follows an update of the site. `isApp`: the page is installed. */
    async follow(isApp: boolean): Promise<void> {
        if (!isApp && this.#synced) return;
        this.#synced = true;
        await (isApp ? this.#downloads?.keepApp() : this.#downloads?.sync());
    }

    show(restored?: RestoreOutcome): void {
        if (this.#dialog) return;
        void this.follow(false);
        const onclosed = (): void => {
            if (this.#dialog) void unmount(this.#dialog);
            this.#dialog = undefined;
        };
        const here = parseAddress(location.hash)?.lesson;
        this.#dialog = mount(OfflineDialog, {
            target: document.body,
            props: { tools: this, here, isInClass: this.options.isInClass(), restored, onclosed },
        });
    }

    async backUp(): Promise<void> {
        const { storage, seed, save } = this.options;
        await save();
        const now = new Date();
        const day = [now.getFullYear(), now.getMonth() + 1, now.getDate()].map(one => String(one).padStart(2, "0"));
        // a backup is the way out of a browser that stores nothing, so it must not fail for that
        const drafts = await backUpDrafts(new SavedDrafts()).catch((thrown: unknown) => {
            this.options.notices.problem(
                t("The backup does not include your studio drafts."),
                translateError(thrown).message,
            );
            return [];
        });
        const practice = await backUpPractice(savedHistory()).catch((thrown: unknown) => {
            this.options.notices.problem(
                t("The backup does not include your practice history."),
                translateError(thrown).message,
            );
        });
        const backup = { ...(await createBackup(storage, seed)), drafts, practice };
        saveBlob(`drydock-${day.join("-")}${BACKUP_ENDING}`, await writeBackup(backup));
    }

    async restore(file: Blob): Promise<void> {
        await readBackup(file);
        await this.options.save();
        await holdForRestore(file);
        history.replaceState(history.state, "", START_ADDRESS);
        location.reload();
    }

    /** What happens to a download while the dialog is closed. */
    #tell(before: DownloadsState, { activity }: DownloadsState): void {
        const { notices } = this.options;
        if (activity === before.activity) return;
        if (activity.kind === "failed") {
            const { message, advice } = translateError(activity.error);
            notices.problem(message, advice, { label: t("Downloads"), run: () => this.show() });
        } else if (activity.kind === "idle" && before.activity.kind === "downloading" && !before.activity.update)
            notices.say(t("Your download is ready for offline use."));
    }
}
