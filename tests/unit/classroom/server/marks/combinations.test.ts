/**
 * Verdicts, copies, overrides, completion, course changes, lateness and upgrades, in any order. one-mark.test.ts shows
 * that the views of a class agree; here each must also have the mark that a model gives.
 */
import { rmSync } from "node:fs";
import fc from "fast-check";
import { afterAll, expect, test } from "vitest";
import { gradeClass, totalOf } from "../../../../../src/classroom/grades/grades";
import { LATE_POLICIES } from "../../../../../src/classroom/grades/marking/lateness";
import { readSubmissions } from "../../../../../src/classroom/grades/submissions/submissions";
import { resultOf } from "../../../../../src/classroom/server/board/results";
import { listGrades } from "../../../../../src/classroom/server/lti/data/grades";
import { readCatalog } from "../../../../../src/classroom/verify/catalog";
import { folderWith } from "../../grades/tiny-course";
import { exportHandIns, gradebookIn } from "./marked-class";
import { ModelledClass, sourcesOf, type Action } from "./modelled-class";
import { reuseOwnCourse } from "../../../authoring/cached-course";

reuseOwnCourse();

const folders: string[] = [];
afterAll(() => folders.forEach(folder => rmSync(folder, { recursive: true })));

/** Each run is a whole class. DRYDOCK_SEEDS multiplies their number. */
const numRuns = 2 * Number(process.env.DRYDOCK_SEEDS ?? 1);

const step = fc.constantFrom(0, 1);
const solving = fc.record({
    ...{ kind: fc.constant("solve"), step, isBackdated: fc.boolean() },
    isCopy: fc.constantFrom(false, false, true),
});
const override = fc.record({ passed: fc.boolean(), points: fc.constantFrom(null, 0, 1.25) });

function actionsOf(isExam: boolean): fc.Arbitrary<Action[]> {
    const own = isExam ? (["release"] as const) : (["wait", "outage", "extend"] as const);
    const status = fc.constantFrom("verified", "failed", "not-verified");
    const action: fc.Arbitrary<Action> = fc.oneof(
        { weight: 4, arbitrary: solving },
        { weight: 2, arbitrary: fc.record({ kind: fc.constant("replay"), step, status }) },
        { weight: 1, arbitrary: fc.record({ kind: fc.constant("override"), step, override: fc.option(override) }) },
        {
            weight: 2,
            arbitrary: fc.record({
                kind: fc.constant("decide"),
                decision: fc.constantFrom("accepted", "refused", null),
            }),
        },
        { weight: 6, arbitrary: fc.record({ kind: fc.constantFrom("change course", "upgrade", "accept", ...own) }) },
    );
    return fc
        .tuple(solving, fc.array(action, { minLength: 12, maxLength: 20 }))
        .map(([first, then]) => [first, ...then]);
}

async function checkBoardAndLms(course: ModelledClass): Promise<void> {
    const { model, room, work, lms } = course;
    const { isExam, grading, late } = model.setting;
    const { earned, held = false } = resultOf(room.db, work.student, room.catalog.lesson(work.lesson)!);
    const shown = model.markWith("count");
    expect([earned, held]).toEqual([shown.points, shown.isHeld]);

    const { points, isHeld, isComplete } = model.markWith(late);
    const score = grading === "points" || isComplete || course.keptComplete === points ? points : 0;
    if (score !== course.keptComplete) course.keptComplete = undefined;
    const state = isHeld || (isExam && !course.isReleased) ? "held" : "sent";
    const grade = () => listGrades(room.db, work.student).find(({ link }) => link === "link");
    await expect.poll(grade, { interval: 5 }).toMatchObject({ state, earned: score });
    if (state === "sent") expect(lms.scores().at(-1)!.scoreGiven).toBe(score);
}

async function checkExports({ model, instructor, lesson, version }: ModelledClass): Promise<void> {
    const { late, isExam } = model.setting;
    const { points, isHeld } = model.markWith(late);
    const { rows } = await gradebookIn(instructor, { late, lessons: [lesson] });
    const total = Object.entries(rows[0]!).find(([heading]) => heading.startsWith("Total"))![1];
    expect(total).toBe(isHeld ? "" : String(points));

    folders.push(folderWith(sourcesOf(isExam, version)));
    const submissions = await readSubmissions(await exportHandIns(instructor, { late }));
    const { students } = gradeClass(submissions, await readCatalog(folders.slice(-1)));
    expect(students.map(totalOf)).toEqual([isHeld ? undefined : points]);
}

test.each([
    ["a challenge", false],
    ["an exam", true],
])(
    "the board, the LMS, the gradebook and `grades` give the model's mark in %s",
    { timeout: 60_000 * numRuns },
    async (_, isExam) => {
        const settings = fc.record({
            isExam: fc.constant(isExam),
            grading: fc.constantFrom("points", "completion"),
            late: fc.constantFrom(...LATE_POLICIES),
        });
        const property = fc.asyncProperty(settings, actionsOf(isExam), async (setting, actions) => {
            const course = await ModelledClass.open(setting);
            for (const action of actions) {
                await course.apply(action);
                await checkBoardAndLms(course);
            }
            await checkExports(course);
            await course.lms.server.close();
        });
        await fc.assert(property, { numRuns, endOnFailure: true });
    },
);
