/** The board's routes about LMSs. */
import { LTI_PATH, type ltiRoutes } from "../../api/lti";
import { unpinTarget } from "../assignments/picked-targets";
import { allStudents } from "../data/students";
import type { HandlersOf } from "../handlers";
import { notFound } from "../refusal";
import { courseOf, removeLink, requireLink, setGrading, setPolicy } from "./data/course";
import { countGrades, listGrades } from "./data/grades";
import { droppedStudents } from "./data/people";
import { planOf } from "./grades/plan";
import type { LtiService } from "./service";

export const ltiHandlers = ({ platforms, courses, site }: LtiService): HandlersOf<typeof ltiRoutes> => ({
    "board/lms/server"(_, caller) {
        const classes = caller.room.classes.all().map(room => {
            const { id, title } = room.about();
            return { id, title, issuer: courseOf(room.db)?.issuer ?? null, students: allStudents(room.db).length };
        });
        return { site: site(), platforms: platforms.all(), classes };
    },

    async "board/lms/save-platform"(platform) {
        await platforms.save(platform);
        await courses.retryWaiting();
        return {};
    },

    async "board/lms/remove-platform"(key) {
        await platforms.remove(key);
        return {};
    },

    async "board/lms/invite"({ origins }) {
        const { invitation, expires } = await platforms.invite(origins);
        return { url: `${site()}${LTI_PATH}register?invitation=${invitation}`, expires };
    },

    "board/lms/course"({ student = null }, { room }) {
        const { db } = room;
        const { verifying } = room.settings();
        const course = courseOf(db);
        if (!course) throw notFound("course in an LMS");
        const { policy, links } = planOf(room);
        const roster = { readAt: course.rosterReadAt, problem: course.rosterProblem, dropped: droppedStudents(db) };
        return {
            policy,
            canVerify: verifying !== undefined,
            links: links.map(({ id, title, grading, problem }) => ({ id, title, grading, problem })),
            counts: countGrades(db),
            grades: listGrades(db, student),
            roster: course.rosterUrl === null ? null : roster,
        };
    },

    async "board/lms/policy"(policy, { room }) {
        const queue = courses.queueOf(room);
        await room.db.write(() => setPolicy(room.db, policy));
        queue.wake();
        return {};
    },

    async "board/lms/link-grading"({ link, grading }, { room }) {
        const queue = courses.queueOf(room);
        await room.db.write(() => setGrading(room.db, requireLink(room.db, link).id, grading));
        queue.wake();
        return {};
    },

    async "board/lms/remove-link"({ link }, { room }) {
        const [{ db }, queue] = [room, courses.queueOf(room)];
        await db.write(() => {
            unpinTarget(db, requireLink(db, link).target);
            removeLink(db, link);
        });
        queue.reapplyPlan();
        return {};
    },

    async "board/lms/resend"({ all, student }, { room }) {
        await courses.queueOf(room).resend(all ? "all" : ["waiting", "refused"], student);
        return {};
    },

    async "board/lms/read-roster"(_, { room }) {
        await courses.readRoster(room);
        return {};
    },
});
