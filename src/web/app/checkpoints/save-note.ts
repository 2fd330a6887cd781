import { DrydockError } from "../../../shared/errors";
import { msg } from "../../../shared/i18n/message";
import { writeNote, type MachineNote } from "./last-checkpoint";

/** As `writeNote`, with an error for the student. It is apart from that, which the entry chunk loads. */
export function saveNote(lesson: string, note: MachineNote): void {
    try {
        writeNote(lesson, note);
    } catch (cause) {
        throw new DrydockError(
            "point.no-storage",
            msg("Checkpoints cannot be saved, because the browser does not let this page store anything."),
            msg(
                "Allow this site to store data, then reload the page. Until then, containers and images last as long as the page.",
            ),
            { cause },
        );
    }
}
