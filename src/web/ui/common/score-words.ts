/** Points and help in words, the same wherever a result appears. */
import type { HelpUsed } from "../../../course/runner/scoring/help";
import { plural } from "./format";

/** "2 hints, 1 solution applied, 3 wrong guesses"; "" if there was none. */
export function helpWords({ hints, solutionsShown, solutionsApplied, wrongGuesses }: HelpUsed): string {
    const onlyShown = solutionsShown - solutionsApplied;
    return [
        hints > 0 && plural(hints, "hint"),
        onlyShown > 0 && `${plural(onlyShown, "solution")} shown`,
        solutionsApplied > 0 && `${plural(solutionsApplied, "solution")} applied`,
        wrongGuesses > 0 && plural(wrongGuesses, "wrong guess", "wrong guesses"),
    ]
        .filter(words => words !== false)
        .join(", ");
}

/** "1.8 of 2 points" */
export const pointsWords = (earned: number, possible: number): string => `${earned} of ${plural(possible, "point")}`;

/** " (costs 0.2 points)", to follow a button's name; "" if it is free. */
export const priceWords = (price: number): string => (price > 0 ? ` (costs ${plural(price, "point")})` : "");
