/** The teams that a roster's groups make where nobody confirms them. As on the board, a team belongs to one section. */
import { isPlaceholder } from "./groups";
import { indexBy } from "./index-by";
import { lettersOf, words } from "./names";
import type { RosterStudent } from "./roster";

export interface Team {
    /** With its section in front, if another section has a group of that name. */
    name: string;
    /** As the roster has it. */
    group: string;
    members: RosterStudent[];
}

const spelling = (name: string): string => words(name).join();

/** Returns the teams that a name may mean: several if it is a group's in more than one section. */
export function teamFinder(
    students: readonly RosterStudent[],
    sectionOf: (student: RosterStudent) => string,
): (written?: string) => Team[] {
    const listed = students.flatMap(student =>
        student.groups
            .flatMap(cell => (isPlaceholder(cell) ? [] : [cell, ...cell.split(/[,;] ?/)]))
            .flatMap(group => (isPlaceholder(group) ? [] : { group, student, section: sectionOf(student) })),
    );
    const teams = [...indexBy(listed, ({ group }) => [spelling(group)]).values()].flatMap(namesakes => {
        const isSplit = new Set(namesakes.flatMap(({ section }) => spelling(section) || [])).size > 1;
        return [...indexBy(namesakes, ({ section }) => [isSplit ? `/${spelling(section)}` : "/"]).values()].map(own => {
            const { group, section } = own[0]!;
            const full = `${section || "No section"} / ${group}`;
            const team = { name: isSplit ? full : group, group, members: [...new Set(own.map(one => one.student))] };
            return [group, full].map(alias => ({ alias, team }));
        });
    });
    const byLetters = indexBy(teams.flat(), ({ alias }) => [lettersOf(alias)]);
    return (written = "") => {
        const found = byLetters.get(lettersOf(written)) ?? [];
        // "Team 1-1" is not "Team 11"
        const exact = found.filter(({ alias }) => spelling(alias) === spelling(written));
        const same = exact.length > 0 ? exact : found;
        return new Set(same.map(({ alias }) => spelling(alias))).size === 1 ? same.map(({ team }) => team) : [];
    };
}
