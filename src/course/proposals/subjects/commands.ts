/** For a step that only looks at things: what its commands printed, or else that they ran. */
import type { CommandRecord } from "../../checks/check";
import { shellWords } from "../../checks/outcome";
import { executedBy } from "../../checks/shell/executed";
import { UNKNOWN } from "../../checks/shell/script";
import { opensShell } from "../container-shell";
import type { Draft, Fields } from "../draft";
import type { Recorded } from "../guest-state";
import { isGeneratedName, isVolatile, stablePhrases } from "../volatile";

const INCIDENTAL = /^(|cd|ls|pwd|clear|sleep|echo|printf|export|true|:|\[|test|seq|history|man|vim?|nano)$/;

const NOT_FOUND = 127;

/** A longer output is a table or a log, of which no line tells what the author was after. */
const MOST_LINES = 3;

/** The heading of a table, such as that of `docker ps`. It is the same whichever options the student gives. */
const TABLE = /^[A-Z][A-Z -]*[A-Z] {2,}[A-Z]{2}/m;

/** The last command is taken for the step's point, and the others for the way there. */
export function commandDrafts(recorded: Recorded): Draft[] {
    const choices = recorded.commands.map(record => choicesFor(record, recorded)).filter(all => all.length > 0);
    return choices.flatMap(([fields, otherwise], at): Draft[] => [
        { kind: "command", fields: fields!, otherwise, grades: at === choices.length - 1 ? "command" : "detail" },
        ...(otherwise ? [{ kind: "command", fields: otherwise, grades: "detail" } as const] : []),
    ]);
}

function choicesFor(record: CommandRecord, { before, after, typed }: Recorded): Fields[] {
    const { command, code, printed = "" } = record;
    const main = executedBy(record).find(({ words }) => !INCIDENTAL.test(words[0] ?? ""));
    if (!main || code === NOT_FOUND) return [];
    const containers = [...before.containers, ...after.containers];
    const ids = [...containers, ...before.images, ...after.images].map(({ id }) => id.replace("sha256:", ""));
    const differs = (word: string): boolean =>
        word.includes(UNKNOWN) ||
        isVolatile(word) ||
        (word.length > 2 && ids.some(id => id.startsWith(word))) ||
        containers.some(
            ({ name, pid }) =>
                (word.includes(name) && isGeneratedName(name, typed)) ||
                (pid > 0 && word.split("/").includes(`${pid}`)),
        );
    const ran = main.words.map(word => (differs(word) ? "*" : shellWords([word]))).join(" ");
    if (opensShell(record)) return [{ ran, code: "any" }];
    const isShort = printed.trim().split("\n").length <= MOST_LINES && !TABLE.test(printed);
    const prints = isShort ? stablePhrases(printed).find(phrase => !command.includes(phrase)) : undefined;
    return [...(prints ? [{ prints }] : []), { ran, ...(code !== 0 && { code: "any" }) }];
}
