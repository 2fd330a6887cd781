import { language } from "../translation/language.svelte";
import { msg } from "../../../shared/i18n/message";
import type { SearchText } from "../../../course/format/search-texts";
import { asDrydockError, type DrydockError } from "../../../shared/errors";
import { courseOf, PLAYGROUND } from "../../../course/format/lesson-address";
import { parseAddress, parsePageAddress } from "../routes/address";
import type { Find, Found } from "./find";

export interface SearchableCourse {
    /** undefined: the page's own. */
    id?: string | undefined;
    title: string;
    texts: SearchText[];
}

/** undefined on a page that belongs to none. */
function openCourse(hash: string): Pick<SearchableCourse, "id"> | undefined {
    const [page, lesson] = [parsePageAddress(hash), parseAddress(hash)?.lesson];
    if (page) return "course" in page ? { id: page.course } : undefined;
    return lesson === undefined || lesson.startsWith(PLAYGROUND) ? undefined : { id: courseOf(lesson) };
}

/** The search over the open course, or else over all: loads their words when somebody first searches, and again if that failed. */
export class LessonSearch {
    #shown = $state(false);
    #query = $state("");
    #find = $state.raw<Find>();
    #all: SearchableCourse[] | undefined;
    /** Those that `#find` searches. */
    #searched = $state.raw<SearchableCourse[]>([]);
    #problem = $state.raw<DrydockError>();
    readonly #found = $derived(this.#find && this.#query.trim() !== "" ? this.#find(this.#query) : []);

    constructor(private readonly source: { searchable(): Promise<SearchableCourse[]> }) {
        language.switched.listen(() => this.forget());
    }

    get shown(): boolean {
        return this.#shown;
    }

    set shown(shown: boolean) {
        this.#shown = shown;
        if (!shown) return;
        const wanted = this.#inScope(this.#all ?? []);
        if (wanted.length !== this.#searched.length || wanted[0] !== this.#searched[0]) this.#find = undefined;
        if (!this.#find) void this.#load();
    }

    get query(): string {
        return this.#query;
    }

    set query(query: string) {
        this.#query = query;
    }

    /** Best first; none while the words are loading. */
    get found(): readonly Found[] {
        return this.#found;
    }

    get ready(): boolean {
        return this.#find !== undefined;
    }

    get problem(): DrydockError | undefined {
        return this.#problem;
    }

    /** undefined if only one course is searched. */
    courseTitleOf(lesson: string): string | undefined {
        return this.#searched.length > 1 ? this.#searched.find(({ id }) => id === courseOf(lesson))?.title : undefined;
    }

    /** The courses have changed. */
    forget(): void {
        this.#find = this.#all = undefined;
        if (this.#shown) void this.#load();
    }

    #inScope(all: SearchableCourse[]): SearchableCourse[] {
        const open = openCourse(location.hash);
        const own = all.filter(({ id }) => open && id === open.id);
        return own.length > 0 ? own : all;
    }

    async #load(): Promise<void> {
        this.#problem = undefined;
        try {
            const [{ createFind }, all] = await Promise.all([import("./find"), this.#all ?? this.source.searchable()]);
            [this.#all, this.#searched] = [all, this.#inScope(all)];
            this.#find = createFind(this.#searched.flatMap(({ texts }) => texts));
        } catch (thrown) {
            this.#problem = asDrydockError(
                thrown,
                "search.failed",
                msg("The lessons could not be searched."),
                msg("Close the search and open it again."),
            );
        }
    }
}
