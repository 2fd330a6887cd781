/** What confirming a roster's group would do, in words. */
import type { GroupChoice, ProposedGroup } from "../../../../classroom/api/teams";

export const teamLabel = ({ name, section }: { name: string; section?: string | null | undefined }): string =>
    section ? `${name} · ${section}` : name;

/** For a `select`, whose values are strings. */
export const choiceValue = (choice: GroupChoice): string => (typeof choice === "string" ? choice : choice.mergeInto);

export const choiceOf = (value: string): GroupChoice =>
    value === "team" || value === "none" || value === "skip" ? value : { mergeInto: value };

export function outcomeWords({ choice, team, isRenamed, similar }: ProposedGroup): string {
    if (choice === "skip") return "Nobody moves.";
    if (choice === "none") return "They work alone.";
    // the list cuts a long name off
    const into = similar.find(({ key }) => key === choiceValue(choice));
    if (!team) return into ? `They join ${teamLabel(into)}.` : "A new team.";
    return isRenamed ? `Renames ${teamLabel(team)}, which keeps its work.` : `The existing team ${teamLabel(team)}.`;
}

/** What to check before confirming. */
export function warningsOf({ isPlaceholder, similar, section, members }: ProposedGroup): string[] {
    const near = similar.filter(one => one.section === section).map(({ name }) => `"${name}"`);
    const elsewhere = similar.filter(one => one.section !== section).map(one => one.section ?? "no section");
    return [
        ...(isPlaceholder ? ["This looks like a placeholder, not a team."] : []),
        ...(near.length > 0 ? [`Nearly the same name as ${near.join(", ")}.`] : []),
        ...(elsewhere.length > 0
            ? [`Another section has a group of this name: ${[...new Set(elsewhere)].join(", ")}.`]
            : []),
        ...members.flatMap(({ name, leaves }) =>
            leaves.length > 0 ? `${name} leaves a submission behind in ${leaves.join(", ")}.` : [],
        ),
    ];
}
