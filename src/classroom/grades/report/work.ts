/** Writes students' workspaces and commands into folders, for the instructor to read. */
import { mkdir, rm, writeFile } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { gitFolderOf, isHistory, requiredFolders } from "../../../course/workspace/transfer/git-history";
import { messageOf } from "../../../shared/errors";
import { staffTypingWords } from "../../../course/runner/staff-typing";
import type { HandedLesson } from "../../hand-in/hand-in";
import type { GradedStudent } from "../grades";
import { tidy, words } from "../roster/names";

export const folderName = (text: string): string => words(text).join("-").slice(0, 60) || "unnamed";

/**
 * A student's Git configuration could run programs when the instructor's editor opens the folder. Windows refuses or
 * misreads the other names.
 */
const safePart = (part: string): string =>
    part
        .replace(/[\p{Cc}\p{Cf}<>:"|?*]/gu, "_")
        .replace(/[. ]$/, "_")
        .replace(/^(\.git$|git~\d$|head$|(con|prn|aux|nul|com\d|lpt\d)(\.|$))/i, "_$1");

/** A history keeps its names, as it has neither settings nor hooks. */
function safePath(path: string): string[] {
    const [parts, git] = [path.split("/"), gitFolderOf(path)?.split("/").length ?? 0];
    const isKept = (at: number): boolean => at === git - 1 || (at === git && parts[at] === "HEAD");
    return parts.map((part, at) => (isHistory(path) && isKept(at) ? part : safePart(part)));
}

/** Into `<folder>/<student>/<lesson>/`, replacing what is there. Resolves to what could not be written, as sentences. */
export async function writeWork(folder: string, students: readonly GradedStudent[]): Promise<string[]> {
    const problems: string[] = [];
    const taken = new Set<string>();
    for (const { name, id, marks } of students) {
        let own = folderName(`${name} ${id}`);
        for (let number = 2; taken.has(own); number++) own = `${folderName(`${name} ${id}`)}-${number}`;
        taken.add(own);
        for (const submission of new Set([...marks.values()].map(mark => mark.submission)))
            for (const handed of (await submission.open()).lessons) {
                const mark = [...marks.values()].find(
                    one => one.submission === submission && one.handedAs === handed.id,
                );
                if (!mark) continue;
                const home = join(folder, safePart(own), folderName(mark.lesson.id));
                await rm(home, { recursive: true, force: true });
                const files = [...handed.files].map(([path, bytes]) => [`workspace/${path}`, bytes] as const);
                for (const [path, content] of [["transcript.txt", transcriptText(handed)] as const, ...files]) {
                    const place = join(home, ...safePath(path));
                    try {
                        await mkdir(dirname(place), { recursive: true });
                        await writeFile(place, content);
                        if (path.endsWith("/.git/HEAD"))
                            for (const required of requiredFolders([path]))
                                await mkdir(join(dirname(place), basename(required)), { recursive: true });
                    } catch (thrown) {
                        problems.push(tidy(`${place} could not be written: ${messageOf(thrown)}`));
                    }
                }
            }
    }
    return problems;
}

function transcriptText({ transcript }: HandedLesson): string {
    const lines = transcript.flatMap(entry => {
        const at = new Date(entry.at).toJSON() as string | null;
        if (entry.kind === "command")
            return [
                `${at} terminal ${entry.terminal}, exit ${entry.code}: ${entry.command}`,
                ...(entry.staff ? [`    ${staffTypingWords(entry.staff, JSON.stringify)}`] : []),
            ];
        if (entry.kind === "answer") return `${at} answer to ${entry.question}: ${entry.text}`;
        return [
            `${at} check of ${entry.step}: ${entry.passed ? "passed" : "not passed"}`,
            ...entry.results.flatMap(({ result }) => (result.status === "pass" ? [] : `    ${result.message}`)),
        ];
    });
    // escape sequences would act on the terminal of whoever prints the file
    return lines.map(line => `${line.replace(/[^\P{Cc}\n\t]/gu, "?")}\n`).join("");
}
