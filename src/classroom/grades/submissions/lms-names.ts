/** How each LMS names a submission's file or folder. No pattern relies on a word that is translated. */
import type { Account } from "../roster/match";

export interface Submitter extends Account {
    /** Grows with time: Canvas's id of the upload, or the LMS's time of it. */
    upload?: number;
    late?: true;
    /** The LMS wrote this file itself. */
    receipt?: true;
}

export interface LmsName extends Submitter {
    lms: NonNullable<Account["lms"]>;
    lmsId: string;
    /** Characters that the LMS wrote. The student chose the rest. */
    length: number;
}

/** "Jane Doe_1234_assignsubmission_file", as a folder or in front of the file's name. The default group has no number. */
function moodle(part: string): LmsName | undefined {
    const [all, name = "", id] = /^(.+?)(?:_(\d+))?_assignsubmission_/.exec(part) ?? [];
    return all === undefined ? undefined : { lms: "moodle", lmsId: id ?? name, name, length: all.length };
}

/** "Lab 3_jdoe_attempt_2026-10-12-09-14-00_name". `lmsId` still has the assignment in front. */
function blackboard(part: string): LmsName | undefined {
    const [all, lmsId = "", time = "", end] = /^(.+?_.+?)_[^_\d]+_(\d{4}(?:-\d\d){5})(_|\.txt$)/.exec(part) ?? [];
    if (all === undefined) return undefined;
    return {
        lms: "blackboard",
        lmsId,
        upload: Number(time.replaceAll("-", "")),
        ...(end === ".txt" && { receipt: true }),
        length: all.length,
    };
}

/** "1234-567 - Jane Doe - Oct 12, 2026 914 AM", as a folder or before " - name". A group may precede the student. */
function brightspace(part: string): LmsName | undefined {
    const [ids = "", ...rest] = part.split(/ ?- /);
    const lmsId = /^(\d+)-\d+$/.exec(ids)?.[1];
    const date = rest.findIndex(
        (text, at) => at > 0 && /\d{4}/.test(text) && /\d\D+\d.*\D\d\d?\D{0,3}\d\d\D*$/.test(text),
    );
    if (lmsId === undefined || date < 0) return undefined;
    const upload = englishTime(rest[date]!);
    return {
        lms: "brightspace",
        lmsId,
        name: rest[date - 1]!,
        ...(date > 1 && { group: rest.slice(0, date - 1).join(" - ") }),
        ...(!Number.isNaN(upload) && { upload }),
        length: [ids, ...rest.slice(0, date + 1)].join(" - ").length,
    };
}

/** NaN for other formats, in which day and month cannot be told apart. */
function englishTime(text: string): number {
    const found = /^((?:[a-z]+ \d+|\d+ [a-z]+),? \d{4}) (\d\d?)\D?(\d\d)( [AP]M)?$/i.exec(text);
    return found ? Date.parse(`${found[1]} ${found[2]}:${found[3]}${found[4] ?? ""} UTC`) : Number.NaN;
}

/** "lab_2026_10_12" and "lab_12_10_2026", which look like Canvas's names. */
const DATED = /^[^_]*_(20\d\d_\d\d?_\d\d?|\d\d?_\d\d?_20\d\d)(?!\d)/;

/**
 * "doejane_LATE_1234_567890_name", or "LATE_anon_x7Kq2_567890_name" if marking is anonymous. A submitted URL or text
 * has no upload: "doejane_1234_link.html".
 */
function canvas(part: string): LmsName | undefined {
    const found =
        /^()(late_)?(anon_[a-z\d]{5})_(?:([1-9]\d*)_(?=.)|(?=(?:link|text)\.html$))/i.exec(part) ??
        /^([^_]*)_(late_)?([1-9]\d*)_(?:([1-9]\d*)_(?=.)|(?=(?:link|text)\.html$))/i.exec(part);
    if (!found || DATED.test(part)) return undefined;
    const [all, letters, late, lmsId = "", upload] = found;
    return {
        lms: "canvas",
        lmsId,
        ...(letters && { letters }),
        ...(/^anon/i.test(lmsId) && { anonymous: true }),
        ...(upload && { upload: Number(upload) }),
        ...(late && { late: true }),
        length: all.length,
    };
}

/** Every way to read one part of a path, the likeliest first. Canvas names files, never folders. */
export function readingsOf(part: string, isFile: boolean): LmsName[] {
    // no file system allows a longer name, but a zip does
    const name = part.slice(0, 500);
    const readings = [moodle(name), brightspace(name), blackboard(name)]
        .filter(reading => reading !== undefined)
        .sort((one, other) => one.length - other.length);
    // last, because Blackboard's "Lab_3_1234_attempt_…" fits it too
    const ofCanvas = isFile && canvas(name);
    return ofCanvas ? [...readings, ofCanvas] : readings;
}
