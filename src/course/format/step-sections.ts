/** The lines that belong to one step in lesson.md or solve.sh. */
import { parseDocument } from "./markdown/document";
import { splitSolveScript } from "./solve-script";

/** Where each step begins; lines count from 1. */
export type Sections = (text: string) => { id: string | undefined; line: number }[];

export const ofProse: Sections = text => parseDocument(text).steps;
export const ofSolution: Sections = text =>
    splitSolveScript(text).sections.map(({ step, line }) => ({ id: step, line }));

/** The step's lines begin with its heading, and are none if the text lacks it. */
function split(text: string, sections: Sections, id: string): { before: string[]; own: string[]; after: string[] } {
    const [all, lines] = [sections(text), text.split("\n")];
    const at = all.findIndex(one => one.id === id);
    if (at < 0) return { before: lines, own: [], after: [] };
    const [start, end] = [all[at]!.line - 1, (all[at + 1]?.line ?? Infinity) - 1];
    return { before: lines.slice(0, start), own: lines.slice(start, end), after: lines.slice(end) };
}

/** Without its heading. */
export const sectionOf = (text: string, sections: Sections, id: string): string =>
    split(text, sections, id).own.slice(1).join("\n").trim();

/** `body` undefined removes the heading too. */
export function withSection(text: string, sections: Sections, id: string, body: string | undefined): string {
    const { before, own, after } = split(text, sections, id);
    const replaced = body === undefined || own.length === 0 ? [] : [own[0]!, "", body.trim(), ""];
    return [...before, ...replaced, ...after].join("\n");
}
