/** The wrong answers of a step: whether their lines can be typed, and whether the step can fail as they say. */
import { suggestion } from "../../../shared/text/closest";
import type { OtherWay, WrongAnswer } from "../lesson";
import { parseSolveLine } from "../solve-script";
import type { AcceptedFields, WrongFields } from "../schema/wrong-schema";
import type { YamlFile } from "../yaml/yaml-file";

export interface WrongContext {
    /** The step's id. */
    id: string;
    yaml: YamlFile;
    /** Failure codes that the step's checks have; none if they cannot be read. */
    codes: readonly string[];
    /** Paths of the files in solution/. */
    solution: readonly string[];
    /** Ids of the step's questions. */
    questions: readonly string[];
}

export function parseWrong(fields: readonly WrongFields[], context: WrongContext): WrongAnswer[] {
    return fields.map(({ name, run, code, undo }, index) => {
        const { id, yaml, codes } = context;
        if (codes.length > 0 && !codes.includes(code))
            yaml.problem(
                [id, "wrong", index, "code"],
                "lesson.unknown-failure",
                `None of this step's checks can fail with "${code}".`,
                suggestion(code, codes),
            );
        run.forEach((line, at) => checkLine(line, [id, "wrong", index, "run", at], context));
        undo.forEach((line, at) => {
            if (parseSolveLine(line)?.kind !== "type")
                yaml.problem(
                    [id, "wrong", index, "undo", at],
                    "lesson.bad-solve-line",
                    `"${line}" is not a command.`,
                    "Write only commands below undo; the answer to a question is taken back by itself.",
                );
        });
        return { name: name ?? run.join("; "), run, code, undo };
    });
}

export function parseAccepts(fields: readonly AcceptedFields[], context: WrongContext): OtherWay[] {
    return fields.map(({ name, run }, index) => {
        run.forEach((line, at) => checkLine(line, [context.id, "accepts", index, "run", at], context));
        return { name: name ?? run.join("; "), run };
    });
}

export function checkLine(line: string, path: (string | number)[], { yaml, solution, questions }: WrongContext): void {
    const action = parseSolveLine(line);
    if (!action)
        yaml.problem(
            path,
            "lesson.bad-solve-line",
            `"${line}" is neither a command nor a known "#:" line.`,
            'Write "#: save <path>" or "#: answer <question> = <text>".',
        );
    else if (action.kind === "save" && !solution.includes(action.from))
        yaml.problem(
            path,
            "lesson.missing-file",
            `solution/ has no ${action.from}.`,
            solution.length > 0 ? suggestion(action.from, [...solution]) : `Add solution/${action.from}.`,
        );
    else if (action.kind === "answer" && !questions.includes(action.question))
        yaml.problem(
            path,
            "lesson.unknown-question",
            `The step asks no question "${action.question}".`,
            questions.length > 0 ? suggestion(action.question, [...questions]) : "Remove the line.",
        );
}
