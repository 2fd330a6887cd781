import { msg, sentences, type Translatable } from "../../../shared/i18n/message";
import { t, translate } from "../../../shared/i18n/translate";
import type { Asked } from "../common/question.svelte";

const andWhatMoves = (...before: Translatable[]): string =>
    translate(
        sentences(
            ...before,
            msg(
                "Your files and progress move with you. Containers, images and files that are too large for the browser do not.",
            ),
        ),
    );

export const toServer = (): Asked => ({
    title: t("Run the machine on the server?"),
    text: andWhatMoves(
        msg(
            "You get a sandbox of your own there, which is much faster. It needs a connection, and ends if you leave it unused.",
        ),
    ),
    yes: t("Run on the server"),
    no: t("Stay in this tab"),
});

export const toTab = (): Asked => ({
    title: t("Run the machine in this tab?"),
    text: andWhatMoves(msg("It is slower here, but has no time limits. Your sandbox on the server ends.")),
    yes: t("Run in this tab"),
    no: t("Stay on the server"),
});

export const lessonInTab = (lesson: string, reason: Translatable): Asked => ({
    title: t('Run "{lesson}" in this tab?', { lesson }),
    text: andWhatMoves(reason, msg("The page reloads with a machine in this tab.")),
    yes: t("Run in this tab"),
    no: t("Stay here"),
});

export const lessonOnServer = (lesson: string): Asked => ({
    title: t("Return to the server?"),
    text: andWhatMoves(msg('"{lesson}" can run in your sandbox, so the page reloads.', { lesson })),
    yes: t("Run on the server"),
    no: t("Stay here"),
});
