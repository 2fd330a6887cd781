/** Students' work as a zip of hand-in files that `drydock grades` reads. */
import type { ServerResponse } from "node:http";
import { Zip, ZipPassThrough } from "fflate";
import { encodeText } from "../../../shared/bytes/bytes";
import { DrydockError } from "../../../shared/errors";
import { noProgress } from "../../../course/runner/progress/progress";
import { HAND_IN_ENDING, writeHandIn, type HandedLesson, type HandIn } from "../../hand-in/hand-in";
import { begunLessons } from "../board/results";
import type { CatalogLesson } from "../catalog";
import type { Classroom } from "../classroom";
import type { ClassDatabase } from "../data/database";
import { listFiles, readFile } from "../data/files";
import { loadRecord } from "../data/progress";
import { loadRecordings } from "../data/recordings";
import { allStudents } from "../data/students";
import { loadTranscript } from "../data/transcripts";
import { beginDownload, writePieces } from "../http/respond";

interface Selection {
    student: number | undefined;
    lessons: CatalogLesson[] | undefined;
}

/** Safe as one part of a path on every system. */
const fileName = (text: string): string =>
    text
        .replace(/[^\p{L}\p{N}]+/gu, "-")
        .slice(0, 60)
        .toWellFormed()
        .replace(/^-|-$/g, "");

/** Debian's unzip garbles the UTF-8 name of an entry that is marked as made on DOS, which is fflate's default. */
const UNIX_FILE = { os: 3, attrs: 0o100644 * 2 ** 16 };

function handedLesson(db: ClassDatabase, student: number, lesson: CatalogLesson): HandedLesson {
    const key = { student, lesson: lesson.id };
    return {
        id: lesson.id,
        progress: loadRecord(db, key)?.record ?? noProgress(lesson),
        transcript: loadTranscript(db, key),
        files: new Map(listFiles(db, key).map(({ path }) => [path, readFile(db, key, path)!.content])),
        recordings: loadRecordings(db, key),
    };
}

const FILES_LEFT_OUT =
    "This student's workspace is too large for a hand-in, so the hand-in has no files. The board's Files tab has them.\n";

/** By the ending of their names. One student's large workspace must not stop the export of the class. */
async function filesOf(head: Omit<HandIn, "lessons">, lesson: HandedLesson): Promise<[string, Uint8Array][]> {
    try {
        return [[HAND_IN_ENDING, await writeHandIn({ ...head, lessons: [lesson] })]];
    } catch (thrown) {
        if (!(thrown instanceof DrydockError) || thrown.code !== "hand-in.too-large") throw thrown;
        return [
            [HAND_IN_ENDING, await writeHandIn({ ...head, lessons: [{ ...lesson, files: new Map() }] })],
            ["-files-left-out.txt", encodeText(FILES_LEFT_OUT)],
        ];
    }
}

async function* zipped(room: Classroom, selection: Selection): AsyncGenerator<Uint8Array> {
    const { db, catalog, roster } = room;
    const ready: Uint8Array[] = [];
    const zip = new Zip((error, chunk) => {
        if (error) throw error;
        ready.push(chunk);
    });
    for (const { id, name, entry, seed } of allStudents(db)) {
        if (selection.student !== undefined && selection.student !== id) continue;
        const student = { name, id: roster?.students.get(entry ?? "")?.ids[0] ?? "" };
        for (const lesson of begunLessons(db, catalog, id)) {
            if (selection.lessons && !selection.lessons.some(one => one.id === lesson.id)) continue;
            // One lesson in each file, so that none is too large and only one workspace is in memory.
            const files = await filesOf({ student, seed, at: room.now() }, handedLesson(db, id, lesson));
            for (const [ending, bytes] of files) {
                // No folders: `grades` would take a folder's name for the submitter's, over the name in the file.
                const file = new ZipPassThrough(`${fileName(name)}-${id}-${fileName(lesson.id)}${ending}`);
                zip.add(Object.assign(file, UNIX_FILE));
                file.push(bytes, true);
            }
            yield* ready.splice(0);
        }
    }
    zip.end();
    yield* ready;
}

export async function sendHandIns(room: Classroom, response: ServerResponse, selection: Selection): Promise<void> {
    beginDownload(response, "hand-ins.zip", "application/zip");
    await writePieces(response, zipped(room, selection));
    response.end();
}
