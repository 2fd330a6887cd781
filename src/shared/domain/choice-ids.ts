/**
 * An answer names a choice by its id, so that the author can reword it. Without ids, and in answers from before the
 * author added them, it names the choice by its text. Stored answers are never rewritten: they are resolved when read.
 */
import { narrowed, withoutAccents } from "../text/typed-text";
import { joinChoices, splitChoices } from "./several-choices";

export interface NamedChoice {
    id: string;
    text: string;
    /** Earlier texts, which stored answers may have. */
    formerly: string[];
}

/** What it takes to resolve the answers to a question. */
export interface ChoiceIds {
    /** Absent if the choices have no ids. */
    named?: NamedChoice[] | undefined;
    several?: boolean | undefined;
}

/** An answer without what does not matter in it: case and spacing. */
export const normalised = (answered: string): string => answered.trim().replace(/\s+/g, " ").toLowerCase();

/** Also without accents and full-width forms, which depend on the keyboard. */
export const folded = (answered: string): string => normalised(withoutAccents(narrowed(answered.trim())));

/** All that stands for the choice in an answer, normalised. */
export const spellingsOf = ({ id, text, formerly }: NamedChoice): string[] => [id, text, ...formerly].map(normalised);

function resolve({ named, several }: ChoiceIds, answer: string, field: "id" | "text"): string {
    if (!named) return answer;
    const one = (given: string): string =>
        named.find(choice => spellingsOf(choice).includes(normalised(given)))?.[field] ?? given;
    return several ? joinChoices(splitChoices(answer).map(one)) : one(answer);
}

/** The answer as it is stored. What names no choice stays as it is. */
export const storedAnswer = (question: ChoiceIds, answer: string): string => resolve(question, answer, "id");

/** The answer in the lesson's current words. What names no choice stays as it is. */
export const answerText = (question: ChoiceIds, answer: string): string => resolve(question, answer, "text");
