/** Points and help in words, the same wherever a result appears. */
import { list, msg, type List, type Message } from "../../../shared/i18n/message";
import { t, translate } from "../../../shared/i18n/translate";
import type { HelpUsed } from "../../../course/runner/scoring/help";

/** "2 hints, 1 solution applied, 3 wrong guesses"; "" if there was none. */
export const helpWords = (help: HelpUsed): string => translate(helpText(help));

export function helpText({ hints, solutionsShown, solutionsApplied, wrongGuesses }: HelpUsed): List {
    const onlyShown = solutionsShown - solutionsApplied;
    const used: (false | Message)[] = [
        hints > 0 && msg("{count, plural, one {# hint} other {# hints}}", { count: hints }),
        onlyShown > 0 && msg("{count, plural, one {# solution shown} other {# solutions shown}}", { count: onlyShown }),
        solutionsApplied > 0 &&
            msg("{count, plural, one {# solution applied} other {# solutions applied}}", { count: solutionsApplied }),
        wrongGuesses > 0 &&
            msg("{count, plural, one {# wrong guess} other {# wrong guesses}}", { count: wrongGuesses }),
    ];
    const items = used.filter(words => words !== false);
    return list(items, "commas");
}

/** "1.8 of 2 points" */
export const pointsWords = (earned: number, possible: number): string =>
    t("{earned, number} of {possible, plural, one {# point} other {# points}}", { earned, possible });

/** " (costs 0.2 points)", to follow a button's name; "" if it is free. */
export const priceWords = (price: number): string =>
    price > 0 ? ` ${t("(costs {price, plural, one {# point} other {# points}})", { price })}` : "";
