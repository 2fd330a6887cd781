/** What a terminal says when its shell is a new one. */

import { translate } from "../../../shared/i18n/translate";
import { msg, type Translatable } from "../../../shared/i18n/message";

/** Why a tab gets a new shell, as its screen says. */
export type NewShell = "machine" | "asked" | "ended" | "lost";

/**
 * What a program may have left behind on a screen that stays: the alternate screen, mouse reports, bracketed paste, a hidden cursor,
 * colours and modes. The cursor is saved first: leaving the alternate screen restores the saved one, even on the normal screen.
 */
export const TIDY = "\x1b7\x1b[?1049l\x1b[?1000l\x1b[?1002l\x1b[?1003l\x1b[?1006l\x1b[?2004l\x1b[?25h\x1b[!p\x1b[0m";

const words: Record<Exclude<NewShell, "machine">, Translatable> = {
    asked: msg("Shell restarted. Whatever was running in it has been stopped."),
    ended: msg("A new shell."),
    lost: msg("A new shell. What ran here before has exited."),
};

/** A dimmed line of our own on a tidied screen. */
export const dimLine = (text: Translatable): string => `${TIDY}\r\n\x1b[2m${translate(text)}\x1b[0m\r\n`;

export const newShell = (why: keyof typeof words): string => dimLine(words[why]);
