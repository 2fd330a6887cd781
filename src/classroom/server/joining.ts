/** The routes that take a code in place of a token. */
import { msg } from "../../shared/i18n/message";
import { takeRosterTeam } from "./projects/teams/roster-teams";
import { formatCode, normalizeCode } from "../api/codes";
import { nameKey } from "../api/name-key";
import type { Classroom } from "./classroom";
import { noteBroughtSeed } from "./data/pass-sources";
import { classRow } from "./data/settings";
import {
    addStudent,
    allStudents,
    claimedEntries,
    setSection,
    signIn,
    studentByCode,
    studentByToken,
} from "./data/students";
import type { Handlers } from "./handlers";
import { refusal } from "./refusal";
import { firstPersonalCode, hashOf } from "./secrets";

function verifyJoinCode({ db }: Classroom, typed: string): void {
    const { joinCode, isOpen } = classRow(db);
    if (!isOpen)
        throw refusal(
            "class.joining-closed",
            msg("This class is closed to new students."),
            msg("If you have joined before, enter your personal code. Otherwise, ask your instructor."),
        );
    // by hashes, so that the time taken says nothing about the code
    if (hashOf(normalizeCode(typed)) !== hashOf(joinCode))
        throw refusal(
            "class.wrong-code",
            msg("That is not this class's join code."),
            msg("Check it, or ask your instructor."),
        );
}

function identify(
    { roster }: Classroom,
    as: { entry: string } | { name: string },
): { name: string; entry: string | null } {
    if (!roster && "name" in as) return { name: as.name, entry: null };
    const choice = "entry" in as ? roster?.choices.find(({ entry }) => entry === as.entry) : undefined;
    if (choice) return choice;
    throw refusal(
        "class.bad-request",
        roster ? msg("Only students on the roster can join this class.") : msg("This class has no roster."),
        roster
            ? msg("Choose your name from the list, or ask your instructor to add it.")
            : msg("Reload the page, and enter your name."),
    );
}

function refuseTakenName({ db }: Classroom, name: string): void {
    if (allStudents(db).some(one => nameKey(one.name) === nameKey(name)))
        throw refusal(
            "class.name-taken",
            msg("Someone has already joined as {name}.", { name }),
            msg(
                "If that was you, enter your personal code to get your work back. If you lost it, your instructor can reset it.",
            ),
        );
}

export const joiningHandlers: Handlers<"anyone"> = {
    roster({ joinCode }, { room }) {
        verifyJoinCode(room, joinCode);
        const claimed = claimedEntries(room.db);
        return { entries: room.roster?.choices.filter(({ entry }) => !claimed.has(entry)) ?? [] };
    },

    async join({ joinCode, token, seed, as, uniqueName }, { room }) {
        const { db } = room;
        const code = firstPersonalCode(token);
        const student = await db.write(() => {
            const repeated = studentByCode(db, code);
            if (repeated && studentByToken(db, token)?.id === repeated.id) return repeated;
            // a token that was signed out must not lead to the personal code
            if (repeated)
                throw refusal(
                    "class.signed-out",
                    msg("This browser has joined before."),
                    msg("Enter your personal code."),
                );
            verifyJoinCode(room, joinCode);
            const identity = identify(room, as);
            if (uniqueName && identity.entry === null) refuseTakenName(room, identity.name);
            const student = addStudent(db, { ...identity, seed, code }, room.now());
            noteBroughtSeed(db, student, seed);
            setSection(db, student.id, room.roster?.sectionOf(student.entry) ?? null);
            takeRosterTeam(db, student);
            signIn(db, student.id, token);
            return student;
        });
        room.publishStudent(student.id);
        room.publishFlags(student);
        return { view: room.view(student), personalCode: formatCode(code) };
    },

    async resume({ personalCode, token }, { room: named }) {
        const code = normalizeCode(personalCode);
        // a page in which nobody is signed in knows only the main class
        const room = (named.isMain && named.classes.all().find(({ db }) => studentByCode(db, code))) || named;
        const { db } = room;
        const student = await db.write(() => {
            const student = studentByCode(db, code);
            if (!student)
                throw refusal(
                    "class.wrong-code",
                    msg("No student of this class has that personal code."),
                    msg("Check it, or ask your instructor to reset it."),
                );
            signIn(db, student.id, token);
            return student;
        });
        return { view: room.view(student) };
    },
};
