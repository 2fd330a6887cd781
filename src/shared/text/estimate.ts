/** Estimated times in words, rounded so that they promise no more than they know. */
import { msg, type Message } from "../i18n/message";
import { t, translate } from "../i18n/translate";

/** "about 4 minutes", "about 40 minutes", "about 1 h 30 min" */
export function estimate(seconds: number): Message {
    const exact = Math.max(1, Math.round(seconds / 60));
    const minutes = exact <= 20 ? exact : Math.round(exact / 5) * 5;
    if (minutes < 60) return msg("{minutes, plural, =1 {about a minute} other {about # minutes}}", { minutes });
    const hours = Math.floor(minutes / 60);
    return minutes % 60 === 0
        ? msg("about {hours} h", { hours })
        : msg("about {hours} h {minutes} min", { hours, minutes: minutes % 60 });
}

export const aboutTime = (seconds: number): string => translate(estimate(seconds));

export const timeLeft = (seconds: number): string =>
    seconds > 0 ? t("{time} left", { time: estimate(seconds) }) : t("taking longer than usual");
