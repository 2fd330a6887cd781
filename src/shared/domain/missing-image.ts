import { inEnglish, translate } from "../i18n/translate";
import { msg, type Message, type Translatable } from "../i18n/message";

/** An image that somebody in the guest asked for and that is not in the sandbox, as the hub told it. */
export interface MissingImage {
    /** As a student types it: "ubuntu:20.04", "nginx" without a tag of its own. */
    asked: string;
    /** Two lines: why it is missing, and the command that gets it. ASCII, since it travels in a status line too. */
    words: string;
    /** The same for the page. */
    text?: Translatable;
    /** The image that would stand in for it, if stand-ins were on: "debian:trixie-slim". */
    standIn: string | undefined;
}

const ADD = "Whoever runs Drydock can add it: drydock bundle add image";

export const howToGetText = (image: string): Message =>
    msg("Whoever runs Drydock can add it: {command}", { command: `drydock bundle add image ${image}` });

export const howToGet = (image: string): string => inEnglish(howToGetText(image));

export const missingText = ({ text, words }: MissingImage): Translatable => text ?? words;

/** For an image that the mirror could not get either, so that adding it would not help. */
export const withoutHowToGet = (words: string): string => words.split(`\n${ADD}`)[0]!;

/** `at`: milliseconds since 1970. */
export type MissedImage = MissingImage & { at: number };

/** An image that answered in another's place. */
export interface StandIn {
    /** "python:3.8-slim" */
    asked: string;
    /** "python:3.13-slim" */
    answered: string;
}

export const standInText = ({ asked, answered }: StandIn): Message =>
    msg("{asked} is not in this sandbox; {answered} answered in its place.", { asked, answered });

export const standInWords = (standIn: StandIn): string => translate(standInText(standIn));
