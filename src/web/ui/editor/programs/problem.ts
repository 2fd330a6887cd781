/** Lines and columns count from 1, in UTF-16 units, as Monaco's do. */
export interface ProgramProblem {
    /** An undefined name may come from somewhere that the editor cannot see, such as another script of a page. */
    kind: "syntax" | "name";
    message: string;
    startLineNumber: number;
    startColumn: number;
    endLineNumber: number;
    endColumn: number;
}

export type FindProblems = (text: string) => ProgramProblem[];
