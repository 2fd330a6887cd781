/** What the lesson itself has written. */
import { parseDocument } from "./markdown/document";
import { asText, filesOf } from "./file-tree";
import type { Lesson } from "./lesson";

/**
 * Whether a file of the lesson, or one that its text or its solution saves, has this text: then replacing it loses
 * nothing of the student's. Spaces and line ends at the end do not count.
 */
export function isOwnText(lesson: Lesson, text: string): boolean {
    const files = [lesson.start, lesson.solution].flatMap(tree => [...filesOf(tree).values()]);
    const fences = [lesson.introduction, ...lesson.steps.map(({ prose }) => prose)]
        .flatMap(prose => parseDocument(prose).fences)
        .filter(({ action }) => action.kind === "save");
    const own = [
        ...files.map(file => (typeof file === "string" ? file : asText(file))),
        ...fences.map(({ code }) => code),
    ];
    return own.some(one => one?.trimEnd() === text.trimEnd());
}
