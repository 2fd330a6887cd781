/**
 * Results in the 4,096 characters of cmi.suspend_data: "drydock1.", the seed, a full stop, and seven characters for each step that
 * the student has touched. Steps are named by a hash, so that a course may gain and lose lessons and steps.
 */
import { sha256 } from "@noble/hashes/sha2.js";
import { DrydockError } from "../../shared/errors";
import { msg } from "../../shared/i18n/message";
import { SUSPEND_DATA_LIMIT } from "./protocol";

export interface StepResult {
    passed: boolean;
    hints: number;
    solution: "shown" | "applied" | undefined;
    wrongGuesses: number;
}

export interface Suspended {
    seed: string;
    /** By `stepKey`. */
    steps: ReadonlyMap<string, StepResult>;
}

const FORMAT = 1;
/** Nothing that an LMS escapes. */
const DIGITS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
const KEY_LENGTH = 5;
const ENTRY_LENGTH = KEY_LENGTH + 2;
const SOLUTIONS = [undefined, "shown", "applied"] as const;

const header = (seed: string): string => `drydock${FORMAT}.${seed}.`;

export const MOST_STEPS = Math.floor((SUSPEND_DATA_LIMIT - header("0".repeat(16)).length) / ENTRY_LENGTH);

/** 30 bits. With the version, because a result in another version of a lesson does not count. */
export function stepKey(lesson: { id: string; version: number }, step: string): string {
    const hash = sha256(new TextEncoder().encode(`${lesson.id}\n${lesson.version}\n${step}`));
    return Array.from(hash.subarray(0, KEY_LENGTH), byte => DIGITS[byte & 63]).join("");
}

/** From the top: 1 bit passed, 2 bits solution, 4 bits hints, 5 bits wrong guesses. */
function encode({ passed, solution, hints, wrongGuesses }: StepResult): string {
    const bits =
        (Number(passed) << 11) |
        (SOLUTIONS.indexOf(solution) << 9) |
        (Math.min(hints, 15) << 5) |
        Math.min(wrongGuesses, 31);
    return DIGITS[bits >> 6]! + DIGITS[bits & 63]!;
}

function decode(digits: string): StepResult {
    const bits = (DIGITS.indexOf(digits[0]!) << 6) | DIGITS.indexOf(digits[1]!);
    return {
        passed: bits >> 11 === 1,
        solution: SOLUTIONS[(bits >> 9) & 3],
        hints: (bits >> 5) & 15,
        wrongGuesses: bits & 31,
    };
}

/** Steps beyond `MOST_STEPS` are left out, so put those that matter first. */
export const writeSuspendData = ({ seed, steps }: Suspended): string =>
    header(seed) +
    [...steps]
        .slice(0, MOST_STEPS)
        .map(([key, result]) => key + encode(result))
        .join("");

/** undefined at the first launch. Throws "scorm.newer" or "scorm.damaged". An entry that was cut off is dropped. */
export function readSuspendData(text: string): Suspended | undefined {
    if (text === "") return undefined;
    if (Number(/^drydock(\d+)\./.exec(text)?.[1]) > FORMAT)
        throw new DrydockError(
            "scorm.newer",
            msg("A newer version of Drydock saved your results in the LMS, so this one does not report to it."),
            msg("Tell your instructor. Your work is still saved in this browser."),
        );
    const [, seed, entries = ""] = /^drydock1\.([0-9a-f]{16})\.([\w-]*)$/.exec(text) ?? [];
    if (seed === undefined)
        throw new DrydockError(
            "scorm.damaged",
            msg("The results that the LMS has saved for you cannot be read."),
            msg("They are set aside in this browser. Your score stays, and new results are reported as usual."),
        );
    const steps = new Map<string, StepResult>();
    for (let at = 0; at + ENTRY_LENGTH <= entries.length; at += ENTRY_LENGTH)
        steps.set(entries.slice(at, at + KEY_LENGTH), decode(entries.slice(at + KEY_LENGTH, at + ENTRY_LENGTH)));
    return { seed, steps };
}
