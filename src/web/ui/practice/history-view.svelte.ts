import type { Stop } from "../../../shared/async/lifetime";
import { textWithAdviceOf } from "../../../shared/errors";
import type { Translatable } from "../../../shared/i18n/message";
import { translate } from "../../../shared/i18n/translate";
import type { IndexedDrill } from "../../../course/format/packaging/packed-course";
import type { PracticeEntry } from "../../../course/practice/history";
import { nextDrill } from "../../../course/practice/next-drill";
import { savedHistory, type HistoryStore } from "../../../course/practice/saved-history";
import type { CourseOnShow } from "../course-pages/course-list";
import { lessonsOf } from "../course-pages/way";

/** The practice history, as the list of drills and the end of a drill show it. */
export class HistoryView {
    #entries = $state.raw<readonly PracticeEntry[]>();
    #problem = $state.raw<Translatable>("");

    constructor(private readonly store: Pick<HistoryStore, "all" | "listen"> = savedHistory()) {}

    /** Oldest first; undefined until they are read. */
    get entries(): readonly PracticeEntry[] | undefined {
        return this.#entries;
    }

    /** Why there are no entries; "" if they could be read. */
    get problem(): string {
        return translate(this.#problem);
    }

    start(): Stop {
        void this.#read();
        return this.store.listen(() => void this.#read());
    }

    /** As `nextDrill`; undefined too until the entries are read. */
    pick(course: CourseOnShow, after?: string): IndexedDrill | undefined {
        const finished = new Set(lessonsOf(course).flatMap(({ id, finished }) => (finished ? id : [])));
        return this.#entries && nextDrill({ drills: course.drills ?? [], history: this.#entries, finished, after });
    }

    async #read(): Promise<void> {
        try {
            this.#entries = await this.store.all();
            this.#problem = "";
        } catch (thrown) {
            this.#entries ??= [];
            this.#problem = textWithAdviceOf(thrown);
        }
    }
}
