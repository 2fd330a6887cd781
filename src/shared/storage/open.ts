/** The browser's storage; where there is none, memory and a notice. */
import { asDrydockError, DrydockError } from "../errors";
import { within } from "../async/abort";
import { Signal } from "../state/store";
import { msg } from "../i18n/message";
import { openIndexedDb } from "./indexed-db";
import { createMemoryStorage, type Storage } from "./memory";

/** A database that another tab keeps locked must not stop the lesson from starting. */
const OPEN_TIMEOUT_MILLISECONDS = 5_000;

export interface OpenedStorage extends Storage {
    /** Why nothing will outlive the page, or why what was saved earlier is not used; undefined if all is well. */
    readonly notice: DrydockError | undefined;
    /** The browser has closed the database by itself, as it does when somebody clears the site's data. The next use opens it again. */
    readonly closed: Signal<void>;
}

/** Never rejects. `tab`: as for `openIndexedDb`. `profile`: the page's own if left out. */
export async function openStorage(name = "drydock", tab?: string, profile?: string): Promise<OpenedStorage> {
    const closed = new Signal<void>();
    const open = (database: string) =>
        within(
            openIndexedDb(database, tab, () => closed.emit(), profile),
            OPEN_TIMEOUT_MILLISECONDS,
            "The browser's storage",
        );
    try {
        try {
            return { ...(await open(name)), notice: undefined, closed };
        } catch (thrown) {
            if (!(thrown instanceof DrydockError && thrown.code === "storage.damaged")) throw thrown;
            return { ...(await open(`${name}-2`)), notice: thrown, closed };
        }
    } catch (thrown) {
        const notice = asDrydockError(
            isLate(thrown) ? slow(thrown) : thrown,
            "storage.unavailable",
            msg("The browser does not let this page store anything."),
            msg("Your work lasts until you close this tab."),
        );
        return { ...createMemoryStorage(), notice, closed };
    }
}

const isLate = (thrown: unknown): boolean => thrown instanceof DrydockError && thrown.code === "base.timeout";

const slow = (cause: unknown) =>
    new DrydockError(
        "storage.slow",
        msg("The browser's storage does not respond."),
        msg("Close this site's other tabs, then reload the page. What you do before that is not saved."),
        { cause },
    );
