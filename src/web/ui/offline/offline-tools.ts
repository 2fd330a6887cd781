/** What the dialog for offline use and backups shows, and what can be done there. */
import type { RestoreReport } from "../../../classroom/backup/restore";
import type { DrydockError } from "../../../shared/errors";
import type { Readable } from "../../../shared/state/store";
import type { Downloads } from "../../offline/downloads";
import type { CourseList } from "../course-pages/course-list";

export type DownloadActions = Pick<
    Downloads,
    "state" | "subscribe" | "survey" | "add" | "remove" | "removeAll" | "setPaused"
>;

export type RestoreOutcome = RestoreReport | DrydockError;

export interface OfflineTools {
    /** The error says why there are none here. */
    readonly downloads: DownloadActions | DrydockError;
    readonly courses: CourseList;
    /** Installs the app, while the browser offers that. */
    readonly install: Readable<(() => void) | undefined>;
    /** When the browser deletes the site's data, in a sentence; undefined if never. `ask`: asks it not to. */
    storageRisk(options: { ask: boolean }): Promise<string | undefined>;
    /** Gives the student the file. Rejects with a DrydockError. */
    backUp(): Promise<void>;
    /** Checks the file, then reloads the page, which reports the outcome. Rejects with a DrydockError. */
    restore(file: Blob): Promise<void>;
}
