/** Marking by hand: one item across the class, beside the submitted files. */
import { isSubmitted } from "../../../course/project/submitted-files";
import { sumPoints } from "../../../course/runner/scoring/score";
import { DrydockError } from "../../../shared/errors";
import { english } from "../../../shared/i18n/translate";
import type { MarkingRow, projectRoutes, Submitted } from "../../api/projects";
import { daysLate, needsStaff } from "../../grades/marking/assessment";
import { markLesson } from "../../grades/marking/mark";
import { studentsIn } from "../assignments/pins";
import { changeStudent, lessonOf, requireStudent } from "../board/targets";
import { isVisible, visibleStudents } from "../board/viewer";
import type { CatalogLesson } from "../catalog";
import type { Classroom } from "../classroom";
import { listFiles, readFile } from "../data/files";
import { addMarkEvent } from "../data/mark-events";
import { evidenceOf } from "../evidence";
import type { HandlersOf } from "../handlers";
import { notFound, refusal } from "../refusal";
import { assessedWork } from "./assessed-work";
import { addComment, changeComment, commentsFor, removeHandMark, setHandMark } from "./data/hand-marks";
import { pushesOf } from "./data/repositories";
import { adjustmentOf, settingsOf } from "./data/settings";
import { costAt, laterHeads } from "./data/submissions";
import { keysOf } from "./data/teams";
import { importSchemes } from "./schemes";

export type MarkingRoute =
    `board/${"marking" | "submitted" | "submitted-file" | "mark-item" | "add-comment" | "change-comment"}`;

/** Throws "class.not-found" for a lesson without anything for staff to mark. */
export function markedLesson(room: Classroom, id: string): CatalogLesson {
    const lesson = lessonOf(room, id);
    if (!needsStaff(lesson)) throw notFound("project");
    return lesson;
}

function itemOf({ project, steps }: CatalogLesson, id: string): CatalogLesson["steps"][number] {
    const item = steps.find(step => step.id === id && (project ?? step.manual));
    if (!item) throw notFound("item");
    return item;
}

