/** Teams, a project's settings, and the release of marks to students. */
import { sumPoints } from "../../../course/runner/scoring/score";
import { randomToken } from "../../api/codes";
import type { projectRoutes } from "../../api/projects";
import { feedbackOf } from "../../grades/marking/feedback";
import { markLesson } from "../../grades/marking/mark";
import { studentsIn } from "../assignments/pins";
import { changeStudent, publishAssignment, requireStudent } from "../board/targets";
import { addMarkEvent } from "../data/mark-events";
import { allStudents, setGitPassword, studentById } from "../data/students";
import { evidenceOf } from "../evidence";
import type { HandlersOf } from "../handlers";
import { courseOf, policyOf } from "../lti/data/course";
import { notFound, refusal } from "../refusal";
import { assessedWork } from "./assessed-work";
import { releasedAt, saveSettings, setAdjustment, setRelease, settingsOf } from "./data/settings";
import { hasExtension, projectsInUse, setTeam, shareTeamWork, teamDue } from "./data/teams";
import { markedLesson, type MarkingRoute } from "./marking-handlers";

export const projectHandlers: HandlersOf<Omit<typeof projectRoutes, MarkingRoute>> = {
    "own-work"({ lesson: id }, { room, student }) {
        const { db } = room;
        const lesson = markedLesson(room, id);
        const work = assessedWork(db, student.id, lesson);
        const { team, submission } = work;
        const mark =
            work.isReleased &&
            markLesson(lesson, evidenceOf(db, student.id, lesson), {
                late: courseOf(db) ? policyOf(db).late : "count",
            });
        return {
            repository: !lesson.project
                ? null
                : {
                      team: team.name,
                      members: team.members.map(member => studentById(db, member)!.name),
                      due: teamDue(db, team),
                      latePercent: settingsOf(db, id).latePercent,
                      submission: submission ?? null,
                      hasLaterPush: submission?.hasLaterPush ?? false,
                  },
            feedback: mark && !mark.held ? feedbackOf(lesson, mark, work) : null,
        };
    },

    async "git-password"(_, { room, student, write }) {
        const password = randomToken();
        await write(() => setGitPassword(room.db, student.id, password));
        return { password };
    },

    async "board/project-settings"({ lesson, ...settings }, { room }) {
        const { db } = room;
        if (!markedLesson(room, lesson).project) throw notFound("project");
        await db.write(() => {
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
        if (!markedLesson(room, key.lesson).project) throw notFound("project");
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

    async "board/release"({ lesson: id, released }, { room, staff }) {
        const { db } = room;
        const lesson = markedLesson(room, id);
        const counts = await db.write(() => {
            const [at, found] = [room.now(), { released: 0, waiting: 0 }];
            for (const student of studentsIn(db, id).filter(one => studentById(db, one))) {
                const key = { student, lesson: id };
                const { team, submission, assessment } = assessedWork(db, student, lesson);
                const { held } = markLesson(lesson, evidenceOf(db, student, lesson), { late: "count" });
                if (released && !held && !submission && Object.keys(assessment.marks).length === 0) continue;
                // an extension would let them use the hidden tests' results
                const waits = released && (held !== null || hasExtension(db, team, at));
                if (!waits && setRelease(db, key, released ? at : null))
                    addMarkEvent(db, key, { at, by: staff.name, change: { kind: "release", released } });
                found[releasedAt(db, key) === undefined ? "waiting" : "released"]++;
            }
            return found;
        });
        publishAssignment(room, id);
        return counts;
    },

    async "board/team"({ students, team, retroactive }, { room }) {
        const { db } = room;
        await db.write(() => {
            for (const student of students)
                setTeam(db, requireStudent(room, student).id, team, retroactive ? undefined : room.now());
        });
        for (const student of students) room.publishStudent(student);
        for (const lesson of projectsInUse(db)) publishAssignment(room, lesson);
        return {};
    },
};
