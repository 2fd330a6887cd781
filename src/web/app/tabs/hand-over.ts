/** What happens in a tab before it hands its lesson to another one. */
import { DrydockError, textOf } from "../../../shared/errors";
import { list, msg } from "../../../shared/i18n/message";
import type { Engine } from "../../../course/runner/runner";
import type { Workspace } from "../../../course/workspace/workspace";
import type { Editor } from "../../ui/editor/editor.svelte";
import type { MachineKeeper } from "../checkpoints/checkpoint-saver";

export interface LessonToGive {
    workspace: Pick<Workspace, "idle" | "saved">;
    engine: Pick<Engine, "idle">;
}

/**
 * Saves everything. `editor`: the editor of the lesson on show; any other lesson was saved when the student left it.
 * Rejects with "lesson.unsaved" if any of the student's work would be lost.
 */
export async function handOver(
    { workspace, engine }: LessonToGive,
    editor: Pick<Editor, "saveAll" | "open"> | undefined,
): Promise<void> {
    await editor?.saveAll();
    await Promise.all([workspace.idle(), engine.idle()]);
    const unsaved = (editor?.open ?? []).filter(file => file.dirty).map(file => file.path);
    if (unsaved.length > 0)
        throw new DrydockError(
            "lesson.unsaved",
            msg("The other tab could not save your last changes to {files}.", { files: list(unsaved, "commas") }),
            msg("Go to that tab and save them there."),
        );
    const { state } = workspace.saved;
    if (state.kind === "failed")
        throw new DrydockError(
            "lesson.unsaved",
            msg("The other tab could not save its files: {reason}", { reason: textOf(state.error) }),
            state.error.texts.advice,
            { cause: state.error },
        );
}

/**
 * Saves the VM, from whose checkpoint the other tab resumes. `isShown`: the lesson is the one on show, so this page and its
 * VM end with the hand-over. Rejects with "lesson.unsaved" if containers or images would be lost.
 */
export async function handOverVm(
    lesson: string,
    isShown: boolean,
    keeper: Pick<MachineKeeper, "flush" | "unsaved">,
): Promise<void> {
    if (isShown) await keeper.flush();
    if (keeper.unsaved.some(id => isShown || id === lesson))
        throw new DrydockError(
            "lesson.unsaved",
            msg("The other tab could not save its containers and images."),
            msg("Go to that tab and save a checkpoint there."),
        );
}
