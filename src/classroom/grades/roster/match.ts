/** Finds people on a roster. Where two students could be meant, it matches neither. */
import { indexBy } from "./index-by";
import { LMS_NAMES, type Lms } from "./layouts/layout";
import { foldWords, idKey, lettersOf, nameKey, spellingsOf, words } from "./names";
import { hasName, sectionCell, type Roster, type RosterStudent } from "./roster";
import { teamFinder, type Team } from "./teams";

/** Who submitted a file, as far as its path tells. */
export interface Account {
    lms?: Lms;
    /** The LMS's id of the user, participant or group; Blackboard's user name. */
    lmsId?: string;
    /** Of a student or a group, as the LMS writes it; or else the name of the file's folder. */
    name?: string;
    /** The name in Canvas's form: "doejane". */
    letters?: string;
    /** Where the LMS names a group beside the student. */
    group?: string;
    anonymous?: true;
    /** What Blackboard's user name may be, since it can contain the separator. Longest first. */
    userNames?: string[];
    /** Parts of a file name that may be a name. A student can choose them. */
    hints?: string[];
    /** Those around what the LMS named, innermost first: the instructor may have named one after the student. */
    folders?: string[];
}

export interface Person {
    /** As they typed them. */
    name: string;
    id?: string | undefined;
    /** It outranks what they typed. */
    submitter?: Account | undefined;
}

/** An id or a name in the file's path, or only what the student typed. */
export type Evidence = "id" | "name" | "typed";

export type Match =
    | {
          student: RosterStudent;
          by: Evidence;
          /** If it is a group's work. `student` is one of the members. */
          group?: Team;
          /** Why the instructor should confirm it; a sentence. */
          doubt?: string;
      }
    | {
          student: undefined;
          /** A sentence. */
          why: string;
      };

const ADD_GROUPS = 'If it is a group, give the roster a column "Group" with that name for each member.';

/** The student with the id that tells them from others of their name. */
export const describe = ({ name, ids: [id] }: RosterStudent): string =>
    id === undefined || id === name ? name : `${name} (${id})`;

