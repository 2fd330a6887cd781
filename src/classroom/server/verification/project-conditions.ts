/** What a run of each class's projects would depend on now. Only the verifier can read their tests. */
import { isDeepStrictEqual } from "node:util";
import { messageOf } from "../../../shared/errors";
import type { Conditions } from "../../grades/marking/runs";
import type { Classroom } from "../classroom";
import { testedProjects } from "../projects/data/runs";

export class ProjectConditions {
    readonly #known = new WeakMap<Classroom, Map<string, Conditions>>();
    readonly #closed = new AbortController();
    /** One at a time, so that the last one to be read counts. */
    #reading = Promise.resolve();

    constructor(
        private readonly read: (
            room: Classroom,
            lesson: string,
            signal: AbortSignal,
        ) => Promise<Conditions> | undefined,
        private readonly onChange: (room: Classroom, lesson: string) => void,
    ) {}

    of(room: Classroom, lesson: string): Conditions | undefined {
        return this.#known.get(room)?.get(lesson);
    }

    /** Each run reports them too, so a test that is corrected while the server runs is noticed with the next run. */
    set(room: Classroom, lesson: string, conditions: Conditions | undefined): void {
        if (!conditions || isDeepStrictEqual(conditions, this.of(room, lesson))) return;
        this.#known.set(room, new Map(this.#known.get(room)).set(lesson, conditions));
        this.onChange(room, lesson);
    }

    refresh(room: Classroom): void {
        const { signal } = this.#closed;
        for (const lesson of testedProjects(room.db).filter(id => room.catalog.current(id)))
            this.#reading = this.#reading
                .then(async () => {
                    signal.throwIfAborted();
                    const conditions = await this.read(room, lesson, signal);
                    signal.throwIfAborted();
                    this.set(room, lesson, conditions);
                })
                .catch((thrown: unknown) => {
                    if (!signal.aborted) room.log("replay-failed", { lesson, why: messageOf(thrown) });
                });
    }

    close(): Promise<void> {
        this.#closed.abort();
        return this.#reading;
    }
}
