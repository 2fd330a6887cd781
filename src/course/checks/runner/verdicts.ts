/** What a student reads of a step's results: about one object, one verdict, and no sentence twice. */
import { msg, sentences } from "../../../shared/i18n/message";
import type { ExpectationResult } from "../check";
import { reworded, textsOf } from "../outcome";

const containers = ["container", "compose", "service"];
/** Kinds that ask what runs in a container. Behind the wrong one, or none, their answers are chance. */
const askers = ["http", "exec", "script"];

export function verdicts(results: readonly ExpectationResult[]): ExpectationResult[] {
    const faulty = new Set(results.filter(({ result }) => result.status !== "pass").map(({ about }) => about));
    const unready = results.some(({ kind, result }) => containers.includes(kind) && result.status === "fail");
    const said = new Set<string>();
    return results.map(withAnswer).filter(({ kind, about, result }) => {
        if (unready && askers.includes(kind) && (result.status === "pass" || result.status === "fail")) return false;
        // the check of the containers has said so, and why
        if (unready && result.status === "fail" && result.code.endsWith(".no-container")) return false;
        // a tick beside a cross about the same file would say that the file is right and wrong
        if (result.status === "pass" && about !== undefined && faulty.has(about)) return false;
        const words = `${result.status} ${result.message}`;
        if (said.has(words)) return false;
        said.add(words);
        return true;
    });
}

/** The reason says what to look at. Without the wrong answer beside it, it sounds as if something had not been done. */
function withAnswer(one: ExpectationResult): ExpectationResult {
    const { result } = one;
    if (result.status !== "fail" || result.code !== "answer.wrong") return one;
    if (result.message.startsWith(`"${result.found}"`)) return one;
    const { found, message } = textsOf(result);
    return { ...one, result: reworded(result, sentences(msg('You answered "{answer}".', { answer: found }), message)) };
}
