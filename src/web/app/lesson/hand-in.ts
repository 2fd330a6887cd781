/** Joins the recorder to the page's VM, and gathers a student's work for a hand-in. */
import { t } from "../../../shared/i18n/translate";
import { openShell, resumeShell } from "../../../machine/agent/shell";
import { createDocker } from "../../../machine/docker/client";
import { readProgress } from "../../../course/runner/progress/progress";
import { Transcript } from "../../../course/runner/transcript";
import type { HandedLesson } from "../../../classroom/hand-in/hand-in";
import { recordingOrigins, withOrigins } from "../../../classroom/hand-in/origin";
import { Recorder } from "../../../classroom/hand-in/recorder/recorder";
import { SavedRecordings } from "../../../classroom/hand-in/recorder/saved-recordings";
import { passesIn } from "../../../classroom/hand-in/recording";
import type { Lesson } from "../../../course/format/lesson";
import { keptTranscripts } from "../../../shared/storage/saved-transcripts";
import type { Storage } from "../../../shared/storage/memory";
import type { StoredProgress } from "../../../shared/storage/stores";
import type { CollectedWork, HandIns } from "../../ui/hand-in/hand-ins";
import { lessonTranslations } from "../../ui/translation/lesson-translations.svelte";
import { isResumed } from "../../../machine/machine";
import { isPath } from "../../../course/workspace/saved-files";
import type { LessonChanges } from "./lesson-changes";
import type { Lessons } from "../courses/lessons";
import type { LessonInHand } from "./open-lesson";
import type { PageMemory } from "../checkpoints/page-memory";
import type { Session } from "../session/session";
import type { ShellOpeners } from "../session/session-shells";
import type { Starting } from "../startup/starting";

/** The page once a lesson is open. */
export interface OpenPage {
    lessons: Pick<LessonChanges, "present" | "opened">;
    session: Pick<Session, "renewed" | "cluster">;
    /** Saves what is in the editor, or rejects. */
    saveFiles(): Promise<void>;
}

export class PageHandIns implements HandIns {
    readonly recorder: Recorder;
    /** For lessons to save to: each pass gets its origin. */
    readonly stores: Storage;
    readonly saved: SavedRecordings;
    #page: OpenPage | undefined;

    /** For the session: shells that are recorded. */
    readonly shells: Required<Pick<ShellOpeners, "openShell" | "resumeShell">> = {
        openShell: async (agent, options) =>
            this.recorder.shell(await openShell(agent, options), placeOf(options), createDocker(agent)),
        resumeShell: async (agent, options, memory) =>
            this.recorder.shell(await resumeShell(agent, options, memory), placeOf(options), createDocker(agent)),
    };

    constructor(
        readonly seed: string,
        private readonly storage: Storage,
        private readonly lessons: Pick<Lessons, "load">,
    ) {
        this.stores = { ...storage, progress: recordingOrigins(storage.progress, seed) };
        this.saved = new SavedRecordings(storage.workspace);
        this.recorder = new Recorder(seed, this.saved, () => this.#page?.lessons.present.engine.state.lesson.id ?? "");
    }

    /** Call it before the session starts with this VM. `memory`: of the checkpoint that it starts from. */
    follow(page: OpenPage, { started, machine, point }: Starting, memory: PageMemory | undefined): void {
        this.#page = page;
        const { session } = page;
        let replaced = false;
        session.renewed.listen(() => {
            replaced = true;
            this.recorder.begin();
        });
        session.cluster.ran.listen(commands => this.recorder.ran(commands));
        const begin = () => {
            if (replaced) return;
            const { recordings, files } = memory ?? {};
            const restored = isResumed(machine);
            const lesson = point?.lesson ?? memory?.engine.progress.lesson;
            this.recorder.begin(lesson === undefined ? undefined : { lesson, recordings, files, restored });
        };
        started.then(begin, () => undefined); // the session reports the failure
    }

    /** The page's memory for a checkpoint, with what must survive an import in another browser. */
    readonly forCheckpoint = (memory: PageMemory): PageMemory => ({
        ...memory,
        engine: { ...memory.engine, progress: withOrigins(memory.engine.progress, this.seed) },
        recordings: this.recorder.memory,
    });

    async collect(ids: readonly string[]): Promise<CollectedWork> {
        await this.#page?.saveFiles();
        const all = await Promise.all(ids.map(id => this.#collect(id)));
        return { lessons: all.map(({ handed }) => handed), unrecorded: all.flatMap(({ unrecorded }) => unrecorded) };
    }

    async #collect(id: string): Promise<{ handed: HandedLesson; unrecorded: string[] }> {
        const opened = this.#page?.lessons.opened(id);
        const { lesson, progress, ...work } = await (opened ? workIn(opened) : this.#storedWork(id));
        // a pass from before a reset proves nothing about the present one
        const counts = ({ step, at }: { step: string; at: number }) => at >= (progress.passed[step]?.at ?? Infinity);
        const recordings = (lesson.challenge ? await this.saved.load(id) : []).filter(
            recording => recording.version === lesson.version && passesIn(recording).some(counts),
        );
        const recorded = new Set(recordings.flatMap(passesIn).map(({ step }) => step));
        const shown = lessonTranslations.shown(lesson);
        const unrecorded = shown.steps
            .filter(step => lesson.challenge && progress.passed[step.id] && !recorded.has(step.id))
            .map(step => t("{lesson}: {step}", { lesson: shown.title, step: step.title }));
        return { handed: { id, progress: withOrigins(progress, this.seed), ...work, recordings }, unrecorded };
    }

    async #storedWork(id: string): Promise<Work> {
        const { lesson } = await this.lessons.load(id);
        const [record, files = new Map<string, undefined>(), transcript] = await Promise.all([
            this.storage.progress.load(id),
            this.storage.workspace.load(id),
            new Transcript(id, keptTranscripts()).entries(),
        ]);
        return {
            lesson,
            progress: readProgress(record, lesson).progress,
            transcript,
            files: new Map([...files].flatMap(([path, bytes]) => (bytes && isPath(path) ? [[path, bytes]] : []))),
        };
    }
}

interface Work extends Pick<HandedLesson, "transcript" | "files"> {
    lesson: Lesson;
    progress: StoredProgress;
}

/** From memory, so that a student whose browser stores nothing can hand in too. */
async function workIn({ engine, workspace, transcript }: LessonInHand): Promise<Work> {
    await engine.idle();
    return {
        lesson: engine.state.lesson,
        progress: engine.memory.progress,
        transcript: await transcript.entries(),
        files: workspace.contents(),
    };
}

const placeOf = ({ keep, columns, rows }: { keep?: string | undefined; columns: number; rows: number }) => ({
    terminal: Number(keep),
    columns,
    rows,
});
