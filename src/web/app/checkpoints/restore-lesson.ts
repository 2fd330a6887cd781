/** Puts a lesson where it was when its machine was kept. */
import { DrydockError } from "../../../shared/errors";
import { msg } from "../../../shared/i18n/message";
import type { RecalledTerminal } from "../../ui/terminal/terminal-tab.svelte";
import { isResumed, type MachineState } from "../../../machine/machine";
import { readNote, writeNote } from "./last-checkpoint";
import type { LessonInHand } from "../lesson/open-lesson";
import type { PageMemory } from "./page-memory";
import type { Starting } from "../startup/starting";

type KeptLesson = Pick<LessonInHand, "engine" | "workspace">;

/** The tabs of a kept machine that the page continues. */
export function recalledTerminals(lesson: string, memory: PageMemory | undefined): RecalledTerminal[] {
    const emptyPrompt = readNote(lesson)?.back === true;
    return memory?.terminals.map(terminal => ({ ...terminal, emptyPrompt })) ?? [];
}

/** The same machine, which counts as started only when the lesson is where the machine is. */
export function recalled(
    starting: Starting,
    lesson: KeptLesson,
    memory: PageMemory | undefined,
    onProblem: (error: DrydockError) => void,
): Starting {
    const { machine, point } = starting;
    // a guest on a server may be older than the files here, whether or not its last page left a memory
    if (!point && !memory && machine.checkpoints) return starting;
    const { id } = lesson.engine.state.lesson;
    const note = point && readNote(id);
    // the commands and files in another lesson's checkpoint are that lesson's
    const own = point && point.lesson !== id ? undefined : memory;
    const started = starting.started.then(async () => {
        try {
            await recallLesson(lesson, own, machine.state, note?.back === true);
            if (note?.back) writeNote(id, { from: note.from, before: note.before });
        } catch (thrown) {
            onProblem(notRecalled(thrown));
        }
    });
    started.catch(() => undefined); // anything waiting for the guest gets the error
    const life = memory && {
        key: memory.key,
        since: memory.since,
        // a guest on a server has forgotten nothing
        gaps: point ? [...memory.gaps, { from: memory.at ?? point.at, to: Date.now() }] : memory.gaps,
        ...(memory.imported && { imported: memory.imported }),
    };
    return { ...starting, started, life };
}

/**
 * `back`: the student wants files and progress of that moment; else what they have done since is kept, and goes into the
 * machine.
 */
export async function recallLesson(
    { engine, workspace }: KeptLesson,
    memory: PageMemory | undefined,
    machine: MachineState,
    back: boolean,
): Promise<void> {
    if (machine.kind !== "running") return;
    if (isResumed({ state: machine }) && !back) {
        if (memory) engine.recall({ commands: memory.engine.commands });
        workspace.changedSince(memory?.files);
    } else if (machine.from === "point") {
        if (memory) engine.recall(memory.engine);
        await workspace.giveIn();
    } else if (back && memory && machine.fallback?.code === "point.other-image") {
        engine.recall({ progress: memory.engine.progress });
        if (memory.files) await workspace.replace(memory.files);
    }
}

const notRecalled = (cause: unknown) =>
    new DrydockError(
        "point.not-recalled",
        msg("The machine was restored, but the browser could not save the checkpoint's files."),
        msg("Look at the file list before you continue. Free space in the browser's storage if it is full."),
        { cause },
    );
