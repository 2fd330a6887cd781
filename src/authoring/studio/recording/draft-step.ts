/** The text, questions and checks of a recorded step. */
import type { Lesson } from "../../../course/format/lesson";
import { parseDocument } from "../../../course/format/markdown/document";
import { idFrom } from "../../../course/format/new-ids";
import { stablePhrases } from "../../../course/proposals/volatile";
import { DrydockError } from "../../../shared/errors";
import { hasLine } from "../../../shared/text/wildcards";
import { blockOf } from "./blocks";
import { readCheck } from "./check-text";
import { isEndless, type Action, type CommandAction, type Take } from "./take";

/** For which a proof repeats a request to an app that the step has just started. The author waited; a proof does not. */
const START_SECONDS = 60;

export const incomplete = (message: string, advice: string): DrydockError =>
    new DrydockError("studio.incomplete", message, advice);

export const linesIn = (text: string): string[] =>
    text
        .split("\n")
        .map(line => line.trim())
        .filter(line => line !== "");

/** `actions`: those that students repeat. `answers`: lines for the solution. Throws "studio.incomplete". */
export function draftStep(
    take: Take,
    actions: readonly Action[],
    lesson: Lesson,
    index: number,
): { prose: string; fields: object; answers: string[] } {
    const isOwnWork = take.isOwnWork || lesson.challenge || lesson.drill;
    const expect = tickedChecks(take);
    const questions: Record<string, object> = {};
    const observe: Record<string, object> = {};
    const answers: string[] = [];
    const asked = lesson.steps.flatMap(step => step.questions.map(({ id }) => id));
    const blocks = actions.flatMap((action, place) => {
        if (action.kind === "save" || isOwnWork || isEndless(action)) return blockOf(action, lesson);
        const id = idFrom(take.title, "output", one => asked.includes(one) || one in observe);
        const waits = place > 0 && action.code === 0 && onlyReads(action) ? { within: START_SECONDS } : undefined;
        if (!action.prediction) {
            const [prints] = waits && /^(curl|wget) /.test(action.command) ? stablePhrases(action.printed) : [];
            if (prints === undefined) return blockOf(action, lesson);
            observe[id] = { prints, ...waits };
            return blockOf(action, lesson, id);
        }
        const { ask, answer, choices } = predictionOf(action);
        questions[id] = { ask, ...(choices.length > 1 && { choices }) };
        observe[id] = { prints: answer, ...waits, proves: { [id]: answer } };
        expect.push({
            answer: { question: id, accept: answer, explain: "Compare your answer with what the command printed." },
        });
        answers.push(`#: answer ${id} = ${answer}`);
        return [`{question: ${id}}`, blockOf(action, lesson, id)];
    });
    if (expect.length === 0) throw incomplete("The step has no check.", "Tick one, or add your own.");
    const before = lesson.steps[index - 1];
    const fields = {
        goal: take.title.trim(),
        ...(before && !lesson.challenge && { needs: [before.id] }),
        ...(answers.length > 0 && { questions }),
        expect,
        ...(Object.keys(observe).length > 0 && { observe }),
    };
    const prose = [stepText(take.text), ...(isOwnWork ? [] : blocks)].filter(part => part !== "").join("\n\n");
    return { prose, fields, answers };
}

/** "##" would begin another step, so such headings become "###". Throws if the text would swallow what follows it. */
function stepText(typed: string): string {
    // the empty first line keeps a leading "---" from being read as a front matter
    const lines = ["", ...typed.trim().split("\n")];
    const { steps } = parseDocument([...lines, "", "## End"].join("\n"));
    if (steps.pop()?.line !== lines.length + 2)
        throw incomplete("The text has a code block or a comment that is not closed.", "End it with ``` or -->.");
    for (const { id, line } of steps) if (id === undefined) lines[line - 1] = lines[line - 1]!.replace("##", "###");
    return lines.join("\n").trim();
}

const onlyReads = ({ command }: CommandAction): boolean =>
    /^(curl|wget|kubectl (get|logs)|docker (compose )?(ps|logs)) /.test(`${command} `) &&
    !/[;&>]| -(X|d|F|T|-data|-json|-post|-request)/.test(command);

function tickedChecks({ checks = [] }: Take): object[] {
    return checks
        .filter(({ isTicked }) => isTicked)
        .map(({ yaml }) => {
            const { check, sentence } = readCheck(yaml);
            if (!check) throw incomplete("A ticked check has a mistake.", sentence);
            return check;
        });
}

function predictionOf({ prediction, printed, command }: CommandAction): {
    ask: string;
    answer: string;
    choices: string[];
} {
    const [ask, answer] = [prediction!.ask.trim(), prediction!.answer.trim()];
    if (answer === "" || !hasLine(printed, answer))
        throw incomplete(
            `The output of ${command} does not contain the right answer, "${answer}".`,
            "Copy the answer from one line of the output, so that a proof can verify it.",
        );
    return { ask, answer, choices: [...new Set([answer, ...linesIn(prediction!.others)])].sort() };
}
