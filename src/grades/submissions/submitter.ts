/** Who submitted a file, as far as its path tells. */
import { tidy } from "../roster/names";

export interface Submitter {
    /** As Moodle writes it, or else the name of the file's folder. */
    name?: string;
    /** Canvas's id of the user, or Moodle's of the participant. */
    lmsId?: string;
    /** Canvas's id of the upload, which grows with time. */
    upload?: number;
    late?: true;
}

/** "Jane Doe_1234_assignsubmission_file_", as a folder or in front of the file's name. */
const MOODLE = /^(.+?)_(\d+)_assignsubmission_/;

/** "doejane_LATE_1234_567890_name". */
const CANVAS = /^[^_]*_(late_)?(\d+)_(\d+)_./i;

/** `path`: below what the instructor named. The outermost name counts, since a student chooses those inside a zip. */
export function submitterOf(path: string): Submitter {
    const parts = path.split("/");
    for (const part of parts) {
        const [, name, participant] = MOODLE.exec(part) ?? [];
        if (name !== undefined) return { lmsId: participant, ...(name !== "Participant" && { name: tidy(name) }) };
        const [, late, user, upload] = CANVAS.exec(part) ?? [];
        if (user !== undefined) return { lmsId: user, upload: Number(upload), ...(late && { late: true }) };
    }
    return parts.length > 1 ? { name: tidy(parts.at(-2)!) } : {};
}
