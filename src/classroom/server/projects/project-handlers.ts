/** A project's submissions and settings, and the release of marks to students. */
import { sumPoints } from "../../../course/runner/scoring/score";
import { msg } from "../../../shared/i18n/message";
import { randomToken } from "../../api/codes";
import type { projectRoutes } from "../../api/projects";
import { changeStudent, publishAssignment } from "../board/targets";
import type { Classroom } from "../classroom";
import type { ClassDatabase } from "../data/database";
import { addMarkEvent } from "../data/mark-events";
import { allStudents, setGitPassword } from "../data/students";
import type { HandlersOf } from "../handlers";
import { notFound, refusal } from "../refusal";
import { teamIn } from "./assessed-work";
import { lateDaysOf, setLateDays } from "./data/late-days";
import { shareTeamWork } from "./data/membership";
import { hasSeenResults, isLocked, setResultsSeen, termsOf } from "./data/releases";
import { headsOf, repositoryOf } from "./data/repositories";
import { saveSettings, setAdjustment, settingsOf } from "./data/settings";
import { choose, costAt, laterHeads, submissionOf } from "./data/submissions";
import { keysOf, teamOf, type Team } from "./data/teams";
import { markedLesson, type MarkingRoute } from "./marking-handlers";
import { disputableIn, feedbackFor, repositoryFor } from "./own-work";
import type { RegradeRoute } from "./regrade-handlers";
import { releaseMarks } from "./release";

function requireProject(room: Classroom, lesson: string): void {
    if (!markedLesson(room, lesson).project) throw notFound("project");
}

function refuseLocked(db: ClassDatabase, team: Team): void {
    if (isLocked(db, team))
        throw refusal(
            "class.forbidden",
            msg("The results have been released, so only your instructor can change the submission."),
            msg("Ask them."),
        );
}

function publishTeam(room: Classroom, team: Team): void {
    for (const key of keysOf(team)) room.publishResult(key);
}

export const projectHandlers: HandlersOf<Omit<typeof projectRoutes, MarkingRoute | RegradeRoute>> = {
    async "own-work"({ lesson: id }, { room, student, write }) {
        const { db } = room;
        const lesson = markedLesson(room, id);
        const team = teamIn(db, student.id, lesson);
        const feedback = feedbackFor(db, student.id, lesson);
        const work = {
            repository: lesson.project ? repositoryFor(db, student.id, team, room.now()) : null,
            feedback,
            disputable: feedback && disputableIn(db, team, lesson, room.now()),
        };
        if (lesson.project && feedback && !hasSeenResults(db, team)) await write(() => setResultsSeen(db, team, true));
        return work;
    },

    async "spend-late-days"({ lesson, days }, { room, student, write }) {
        const { db } = room;
        requireProject(room, lesson);
        const team = await write(() => {
            const team = teamOf(db, { student: student.id, lesson });
            const { spent, most } = lateDaysOf(db, student.id, team);
            if (days === spent) return team;
            refuseLocked(db, team);
            if (days > (termsOf(db, team).due === null || team.waitsFor ? spent : most))
                throw refusal(
                    "class.outdated",
                    msg("That many late days cannot be spent on this project."),
                    msg("Check how many are left, and try again."),
                );
            setLateDays(db, team, days);
            for (const key of keysOf(team))
                addMarkEvent(db, key, { at: room.now(), by: null, change: { kind: "late-days", days } });
            return team;
        });
        publishTeam(room, team);
        return {};
    },

    async submit({ lesson, commit, cost }, { room, student, write }) {
        const { db } = room;
        requireProject(room, lesson);
        const team = await write(() => {
            const team = teamOf(db, { student: student.id, lesson });
            const before = submissionOf(db, team);
            if (before?.commit === commit) return team;
            refuseLocked(db, team);
            const head = before && laterHeads(db, before).find(one => one.commit === commit);
            if (!head || costAt(db, team, head.at) !== cost)
                throw refusal(
                    "class.outdated",
                    msg("The submission or the cost of replacing it has changed."),
                    msg("Check both, and try again."),
                );
            choose(db, before.repository, { ...head, chosenAt: room.now(), student: student.id, staff: null });
            return team;
        });
        publishTeam(room, team);
        return {};
    },

    async "git-password"(_, { room, student, write }) {
        const password = randomToken();
        await write(() => setGitPassword(room.db, student.id, password));
        return { password };
    },

    async "board/choose-submission"({ commit, ...key }, { room, staff }) {
        const { db } = room;
        requireProject(room, key.lesson);
        const team = await changeStudent(room, key.student, () => {
            const team = teamOf(db, key);
            const repository = repositoryOf(db, team);
            const head =
                repository === undefined ? undefined : headsOf(db, repository).find(one => one.commit === commit);
            if (!head) throw notFound("push");
            if (submissionOf(db, team)?.commit !== commit)
                choose(db, repository!, { ...head, chosenAt: room.now(), student: null, staff: staff.name });
            return team;
        });
        publishTeam(room, team);
        return {};
    },

    async "board/project-settings"({ lesson, ...changed }, { room }) {
        const { db } = room;
        markedLesson(room, lesson);
        await db.write(() => {
            const settings = { ...settingsOf(db, lesson), ...changed };
            const isPushed = db.get(
                "SELECT 1 FROM pushes JOIN repositories r ON r.id = repository WHERE lesson = ?",
                lesson,
            );
            if (isPushed && settings.isIndividual !== settingsOf(db, lesson).isIndividual)
                throw refusal(
                    "class.bad-request",
                    "Students have pushed already, and would lose their repositories.",
                    "Change single teams under People.",
                );
            saveSettings(db, lesson, settings);
            for (const { id } of allStudents(db)) shareTeamWork(db, id);
        });
        publishAssignment(room, lesson);
        return {};
    },

    async "board/adjust-member"({ adjustment, ...key }, { room, staff }) {
        requireProject(room, key.lesson);
        const given = adjustment && { ...adjustment, points: sumPoints([adjustment.points]) };
        await changeStudent(room, key.student, () => {
            setAdjustment(room.db, key, given);
            addMarkEvent(room.db, key, {
                at: room.now(),
                by: staff.name,
                change: { kind: "adjustment", points: 0, note: "", ...given },
            });
        });
        room.publishResult(key);
        return {};
    },

    async "board/release"({ lesson: id, ...request }, { room, staff }) {
        const lesson = markedLesson(room, id);
        const counts = await room.db.write(() => releaseMarks(room, lesson, request, staff));
        publishAssignment(room, id);
        return counts;
    },
};
