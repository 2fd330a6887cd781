/** Which teams the groups on a roster stand for. A team is recognised by its members first, so that a new name keeps its work. */
import type { GroupChoice } from "../../../api/teams";
import { groupKey, isPlaceholder, isTypo } from "../../../grades/roster/groups";
import { indexBy } from "../../../grades/roster/index-by";
import { refusal } from "../../refusal";
import { revisionOf } from "../../secrets";
import type { StoredTeam } from "../data/teams";

/** An entry of the roster. */
export interface Listed {
    entry: string;
    name: string;
    group: string;
    section: string | null;
    /** undefined if they have not joined. */
    student: number | undefined;
    /** Where staff last put this entry's group. */
    decided: number | null;
    /** The roster has not changed its group since. */
    isDecided: boolean;
    /** Where they are now, perhaps after a move on the board. */
    team: number | null;
}

export interface Group {
    key: string;
    name: string;
    section: string | null;
    members: Listed[];
}

export interface PlannedGroup extends Group {
    choice: GroupChoice;
    similar: Group[];
    /** The group that it is merged into, or itself. */
    root: Group;
    /** What becomes of that one. */
    outcome: Exclude<GroupChoice, object>;
    /** undefined for a new team, or none. */
    team: StoredTeam | undefined;
    isRenamed: boolean;
    moved: Listed[];
}

/** The most frequent first. */
function tally(teams: readonly (number | null)[]): [team: number, count: number][] {
    const counts = new Map<number, number>();
    for (const team of teams) if (team !== null) counts.set(team, (counts.get(team) ?? 0) + 1);
    return [...counts].sort(([, one], [, other]) => other - one);
}

/** By the roster, so that a move on the board does not decide which team a group is. */
const knownTeam = ({ decided, team }: Listed): number | null => decided ?? team;

const decidedTeam = (members: readonly Listed[]): number | undefined =>
    tally(members.flatMap(({ isDecided, decided }) => (isDecided ? decided : [])))[0]?.[0];

function onlyTeam({ members }: Group): number | undefined {
    const [first, ...others] = tally(members.map(knownTeam));
    return others.length === 0 ? first?.[0] : undefined;
}

/** `namesakes`: the groups with its `groupKey`, itself included, the largest first. */
function suggestionFor(group: Group, namesakes: readonly Group[]): GroupChoice {
    const { members, name, section } = group;
    if (decidedTeam(members) !== undefined) return "team";
    if (isPlaceholder(name) || members.some(({ isDecided, team }) => isDecided && team === null)) return "none";
    const team = onlyTeam(group);
    const same = namesakes.filter(
        one => !isPlaceholder(one.name) && (one.section === section || (team !== undefined && onlyTeam(one) === team)),
    );
    const main = same.find(one => decidedTeam(one.members) !== undefined) ?? same[0]!;
    return main === group ? "team" : { mergeInto: main.key };
}

/** By the key of each group that is to be a team. `merged`: its members, with those of the groups that are merged into it. */
function matchTeams(
    merged: ReadonlyMap<Group, Listed[]>,
    teams: readonly StoredTeam[],
    sizes: ReadonlyMap<number, number>,
): Map<Group, StoredTeam> {
    const found = new Map<Group, StoredTeam>();
    const free = new Map(teams.map(team => [team.id, team]));
    const match = (find: (group: Group, members: Listed[]) => StoredTeam | undefined): void => {
        for (const [group, members] of merged) {
            const team = found.has(group) ? undefined : find(group, members);
            if (!team) continue;
            found.set(group, team);
            free.delete(team.id);
        }
    };
    // staff may have merged several groups into this team
    match((_, members) => teams.find(({ id }) => id === decidedTeam(members)));
    match((_, members) => {
        const most = tally(members.map(knownTeam)).find(([id, count]) => free.has(id) && 2 * count > sizes.get(id)!);
        return most && free.get(most[0]);
    });
    match(({ name, section }, members) =>
        [...free.values()].find(
            team =>
                groupKey(team.name) === groupKey(name) &&
                (team.section === section || (team.section === null && members.some(one => one.team === team.id))),
        ),
    );
    return found;
}

/** `others`: the teams of the students who have no group on the roster. Throws "class.bad-request". */
export function planTeams(
    listed: readonly Listed[],
    { teams, others }: { teams: readonly StoredTeam[]; others: readonly (number | null)[] },
    choices: Readonly<Record<string, GroupChoice>>,
): PlannedGroup[] {
    const groups = [...indexBy(listed, ({ section, group }) => [JSON.stringify([section, group])])].map(
        ([key, members]): Group => ({
            key: revisionOf(key),
            name: members[0]!.group,
            section: members[0]!.section,
            members,
        }),
    );
    const keys = new Map(groups.map(group => [group, groupKey(group.name) || group.name]));
    const largestFirst = groups.toSorted((one, other) => other.members.length - one.members.length);
    const namesakes = indexBy(largestFirst, group => [keys.get(group)!]);
    const chosen = new Map(
        groups.map(group => [group, choices[group.key] ?? suggestionFor(group, namesakes.get(keys.get(group)!)!)]),
    );

    function rootOf(group: Group, passed: readonly Group[] = []): Group {
        const choice = chosen.get(group)!;
        if (typeof choice === "string") return group;
        const next = groups.find(({ key }) => key === choice.mergeInto);
        if (!next || passed.includes(next))
            throw refusal("class.bad-request", `The group ${group.name} is merged into no team.`, "Choose another.");
        return rootOf(next, [...passed, group]);
    }

    const merged = new Map<Group, Listed[]>();
    for (const group of groups) {
        const root = rootOf(group);
        if (chosen.get(root) === "team") merged.set(root, [...(merged.get(root) ?? []), ...group.members]);
    }
    const matched = matchTeams(merged, teams, new Map(tally([...listed.map(knownTeam), ...others])));
    return groups.map(group => {
        const [root, key] = [rootOf(group), keys.get(group)!];
        const [outcome, team] = [chosen.get(root) as PlannedGroup["outcome"], matched.get(root)];
        const target = outcome === "team" ? team?.id : null;
        // a move on the board stands until the roster itself moves the student
        const stays = (one: Listed): boolean => one.team === target || (target !== null && one.decided === target);
        return {
            ...group,
            choice: chosen.get(group)!,
            similar: groups.filter(
                one =>
                    one !== group &&
                    (keys.get(one) === key || (one.section === group.section && isTypo(key, keys.get(one)!))),
            ),
            root,
            outcome,
            team,
            isRenamed:
                root === group && !!team && team.name !== group.name && decidedTeam(merged.get(root)!) === undefined,
            moved: outcome === "skip" ? [] : group.members.filter(one => !one.isDecided && !stays(one)),
        };
    });
}