export function matcher(roster: Roster | Pick<Roster, "students" | "kind">): (person: Person) => Match {
    const { students, kind } = roster;
    const ids = indexBy(students, student => student.ids.map(idKey));
    const users = indexBy(students, student => student.ids.flatMap(id => idKey(id).match(/^[^@]+(?=@)/) ?? []));
    const lmsIds = indexBy(students, ({ lmsId }) => (lmsId === undefined ? [] : [idKey(lmsId)]));
    const names = indexBy(students, ({ name }) => [nameKey(name)]);
    // Moodle removes apostrophes from the names of folders
    const joinedKey = (name: string) => nameKey(name.replace(/['’`]/g, ""));
    const joinedNames = indexBy(students, ({ name }) => [joinedKey(name)]);
    const nameWords = indexBy(students, ({ name }) => foldWords(name));
    const spellings = indexBy(students.filter(hasName), ({ name }) => spellingsOf(name));
    const teamsNamed = teamFinder(students, student => ("sheet" in roster ? sectionCell(roster, student) : ""));
    const rosterLms = kind === "moodle-worksheet" ? "moodle" : kind;

    const byId = (id = "") => ids.get(idKey(id)) ?? users.get(idKey(id)) ?? [];
    const byName = (name: string): RosterStudent[] => {
        const equal = names.get(nameKey(name));
        const typed = words(name).sort().join(" ");
        // "Müller" is not "Muller", but "Muller" may be either
        if (equal && typed !== nameKey(name)) return narrow(equal, one => words(one.name).sort().join(" ") === typed);
        const found = equal ?? joinedNames.get(joinedKey(name)) ?? spellings.get(lettersOf(name));
        if (found) return found;
        // a middle name that one side leaves out
        const parts = foldWords(name);
        return [...new Set(parts.flatMap(part => nameWords.get(part) ?? []))].filter(one => {
            const theirs = foldWords(one.name);
            const [few, many] = parts.length < theirs.length ? [parts, theirs] : [theirs, parts];
            return new Set(few).size > 1 && few.every(part => many.includes(part));
        });
    };

    const byTyped = ({ name, id }: Person): Match => {
        const [named, identified] = [byName(name), id ? byId(id) : ids.get(idKey(name))];
        if (!identified?.length) return only(named);
        const both = identified.filter(one => named.includes(one));
        if (both.length > 0) return only(both);
        if (named.length > 0) return no(`The ID belongs to ${list(identified)}, but the name to ${list(named)}.`);
        // one wrong digit can make a classmate's number
        const plausible = identified.filter(one => !/^\d+$/.test(idKey(id ?? "")) || resembles(one, name));
        return plausible.length > 0
            ? only(plausible)
            : no(`The ID belongs to ${list(identified)}, but the name differs.`);
    };

    /** For a roster that has the ids of the archive's LMS. */
    const byLmsId = (person: Person, account: Account): Match => {
        const { lmsId = "", userNames = [lmsId], name, letters, anonymous } = account;
        const found = userNames.map(id => lmsIds.get(idKey(id))).find(Boolean) ?? [];
        const nobody = `Nobody has the LMS ID ${lmsId}, which is in the file's path.`;
        const match = only(found, "id", name === undefined ? nobody : `${name} is not on the roster. ${ADD_GROUPS}`);
        const { student } = match;
        if (!student || anonymous) return match;
        const isTyped = byName(person.name).includes(student) || byId(person.id).includes(student);
        // Moodle numbers groups and participants separately, so the number alone proves nothing
        const written = name ?? letters;
        if (written === undefined) return match;
        if (spellingsOf(student.name).some(one => lettersOf(written).includes(one))) {
            // older versions of Moodle give each member a folder "Group-Name"
            const group = student.groups.find(one =>
                spellingsOf(student.name).some(own => lettersOf(one) + own === lettersOf(written)),
            );
            const team = teamsNamed(group).find(({ members }) => members.includes(student));
            return team ? { ...match, group: { ...team, members: [student] } } : match;
        }
        if (byName(written).includes(student)) return match;
        // "Participant", in the worksheet's language
        if (student.ids.some(id => lettersOf(id) === lettersOf(written) + lmsId)) return match;
        const other = `The file's path has the LMS ID of ${describe(student)}, but the name ${written}. ${ADD_GROUPS}`;
        const sharesWord = foldWords(student.name).some(word => word.length > 2 && letters?.includes(word));
        return isTyped || sharesWord ? { ...match, doubt: other } : no(other);
    };

    const byAccount = (person: Person, account: Account): Match => {
        const { lms = rosterLms, lmsId, userNames = [], name, letters } = account;
        // Canvas's anonymous ids are in no export
        if (lms === rosterLms && lmsIds.size > 0 && !(lms === "canvas" && account.anonymous))
            return byLmsId(person, account);
        const user = userNames.map(byId).find(some => some.length > 0);
        if (user) return only(user, "id");
        const named = byName(name ?? letters ?? "");
        const numbered = lms === "canvas" ? named.filter(one => byId(lmsId).includes(one)) : [];
        if (numbered.length > 0) return only(numbered, "id");
        if (named.length > 0)
            return only(
                narrow(named, one => byId(person.id).includes(one)),
                "name",
            );
        const typed = byTyped(person);
        if (!typed.student)
            return name === undefined || lms === "list" || students.some(hasName)
                ? typed
                : no(`${LMS_NAMES[lms]} names the submitter, but the roster has no names. Export it again with names.`);
        const written = name ?? letters;
        if (written === undefined || !hasName(typed.student)) return typed;
        const other = `${written} submitted it and is not on the roster; the file names ${describe(typed.student)}. ${ADD_GROUPS}`;
        return name === undefined || resembles(typed.student, name) ? { ...typed, doubt: other } : no(other);
    };

    const byAccountOrGroup = (person: Person, account: Account): Match => {
        const alone = byAccount(person, account);
        const teams = teamsNamed(account.group ?? account.name ?? account.letters ?? account.userNames?.at(-1));
        const isPerson = alone.student && alone.by !== "typed" && alone.doubt === undefined;
        const inFolder = account.folders?.map(teamsNamed).find(some => some.length === 1)?.[0];
        const fitting = isPerson
            ? teams.filter(({ members }) => members.includes(alone.student))
            : narrow(teams, team => team === inFolder);
        if (fitting.length > 0) return onlyTeam(fitting);
        return alone.student && account.group !== undefined
            ? { ...alone, doubt: `They submitted it for ${account.group}. ${ADD_GROUPS}` }
            : alone;
    };

    /** A folder or a file that no LMS named may be called anything. */
    const byPath = (person: Person, { name = "", hints = [] }: Account): Match => {
        const typed = byTyped(person);
        const identified = ids.get(idKey(name));
        const inFolder = identified ?? byName(name);
        const teams = inFolder.length === 0 ? teamsNamed(name) : [];
        // a project's folder has no other name than its own, which may be a team's
        if (teams.length > 0 && person.name === name) return onlyTeam(teams);
        const named = inFolder.length > 0 ? inFolder : [...new Set(hints.flatMap(byName))];
        if (named.length === 0) return typed;
        // the folder "3" may be the third lab's
        const isWeak = inFolder.length === 0 || /^\d\d?$/.test(name);
        if (isWeak && typed.student && !named.includes(typed.student))
            return no(`The file's path points to ${list(named)}, but the file names ${describe(typed.student)}.`);
        return only(
            narrow(named, one => byId(person.id).includes(one)),
            isWeak ? "typed" : identified ? "id" : "name",
        );
    };

    return person => {
        const account = person.submitter ?? {};
        const found = account.lmsId === undefined ? byPath(person, account) : byAccountOrGroup(person, account);
        const [assigned] =
            account.folders
                ?.filter(
                    folder => !/^\d\d?$/.test(folder) || byName(person.name).some(one => byId(folder).includes(one)),
                )
                .map(folder => ids.get(idKey(folder)))
                .find(some => some?.length === 1) ?? [];
        return assigned && (!found.student || (found.student === assigned && !found.group))
            ? only([assigned], "id")
            : found;
    };
}

/** Those that pass the test; all, if none does. */
function narrow<T>(items: T[], test: (item: T) => boolean): T[] {
    const passed = items.filter(test);
    return passed.length > 0 ? passed : items;
}

/** Whether the names share a word, or the roster has no name to compare. */
const resembles = (student: RosterStudent, name: string): boolean =>
    !hasName(student) || foldWords(name).some(word => foldWords(student.name).includes(word));

const list = (students: readonly RosterStudent[]): string => students.slice(0, 5).map(describe).join(" or ");

const no = (why: string): Match => ({ student: undefined, why });

function onlyTeam(teams: readonly Team[]): Match {
    const [group, other] = teams as [Team, Team?];
    if (!other) return { student: group.members[0]!, by: "name", group };
    return no(
        `Several sections have a group ${group.group}. Put the work into a folder such as "${group.name.replace(" / ", " ")}". If they are one team, give its members one section.`,
    );
}

function only(
    students: readonly RosterStudent[],
    by: Evidence = "typed",
    nobody = "Nobody has this name or ID.",
): Match {
    if (students.length === 1) return { student: students[0]!, by };
    return no(students.length === 0 ? nobody : `Could be ${list(students)}.`);
}
