/** What is submitted, what counts now, and what late work costs. */
import type { OwnWork } from "../../../../classroom/api/projects";
import { msg, sentences, type Message, type Translatable } from "../../../../shared/i18n/message";
import { t, translate } from "../../../../shared/i18n/translate";
import type { Asked } from "../../common/question.svelte";
import { dateWords } from "../words";

export type Repository = NonNullable<OwnWork["repository"]>;
export type Offer = NonNullable<Repository["offer"]>;

export const shortCommit = (commit: string): string => commit.slice(0, 7);

export function costWords({ daysLate: days, cost }: Pick<Offer, "daysLate" | "cost">): Message {
    if (days === 0) return msg("That is on time.");
    return cost > 0
        ? msg(
              "That is {days, plural, one {# day} other {# days}} late, and costs {percent, number} % of your points.",
              {
                  days,
                  percent: Math.min(100, cost),
              },
          )
        : msg("That is {days, plural, one {# day} other {# days}} late. No late penalty is set so far.", { days });
}

const LOCKED = msg("The results have been released, so only your instructor can change the submission.");

/** What a hand-in or a push would do now. */
export function ruleWords({ due, latePercent, submission, nextPush }: Repository): Translatable {
    if (nextPush.outcome === "locked") return LOCKED;
    if (due === null) return msg("You can hand in as often as you like. The last hand-in counts.");
    const date = dateWords(due);
    if (nextPush.daysLate === 0)
        return sentences(
            msg("You can hand in as often as you like until {date}. The last hand-in by then counts.", { date }),
            latePercent > 0 && msg("After that, each late day costs {percent, number} %.", { percent: latePercent }),
        );
    const now = !submission
        ? msg("You can still hand in.")
        : nextPush.outcome === "later-day"
          ? msg("Your submission stays, unless you choose to replace it with later work.")
          : msg("You can still replace your submission, without another late day.");
    return sentences(msg("It was due {date}.", { date }), now, costWords(nextPush));
}

const presentCost = ({ submission, cost }: Repository): Message | undefined =>
    submission
        ? cost > 0
            ? msg("It replaces a submission that costs {percent, number} %.", { percent: Math.min(100, cost) })
            : msg("It replaces a submission that costs nothing.")
        : undefined;

const finality = ({ submission, team, lateDays }: Repository) =>
    sentences(
        lateDays !== null &&
            lateDays.spent < lateDays.most &&
            msg("You can spend a late day on it, before or afterwards."),
        team !== null && msg("This applies to your whole team."),
        submission !== null && msg("Only your instructor can undo it."),
    );

/** undefined: a push now is on time, and counts. */
export function pushQuestion(repository: Repository): Asked | undefined {
    const { nextPush } = repository;
    if (nextPush.outcome === "locked")
        return {
            title: t("Push without handing in?"),
            text: translate(sentences(LOCKED, msg("They can choose this push if you ask them."))),
            yes: t("Push"),
            no: t("Cancel"),
        };
    if (nextPush.daysLate === 0) return undefined;
    return {
        title: t("Hand in after the due date?"),
        text: translate(sentences(costWords(nextPush), presentCost(repository), finality(repository))),
        yes: t("Hand in late"),
        no: t("Cancel"),
    };
}

export const replaceQuestion = (repository: Repository, offer: Offer): Asked => ({
    title: t("Submit {commit} instead?", { commit: shortCommit(offer.commit) }),
    text: translate(
        sentences(
            msg("It was pushed {date}.", { date: dateWords(offer.at) }),
            costWords(offer),
            presentCost(repository),
            finality(repository),
        ),
    ),
    yes: t("Replace the submission"),
    no: t("Cancel"),
});
