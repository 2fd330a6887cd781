import type { Place } from "../../../shared/domain/hosts";
import type { Lesson } from "../../../course/format/lesson";
import { solveActions } from "../../../course/format/solve-script";

export interface PlacedLine {
    line: string;
    on?: Place;
}

/** Finds the hosts of lines that were taken from the lesson's solution, in its order. */
export function placedLines({ steps }: Pick<Lesson, "steps">, lines: readonly string[]): PlacedLine[] {
    const typed = steps.flatMap(({ solve }) => solveActions(solve)).filter(action => action.kind === "type");
    let next = 0;
    return lines.map(line => {
        const at = typed.findIndex((action, index) => index >= next && action.line === line);
        if (at < 0) return { line };
        next = at + 1;
        return typed[at]!;
    });
}
