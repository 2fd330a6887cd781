/** The names of a roster's groups, as people type them. */
import { misspelt } from "../../../shared/text/closest";
import { foldWords } from "./names";

const PREFIX = /^(project )?(group|team|gruppe|groupe|equipe|grupo|equipo|gruppo|groep|[gt](?= ?\d))(?= |\d) ?/;

const PLACEHOLDER =
    /^(0*|to be (decided|determined|assigned|announced)|none|no|null|nil|n ?a|xx+|unassigned|not assigned|unknown|pending|ungrouped|individual|solo|alone|(no|not in an?y?|without) (group|team)s?|keine( gruppe)?|aucun( groupe)?|sin (grupo|equipo)|ninguno)$/;

/** Equal for "Team 5", "team-05" and "5", but not for "1-1" and "11". */
export const groupKey = (name: string): string =>
    foldWords(name)
        .join(" ")
        .replace(PREFIX, "")
        .replace(/\b0+(?=\d)/g, "")
        .replace(/(?<!\d) | (?!\d)/g, "");

/** It says that the student has no group yet. */
export const isPlaceholder = (name: string): boolean =>
    PLACEHOLDER.test(foldWords(name).join(" ")) || /^(tb[adc]|none)$/.test(groupKey(name));

/** Of two `groupKey`s. Short names and numbers differ by one character on purpose. */
export const isTypo = (one: string, other: string): boolean =>
    one.length >= 5 &&
    other.length >= 5 &&
    one.replace(/\D/g, "") === other.replace(/\D/g, "") &&
    misspelt(one, [other]) !== undefined;
