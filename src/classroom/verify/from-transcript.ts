/** A stand-in for the recording of steps that have none: the final workspace, then the transcript's commands. */
import { LESSON_SCENE } from "../../course/runner/lesson-setups";
import { fileEvents } from "../hand-in/file-events";
import type { HandedLesson } from "../hand-in/hand-in";
import type { RecordedEvent, Recording } from "../hand-in/recording";
import { filesOf } from "../../course/format/file-tree";
import type { Lesson } from "../../course/format/lesson";
import type { StoredProgress } from "../../shared/storage/stores";

/** They wait for keys, which the transcript lacks. What they saved is in the workspace. */
const INTERACTIVE = /^\s*(vim?|nano|less|more|man|top|watch)\b/;

/** The transcript has only the time at which a command exited. Milliseconds. */
const DURATION = 5_000;

/** `lesson`: with `seed`. The steps are checked where the transcript says that they passed, and at the end. */
export function fromTranscript(
    { transcript, files }: HandedLesson,
    lesson: Lesson,
    { answers, scenes = {} }: StoredProgress,
    { seed, steps }: { seed: string; steps: readonly string[] },
): Recording {
    const start = (transcript[0]?.at ?? 0) - DURATION;
    const setUp = (step: string | undefined, at: number): RecordedEvent[] =>
        step === undefined ? [] : [{ kind: "setup", at, step, keepFiles: scenes[step] === true && files.size > 0 }];
    const events: RecordedEvent[] = [
        ...(files.size > 0 ? fileEvents(filesOf(lesson.start), files, start) : []),
        ...Object.entries(answers).map(([question, text]): RecordedEvent => ({
            kind: "answer",
            at: start,
            question,
            text,
        })),
        ...setUp(LESSON_SCENE, start),
        ...setUp(lesson.steps[0]?.id, start),
    ];
    for (const entry of transcript) {
        const { at } = entry;
        // from 128 on it was interrupted, at a moment that the transcript does not tell
        if (entry.kind === "command" && entry.code < 128 && !INTERACTIVE.test(entry.command)) {
            const { terminal, command: text, code } = entry;
            const began = Math.max(events.at(-1)!.at, at - DURATION);
            events.push({ kind: "command", at: began, terminal, text }, { kind: "exit", at, terminal, code });
        } else if (entry.kind === "check" && entry.passed) {
            const next = lesson.steps[lesson.steps.findIndex(({ id }) => id === entry.step) + 1];
            events.push({ kind: "passed", at, step: entry.step }, ...setUp(next?.id, at));
        }
    }
    const at = events.at(-1)!.at;
    events.push(...steps.map((step): RecordedEvent => ({ kind: "passed", at, step })));
    return { seed, version: lesson.version, events };
}
