/** Students' workspace files. */
import { msg, type Message } from "../../../shared/i18n/message";
import { inEnglish } from "../../../shared/i18n/translate";
import { LIMITS } from "../../api/limits";
import type { FileChange, FileEntry, FileOutcome, LoadedFiles } from "../../api/work";
import { isWorkspacePath } from "../../../course/format/markdown/fences";
import { COUNT_LIMIT, FILE_LIMIT, TOTAL_LIMIT } from "../../../course/workspace/workspace";
import { revisionOf } from "../secrets";
import type { ClassDatabase } from "./database";
import type { WorkKey } from "./progress";

interface Usage {
    files: number;
    bytes: number;
}

const USAGE = "SELECT count(*) AS files, total(size) AS bytes FROM files WHERE student = ?";
const ONE = "FROM files WHERE student = ? AND lesson = ? AND path = ?";

export const listFiles = (db: ClassDatabase, { student, lesson }: WorkKey): FileEntry[] =>
    db.all("SELECT path, size, revision FROM files WHERE student = ? AND lesson = ? ORDER BY path", student, lesson);

export const readFile = (
    db: ClassDatabase,
    { student, lesson }: WorkKey,
    path: string,
): { content: Uint8Array; revision: string } | undefined =>
    db.get(`SELECT content, revision ${ONE}`, student, lesson, path);

export function loadFiles(db: ClassDatabase, key: WorkKey, paths: readonly string[]): LoadedFiles {
    const files: LoadedFiles["files"] = [];
    let bytes = 0;
    for (const [index, path] of paths.entries()) {
        const file = readFile(db, key, path);
        if (!file) continue;
        bytes += file.content.byteLength;
        if (bytes > FILE_LIMIT && files.length > 0) return { files, remaining: paths.slice(index) };
        files.push({ path, revision: file.revision, content: Buffer.from(file.content).toString("base64") });
    }
    return { files, remaining: [] };
}

export function saveFiles(db: ClassDatabase, { student, lesson }: WorkKey, changes: FileChange[]): FileOutcome[] {
    if (changes.length === 0) return [];
    const inAll = db.get<Usage>(USAGE, student)!;
    const inLesson = db.get<Usage>(`${USAGE} AND lesson = ?`, student, lesson)!;
    return changes.map(({ path, content: encoded, base }): FileOutcome => {
        const refused = (text: Message): FileOutcome => ({ status: "refused", path, reason: inEnglish(text), text });
        if (!isWorkspacePath(path) || !path.isWellFormed()) return refused(msg("This is not a valid file name."));
        const content = encoded === null ? null : Buffer.from(encoded, "base64");
        if (content && content.toString("base64") !== encoded) return refused(msg("Its content is not valid base64."));
        if (content && content.byteLength > FILE_LIMIT)
            return refused(msg("It is larger than {limit} MB.", { limit: FILE_LIMIT >> 20 }));

        const revision = content && revisionOf(content);
        const before = db.get<FileEntry>(`SELECT revision, size ${ONE}`, student, lesson, path);
        if (revision === (before?.revision ?? null)) return { status: "saved", path, revision };
        if (before && before.revision !== base) return { status: "conflict", path, revision: before.revision };

        const files = (content ? 1 : 0) - (before ? 1 : 0);
        const bytes = (content?.byteLength ?? 0) - (before?.size ?? 0);
        if (inAll.files + files > LIMITS.files || inAll.bytes + bytes > LIMITS.fileBytes)
            return refused(
                msg("The class server saves at most {megabytes} MB and {files} files for you.", {
                    megabytes: LIMITS.fileBytes >> 20,
                    files: LIMITS.files,
                }),
            );
        if (inLesson.files + files > COUNT_LIMIT || inLesson.bytes + bytes > TOTAL_LIMIT)
            return refused(
                msg("The class server saves at most {megabytes} MB and {files} files per lesson.", {
                    megabytes: TOTAL_LIMIT >> 20,
                    files: COUNT_LIMIT,
                }),
            );
        for (const usage of [inAll, inLesson]) {
            usage.files += files;
            usage.bytes += bytes;
        }
        const row = [student, lesson, path];
        if (content)
            db.run("INSERT OR REPLACE INTO files VALUES (?, ?, ?, ?, ?, ?)", ...row, revision, content.length, content);
        else db.run(`DELETE ${ONE}`, ...row);
        return { status: "saved", path, revision };
    });
}
