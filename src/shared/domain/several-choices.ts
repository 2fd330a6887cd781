/** The answer to a question with several right choices, as one text: "a | b". In solve.sh it is written in the same way. */

export const SEPARATOR = "|";

export const joinChoices = (choices: readonly string[]): string => choices.join(` ${SEPARATOR} `);

export const splitChoices = (answer: string): string[] =>
    answer
        .split(SEPARATOR)
        .map(choice => choice.trim())
        .filter(choice => choice !== "");