export const markingHandlers: HandlersOf<Pick<typeof projectRoutes, MarkingRoute>> = {
    async "board/marking"({ lesson: id, step }, { room, staff }) {
        const { db, catalog } = room;
        const lesson = markedLesson(room, id);
        const { written = [] } = itemOf(lesson, step);
        await importSchemes(room, id);
        const begun = new Set(studentsIn(db, id));
        const students = visibleStudents(db, staff, undefined).filter(student => begun.has(student.id));
        const example = written.length > 0 && students.length > 0 ? await catalog.example(id) : undefined;
        const asked = new Map(
            example?.steps.flatMap(({ questions }) => questions.map(one => [one.id, one.ask] as const)),
        );
        const rows: MarkingRow[] = [];
        for (const { id: student } of students) {
            if (rows.some(row => row.students.includes(student))) continue;
            const work = assessedWork(db, student, lesson);
            const own = markLesson(lesson, evidenceOf(db, student, lesson), { late: "count" }).steps.find(
                one => one.id === step,
            )!;
            if (own.passedAt === undefined) continue;
            const [mark, submission] = [work.marks.get(step), work.submission];
            const regrade = Object.hasOwn(work.regrades, step) ? work.regrades[step] : undefined;
            const members = work.team.members.filter(member => isVisible(db, staff, member));
            rows.push({
                students: members,
                team: work.team.name,
                submission: submission
                    ? { commit: submission.commit, at: submission.at, daysLate: submission.daysLate }
                    : null,
                hasLaterPush: submission !== undefined && laterHeads(db, submission).length > 0,
                due: work.terms.due,
                revision: work.revisionOf(step),
                answers: written.map(question => ({
                    ask: asked.get(question) ?? question,
                    text: work.answers[question] ?? "",
                })),
                result: work.run?.items[step],
                mark: mark ? { ...mark, isOutdated: own.marked === undefined } : null,
                points: own.unmarked ? null : (own.marked ?? own.points),
                isReleased: work.isReleased,
                regrade: regrade
                    ? { request: regrade.request, answer: regrade.answer, at: regrade.at, points: regrade.points }
                    : null,
                adjustments: members.flatMap(member => {
                    const adjustment = adjustmentOf(db, { student: member, lesson: id });
                    return adjustment ? { student: member, ...adjustment } : [];
                }),
            });
        }
        return { rows, comments: commentsFor(db, id, step), settings: settingsOf(db, id) };
    },

    async "board/submitted"(key, { room, staff }) {
        const { db } = room;
        const { submission, team, terms, run } = assessedWork(
            db,
            requireStudent(room, key.student).id,
            markedLesson(room, key.lesson),
        );
        if (!submission)
            return {
                files: listFiles(db, key).filter(({ path }) => isSubmitted(path)),
                notes: [],
                pushes: [],
            };
        const found = await room.repositories.filesOf(submission).then(
            ({ files, links }): Pick<Submitted, "files" | "notes"> => ({
                files: files.map(({ path, size }) => ({ path, size })),
                notes:
                    links.length > 0
                        ? [
                              `Left out: ${english("{count} {count, plural, one {link} other {links}}", { count: links.length })}, such as ${links[0]!}.`,
                          ]
                        : [],
            }),
            (thrown: unknown) => {
                if (!(thrown instanceof DrydockError)) throw thrown;
                return { files: [], notes: [thrown.message] };
            },
        );
        return {
            files: found.files,
            notes: [...found.notes, ...(run?.notes ?? [])],
            pushes: pushesOf(db, submission.repository).map(push => ({
                ...push,
                student: isVisible(db, staff, push.student) ? push.student : null,
                daysLate: daysLate(push.at, terms.due),
                cost: costAt(db, team, push.at),
            })),
        };
    },

    async "board/submitted-file"({ path, ...key }, { room }) {
        const { submission } = assessedWork(
            room.db,
            requireStudent(room, key.student).id,
            markedLesson(room, key.lesson),
        );
        const content = submission
            ? await (await room.repositories.filesOf(submission)).files.find(file => file.path === path)?.read()
            : readFile(room.db, key, path)?.content;
        if (!content) throw notFound("file");
        return { content: Buffer.from(content).toString("base64") };
    },

    async "board/mark-item"({ student, lesson: id, step, revision, version, mark }, { room, staff }) {
        const { db } = room;
        const lesson = markedLesson(room, id);
        const { points } = itemOf(lesson, step);
        if ((mark?.points ?? 0) > points)
            throw refusal(
                "class.bad-request",
                `This item has only ${english("{count} {count, plural, one {point} other {points}}", { count: points })}.`,
                "Give that many or fewer.",
            );
        const keys = await changeStudent(room, student, () => {
            const work = assessedWork(db, student, lesson);
            const before = work.marks.get(step);
            if (!work.marked) throw notFound("submission");
            if (work.revisionOf(step) !== revision)
                throw refusal(
                    "class.outdated",
                    "The student has changed this work since you opened it.",
                    "Read it again, then mark it.",
                );
            if ((before?.version ?? 0) !== version)
                throw refusal(
                    "class.outdated",
                    `${before?.by ?? "A colleague"} has just changed this mark.`,
                    "Save again to replace theirs.",
                );
            if (mark) {
                const rounded = mark.points === null ? null : sumPoints([mark.points]);
                setHandMark(db, work.marked, step, {
                    ...mark,
                    points: rounded,
                    outOf: points,
                    by: staff.name,
                    revision,
                });
            } else if (before) removeHandMark(db, before);
            const change = {
                kind: "marked",
                step,
                points: assessedWork(db, student, lesson).assessment.marks[step] ?? null,
            } as const;
            for (const key of keysOf(work.team)) addMarkEvent(db, key, { at: room.now(), by: staff.name, change });
            return keysOf(work.team);
        });
        for (const key of keys) room.publishResult(key);
        return {};
    },

    async "board/add-comment"({ lesson, step, ...comment }, { room }) {
        itemOf(markedLesson(room, lesson), step);
        return { id: await room.db.write(() => addComment(room.db, lesson, step, comment)) };
    },

    async "board/change-comment"({ id, comment }, { room }) {
        const lesson = await room.db.write(() => changeComment(room.db, id, comment));
        if (lesson === undefined) throw notFound("comment");
        for (const student of studentsIn(room.db, lesson)) room.publishResult({ student, lesson });
        return {};
    },
};
