/** Checkpoints that this page cannot use. They stay until the student removes them, and the student is told. */
import { DrydockError } from "../../../shared/errors";
import { msg } from "../../../shared/i18n/message";
import type { KeptPoint, KeptPoints, Unreadable } from "../../../machine/checkpoints";
import { readNote } from "./last-checkpoint";

type OpenPoints = () => Promise<KeptPoints>;

/** Names the checkpoint: otherwise the lesson's next save would replace it. Never rejects. */
export async function setAside({ id, reason }: KeptPoint, name: string, open: OpenPoints): Promise<void> {
    if (reason === "named") return;
    try {
        await (await open()).name(id, name);
    } catch (thrown) {
        console.warn("The checkpoint could not be set aside.", thrown);
    }
}

/**
 * Reports the checkpoints that the store has set aside, if the lesson might have resumed from one of them. Resolves to
 * the ids of all; once the lesson's note lists them, they are not reported again. Never rejects.
 */
export async function reportSetAside(
    lesson: string,
    open: OpenPoints,
    report: (error: DrydockError) => void,
): Promise<string[]> {
    const note = readNote(lesson);
    if (!note) return [];
    try {
        const found = await (await open()).setAside();
        const unreported = found.filter(({ id }) => id === note.from || !note.before.includes(id));
        for (const why of new Set(unreported.map(({ why }) => why))) report(unreadable(why));
        return found.map(({ id }) => id);
    } catch (thrown) {
        console.warn("Could not look for unreadable checkpoints.", thrown);
        return [];
    }
}

const unreadable = (why: Unreadable): DrydockError =>
    new DrydockError(
        `point.${why}`,
        why === "newer"
            ? msg("A checkpoint in this browser was saved by a newer version of Drydock and cannot be restored here.")
            : msg("A checkpoint in this browser is damaged and cannot be restored."),
        msg("It has been set aside, not deleted. Your files and progress are not affected."),
    );
