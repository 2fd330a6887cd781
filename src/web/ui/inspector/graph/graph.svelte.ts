import { createContext } from "svelte";
import type { Translatable } from "../../../../shared/i18n/message";
import { translate } from "../../../../shared/i18n/translate";
import type { Lab } from "../../../../sandbox/inspector/inspector";
import type { Inventory } from "../../../../sandbox/inspector/inventory";
import { Watched } from "../../common/watched.svelte";
import { changed, groupsOf, type Group, type Thing } from "./things";
import { newsOf } from "./words";

/** How long what has changed is lit. */
const LIT_MILLISECONDS = 3_000;

/** The graph: what the engine holds, what of it has just changed, and what the student has chosen. */
export class Graph {
    asTree = $state(false);
    #chosen = $state<string>();
    #pointed = $state<string>();
    /** Keys of things and links that have changed, and until when they are lit. */
    #lit = $state.raw<ReadonlyMap<string, number>>(new Map());
    #news = $state.raw<Translatable>("");
    readonly #inventory: Watched<Inventory>;

    constructor(readonly lab: Lab) {
        this.#inventory = new Watched(lab.inventory);
    }

    get inventory(): Inventory {
        return this.#inventory.state;
    }

    readonly groups = $derived.by((): readonly Group[] => groupsOf(this.inventory));

    readonly #things = $derived.by(
        () =>
            new Map<string, Thing>(
                this.groups.flatMap(({ containers, networks, storage }) =>
                    [...containers, ...networks, ...storage].map(thing => [thing.key, thing]),
                ),
            ),
    );

    /** undefined as well when it has gone. */
    get chosen(): Thing | undefined {
        return this.#chosen === undefined ? undefined : this.#things.get(this.#chosen);
    }

    choose(key: string | undefined): void {
        this.#chosen = key === this.#chosen ? undefined : key;
    }

    point(key: string | undefined): void {
        this.#pointed = key;
    }

    /** Whether a link belongs to what is chosen or pointed at. */
    isFollowed(link: string): boolean {
        return [this.chosen?.key, this.#pointed].some(
            key => key !== undefined && (link.startsWith(`${key} `) || link.endsWith(` ${key}`)),
        );
    }

    isLit(key: string): boolean {
        return this.#lit.has(key);
    }

    /** What has just happened, in words; "" when that is a while ago. */
    get news(): string {
        return translate(this.#news);
    }

    /** Call it with each new list of changes. */
    light(changes: Inventory["changes"]): void {
        if (changes.length === 0) return;
        const now = performance.now();
        const lit = new Map([...this.#lit].filter(([, until]) => until > now));
        for (const key of changes.flatMap(changed)) lit.set(key, now + LIT_MILLISECONDS);
        this.#lit = lit;
        this.#news = newsOf(changes) || this.#news;
        setTimeout(() => this.#dim(), LIT_MILLISECONDS + 1);
    }

    #dim(): void {
        const now = performance.now();
        this.#lit = new Map([...this.#lit].filter(([, until]) => until > now));
        if (this.#lit.size === 0) this.#news = "";
    }
}

export const [getGraph, setGraph] = createContext<Graph>();
