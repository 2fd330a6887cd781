import { language } from "../translation/language.svelte";
import { msg } from "../../../shared/i18n/message";
import type { SearchText } from "../../../course/format/search-texts";
import { asDrydockError, type DrydockError } from "../../../shared/errors";
import type { Find, Found } from "./find";

/** The search over all lessons: loads their words when somebody first searches, and again if that failed. */
export class LessonSearch {
    #shown = $state(false);
    #query = $state("");
    #find = $state.raw<Find>();
    #problem = $state.raw<DrydockError>();
    readonly #found = $derived(this.#find && this.#query.trim() !== "" ? this.#find(this.#query) : []);

    constructor(private readonly source: { texts(): Promise<SearchText[]> }) {
        language.switched.listen(() => this.forget());
    }

    get shown(): boolean {
        return this.#shown;
    }

    set shown(shown: boolean) {
        this.#shown = shown;
        if (shown && !this.#find) void this.#load();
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

    /** The courses have changed. */
    forget(): void {
        this.#find = undefined;
        if (this.#shown) void this.#load();
    }

    async #load(): Promise<void> {
        this.#problem = undefined;
        try {
            const [{ createFind }, texts] = await Promise.all([import("./find"), this.source.texts()]);
            this.#find = createFind(texts);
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
