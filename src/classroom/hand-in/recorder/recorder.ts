/**
 * Records the challenges in the page's VM. A recording is part of the VM's state: a checkpoint holds it, a restore
 * rewinds it, and a fresh VM starts a new one. So it always leads from a fresh VM to the present one.
 */
import * as v from "valibot";
import { filesOf, type FileContent } from "../../../course/format/file-tree";
import { isPath } from "../../../course/workspace/saved-files";
import { fileEvents } from "../file-events";
import { recordingSchema, type RecordedEvent, type Recording } from "../recording";
import { referencesIn, type DockerLists } from "../references";
import { append } from "./append";
import { recordChallenge, type RecordedLesson } from "./challenge";
import { covers, type SavedRecordings } from "./saved-recordings";
import { recordedShell, type RecordedShell, type TerminalEvent } from "./terminal";

/** For the commands behind the cluster panel's controls; no terminal has this number. */
const PANEL = 0;

const memorySchema = v.object({
    format: v.literal(1),
    lessons: v.array(
        v.object({ id: v.string(), current: v.optional(recordingSchema), saved: v.array(recordingSchema) }),
    ),
});

/** What a checkpoint holds beside the VM. */
export interface Checkpoint {
    lesson: string;
    /** From `Recorder.memory`. */
    recordings: unknown;
    /** The workspace in the VM. */
    files: ReadonlyMap<string, Uint8Array> | undefined;
    /** False if its VM could not be restored, and a fresh one runs instead. */
    restored: boolean;
}

export class Recorder {
    readonly #challenges = new Map<string, RecordedLesson>();
    /** Of this VM, by lesson id. */
    readonly #current = new Map<string, Recording>();
    /** Lessons whose recording has the files that the page brought into this VM. */
    readonly #synced = new Set<string>();
    #from: Checkpoint | undefined;
    #begun = false;

    /** `present`: the id of the open lesson. */
    constructor(
        private readonly seed: string,
        private readonly saved: SavedRecordings,
        private readonly present: () => string,
    ) {}

    /** A VM has started, or is being replaced by a fresh one. What the student did before the first call is in their files. */
    begin(checkpoint?: Checkpoint): void {
        this.#begun = true;
        this.#from = checkpoint?.restored ? checkpoint : undefined;
        this.#current.clear();
        this.#synced.clear();
        const memory = v.safeParse(memorySchema, checkpoint?.recordings);
        for (const { id, current, saved } of memory.success ? memory.output.lessons : []) {
            if (current && this.#from) this.#current.set(id, current);
            // an imported checkpoint brings passes that this browser has not seen
            void this.saved.add(id, current ? [...saved, current] : saved);
        }
    }

    /** For a checkpoint, to be serialised at once. undefined if no challenge was opened. */
    get memory(): unknown {
        this.#recording(this.present());
        const lessons = [...new Set([...this.#current.keys(), ...this.#challenges.keys()])].map(id => {
            const current = this.#current.get(id);
            return { id, current, saved: this.saved.known(id).filter(one => !current || !covers(current, one)) };
        });
        return lessons.length === 0 ? undefined : { format: 1, lessons };
    }

    /** Returns the lesson to use in its place. */
    follow<Lesson extends RecordedLesson>(lesson: Lesson): Lesson {
        const { id, challenge } = lesson.engine.state.lesson;
        if (!challenge) return lesson;
        this.#challenges.set(id, lesson);
        this.#synced.delete(id);
        void this.saved.load(id);
        return { ...lesson, workspace: recordChallenge(lesson, this.seed, event => this.#add(id, event)) };
    }

    /** Returns the shell to use in its place. */
    shell<S extends RecordedShell>(shell: S, place: Parameters<typeof recordedShell>[1], docker: DockerLists): S {
        return recordedShell(shell, place, (event, exact = true) => {
            if (event.kind !== "command") return this.#continue(event);
            const recording = this.#add(this.present(), event);
            if (!recording) return;
            if (!exact) recording.incomplete = true;
            // the Docker CLI takes far longer to start than the engine to respond, so the objects are still there
            referencesIn(event.text, docker).then(
                references => void (references.length > 0 && (event.references = references)),
                (thrown: unknown) => console.warn("The ids in a command could not be looked up.", thrown),
            );
        });
    }

    /** The cluster panel has run these commands. */
    ran(commands: readonly string[]): void {
        for (const text of commands) {
            this.#add(this.present(), { kind: "command", at: Date.now(), terminal: PANEL, text });
            this.#add(this.present(), { kind: "exit", at: Date.now(), terminal: PANEL, code: 0 });
        }
    }

    /** Input and exit belong to the recording that has the command, whichever lesson is open by then. */
    #continue(event: TerminalEvent): void {
        for (const recording of this.#current.values()) {
            const last = recording.events.findLast(one => "terminal" in one && one.terminal === event.terminal);
            const running = last?.kind === "command" || last?.kind === "input";
            if (running || (event.kind === "close" && last?.kind === "exit")) append(recording, event);
        }
    }

    #add(id: string, event: RecordedEvent): Recording | undefined {
        const recording = this.#recording(id);
        if (!recording) return undefined;
        // the workspace refuses these too
        if (("path" in event && !isPath(event.path)) || ("to" in event && !isPath(event.to))) return recording;
        if (event.kind === "setup" && recording.events.some(one => one.kind === "setup" && one.step === event.step))
            return recording;
        if ("seed" in event && event.seed === recording.seed) delete event.seed;
        append(recording, event);
        if (event.kind === "passed") void this.saved.add(id, [recording]);
        return recording;
    }

    /** Starts with the files as they are now, if it has not yet. undefined for a lesson that is not a challenge. */
    #recording(id: string): Recording | undefined {
        const challenge = this.#challenges.get(id);
        if (!challenge || !this.#begun) return undefined;
        const { lesson, answers } = challenge.engine.state;
        const resumed = this.#current.get(id)?.version === lesson.version ? this.#current.get(id) : undefined;
        if (resumed && this.#synced.has(id)) return resumed;
        const from = this.#from?.lesson === id ? this.#from : undefined;
        const recording: Recording = resumed ?? {
            seed: this.seed,
            version: lesson.version,
            events: [],
            ...(from && { incomplete: true }),
        };
        this.#current.set(id, recording);
        this.#synced.add(id);
        const at = Date.now();
        const inVm: ReadonlyMap<string, FileContent> = (resumed && from?.files) || filesOf(lesson.start);
        for (const event of fileEvents(inVm, challenge.workspace.contents(), at)) append(recording, event);
        for (const [question, text] of Object.entries(answers))
            append(recording, { kind: "answer", at, question, text });
        return recording;
    }
}
