/** The recordings in which a lesson's steps passed, stored beside its workspace. They outlive their VMs. */
import * as v from "valibot";
import { decodeText, encodeText } from "../../../shared/bytes/bytes";
import { Signal } from "../../../shared/state/store";
import type { WorkspaceStore } from "../../../shared/storage/stores";
import { RECORDING_LIMIT } from "../hand-in";
import { passesIn, recordingSchema, type Recording } from "../recording";

const FILE = "recordings.json";
const FORMAT = 1;

const storedSchema = v.object({ format: v.literal(FORMAT), recordings: v.array(recordingSchema) });

const keyOf = (lesson: string): string => `${lesson}~recordings`;

/** Whether `one` has every pass that `other` has. */
export function covers(one: Recording, other: Recording): boolean {
    const passes = new Set(passesIn(one).map(({ step, at }) => `${at} ${step}`));
    return passesIn(other).every(({ step, at }) => passes.has(`${at} ${step}`));
}

/** No method rejects: where the store fails, recordings last as long as the page. */
export class SavedRecordings {
    /** A recording with a new pass has been saved. */
    readonly added = new Signal<{ lesson: string; recording: Recording }>();
    readonly #known = new Map<string, Recording[]>();
    #turn: Promise<unknown> = Promise.resolve();

    constructor(private readonly store: WorkspaceStore) {}

    /** As of the last `load` or `add` that has finished. */
    known(lesson: string): readonly Recording[] {
        return this.#known.get(lesson) ?? [];
    }

    /** Oldest first. */
    load(lesson: string): Promise<readonly Recording[]> {
        return this.add(lesson, []);
    }

    /** Stores each up to its last pass, unless a stored one has those passes. Resolves to all of the lesson's. */
    add(lesson: string, recordings: readonly Recording[]): Promise<readonly Recording[]> {
        const trimmed = recordings.map(recording => ({
            ...recording,
            events: recording.events.slice(0, recording.events.findLastIndex(({ kind }) => kind === "passed") + 1),
        }));
        const done = this.#turn.then(async () => {
            const offered = [...this.known(lesson), ...trimmed];
            this.#known.set(lesson, merged([], offered));
            try {
                // read anew, since another tab may have had the lesson
                const stored = await this.#read(lesson);
                const all = merged(stored, offered);
                this.#known.set(lesson, all);
                if (all.some(one => !stored.includes(one)))
                    await this.store.put(
                        keyOf(lesson),
                        FILE,
                        encodeText(JSON.stringify({ format: FORMAT, recordings: all })),
                    );
            } catch (thrown) {
                console.warn("The challenge's recordings could not be stored.", thrown);
            }
            for (const recording of trimmed)
                if (this.known(lesson).includes(recording)) this.added.emit({ lesson, recording });
            return this.known(lesson);
        });
        this.#turn = done;
        return done;
    }

    async #read(lesson: string): Promise<Recording[]> {
        const files = await this.store.load(keyOf(lesson));
        if (!files?.has(FILE)) return [];
        try {
            return v.parse(storedSchema, JSON.parse(decodeText(files.get(FILE)!))).recordings;
        } catch (thrown) {
            // the hand-in dialog names the steps that are left without a recording
            console.warn("The challenge's recordings are damaged or newer, and were set aside.", thrown);
            await this.store.setAside(keyOf(lesson), FILE);
            return [];
        }
    }
}

function merged(stored: readonly Recording[], more: readonly Recording[]): Recording[] {
    let all = [...stored];
    for (const recording of more)
        if (passesIn(recording).length > 0 && !all.some(one => covers(one, recording)))
            all = [...all.filter(one => !covers(recording, one)), recording];
    return all.slice(-RECORDING_LIMIT);
}
