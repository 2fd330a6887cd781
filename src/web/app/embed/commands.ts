/** Finds the commands in a code block of a host page, which was written to be read and may show prompts and output. */
import { isReadable } from "../../../course/checks/shell/script";
import { isUnfinished } from "../../../course/format/solve-script";

const PROMPT = /^\$(?: |$)/;
const CONTINUATION_PROMPT = /^>(?: |$)/;
const NOTHING_TO_RUN = /^\s*(#|$)/;

/** Lines of one command. Each is parsed with all before it, so this bounds the work. */
const MOST_LINES = 500;

/** Whether bash would run it, and not ask for the rest of a quote, a here-document or a loop. */
const isComplete = (command: string): boolean => !isUnfinished(command) && isReadable(command);

/**
 * One entry for each prompt that a reader would see. They must be typed one by one, since a command such as
 * `docker run -it` reads whatever follows it as its input. If the first line that is no comment begins with "$ ",
 * only the lines with that prompt and their continuations are commands.
 */
export function commandsIn(block: string): string[] {
    const lines = block.trimEnd().split(/\r?\n/);
    const hasPrompts = PROMPT.test(lines.find(line => !NOTHING_TO_RUN.test(line)) ?? "");
    const commands: string[] = [];
    for (let at = 0; at < lines.length; at++) {
        if (hasPrompts && !PROMPT.test(lines[at]!)) continue;
        const first = hasPrompts ? lines[at]!.replace(PROMPT, "") : lines[at]!;
        if (NOTHING_TO_RUN.test(first)) continue;
        const rest = lines.slice(at + 1, at + MOST_LINES);
        // a transcript shows "> " before each continuation or before none; in the latter, ">" is a redirection
        const hasContinuationPrompts = hasPrompts && CONTINUATION_PROMPT.test(rest[0] ?? "");
        const all = [
            first,
            ...(hasContinuationPrompts ? rest.map(line => line.replace(CONTINUATION_PROMPT, "")) : rest),
        ];
        const last = all.findIndex((_, index) => isComplete(all.slice(0, index + 1).join("\n")));
        // for a command that never ends, the shell reports the mistake; its output must not run as a part of it
        const taken = last >= 0 ? all.slice(0, last + 1) : hasPrompts ? [first] : lines.slice(at);
        commands.push(taken.join("\n"));
        at += taken.length - 1;
    }
    return commands;
}
