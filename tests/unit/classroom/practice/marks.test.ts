/** Practice changes no mark. */
import { writeFileSync } from "node:fs";
import { join as path } from "node:path";
import { describe, expect, test, vi } from "vitest";
import { gradeClass, totalOf } from "../../../../src/classroom/grades/grades";
import { readSubmissions } from "../../../../src/classroom/grades/submissions/submissions";
import { writeHandIn } from "../../../../src/classroom/hand-in/hand-in";
import { CLAIM } from "../../../../src/classroom/lti/names";
import { readCatalog } from "../../../../src/classroom/verify/catalog";
import { grades as command } from "../../../../src/cli/commands/grades";
import { writePackage } from "../../../../src/course/format/packaging/course-package";
import { asCourse, examCourse, midtermFiles } from "../../../class/exam-course";
import { addDrills, answered, DRILL, drilled, drillFiles, practise } from "../../../class/practice";
import { PORTS, REPAIR, writeSmallSite } from "../../../class/small-site";
import { base64, join, resume } from "../../../class/students";
import { gradedSources } from "../../../e2e/graded-course";
import { addLink, launch, pass } from "../../../lti/browser";
import { reuseOwnCourse } from "../../authoring/cached-course";
import { handInOf, LESSON, tinyCourse, type Work } from "../grades/tiny-course";
import { FakeLms } from "../lti/fake-lms";
import { courseFolder, refused } from "../server/exams/exam-class";
import { openClass, temporaryFolder, type TestClass } from "../server/test-class";

reuseOwnCourse();

const withDrills = (options: Parameters<typeof openClass>[0] = {}) =>
    openClass({ ...options, server: { dist: addDrills(writeSmallSite(temporaryFolder())) } });

async function marksIn(room: TestClass) {
    const { lessons, results, settings } = await room.snapshot();
    const gradebook = await (await room.instructor.download("board/gradebook", {})).content.text();
    return { lessons, results, assignments: settings.assignments, changes: settings.courseChanges, gradebook };
}

describe("in a class", () => {
    test("adding drills to a course in use and practising change nothing, and need no approval", async () => {
        const room = await openClass();
        const ada = await join(room, "Ada");
        await room.instructor.call("board/assign", { lesson: REPAIR, due: null });
        await pass(ada, PORTS, "port");
        const before = await marksIn(room);
        expect(before.results).toMatchObject([{ earned: 2 }]);

        addDrills(room.site);
        await practise(ada, drilled("passed", 1), answered("port", "failed", 2), answered("listed", "passed", 3));
        expect(await marksIn(room)).toEqual(before);
        const later = await room.restart();
        expect((await later.snapshot()).drills).toHaveLength(2);
        expect(await marksIn(later)).toEqual(before);
        expect((await later.instructor.call("board/course-changes", {})).changes).toEqual([]);
        expect((await resume(later, ada.personalCode)).view.assignments).toEqual(before.assignments);
    });

    test("a drill cannot be assigned, overridden, exported, saved or verified", async () => {
        const room = await withDrills({ verifier: { jobs: 1, verify: vi.fn() } });
        const ada = await join(room, "Ada");
        const [{ instructor }, { student }, lesson] = [room, ada.view, DRILL];
        const override = { passed: true, note: "Well done." };
        for (const request of [
            () => instructor.call("board/assign", { lesson, due: null }),
            () => instructor.call("board/override", { student, lesson, step: "repair", override }),
            () => instructor.call("board/verify-again", { lesson }),
            () => instructor.download("board/gradebook", { lessons: [lesson] }),
            () => instructor.download("board/hand-ins", { lessons: [lesson] }),
        ])
            await refused(request(), "class.not-found");
        await refused(pass(ada, lesson, "repair"), "class.drill");
        const recording = { seed: ada.view.seed, version: 1, events: [] };
        await refused(ada.client.call("recording", { lesson, recording }), "class.drill");
        expect(await room.snapshot()).toMatchObject({ results: [], settings: { verifying: { queue: [] } } });
    });

    test("the board knows where a student in a drill is, and their hand goes up there", async () => {
        const room = await withDrills();
        const { client } = await join(room, "Ada");
        const place = { lesson: DRILL, step: "repair" };
        await client.call("presence", { place: { ...place, seconds: 0 }, visible: true, active: true });
        await client.call("hand", { hand: { ...place, message: "Help" } });
        const board = await room.snapshot();
        expect(board.students).toMatchObject([{ presence: { place }, hand: place }]);
        expect(board.drills).toContainEqual({ id: DRILL, title: "The page does not load" });
        expect(board.lessons.map(({ id }) => id)).toEqual([PORTS, REPAIR]);
    });

    test("publishing a course again with drills does not ask first", async () => {
        const room = await openClass();
        const publish = async (sources: Record<string, string>) =>
            room.instructor.call("board/publish-course", { content: base64(await writePackage(asCourse(sources))) });
        await publish(gradedSources);
        await pass(await join(room, "Ada"), `@graded/${PORTS}`, "port");
        expect(await publish({ ...gradedSources, ...drillFiles("01-basics/00-drill", DRILL, [PORTS]) })).toEqual({
            isPublished: true,
            warnings: [],
        });
    });

    test("an LMS is offered no drill, and a part's score stays the same", async () => {
        const lms = await FakeLms.open();
        await addLink(lms.startPicker(), "part:basics");
        addDrills(lms.server.site);
        lms.server = await lms.server.restart();
        const targets = ["part:basics", `lesson:${PORTS}`, `lesson:${REPAIR}`];
        expect((await launch(lms.startPicker())).choices).toEqual(targets);
        const ada = await lms.enter("Ada", { [CLAIM.custom]: { drydock: "part:basics" } });
        await practise(ada, drilled("passed", 1));
        await pass(ada, PORTS, "port");
        await expect.poll(() => lms.scores()).toMatchObject([{ scoreGiven: 2, scoreMaximum: 4 }]);
        expect(lms.server.classes.all().flatMap(({ catalog }) => catalog.changedTargets)).toEqual([]);
    });

    test("a course for exams is refused if it has a drill", () => {
        expect(() => examCourse({ ...midtermFiles, ...drillFiles("01-tasks/04-drill", "tasks/drill", []) })).toThrow(
            "tasks/drill is a drill",
        );
    });
});

describe("in hand-ins", () => {
    const drill = "@tiny/desk/drill";
    const tinyWithDrill = () => courseFolder({ ...tinyCourse, ...drillFiles("01-desk/02-drill", "desk/drill", []) });

    /** Each list is one hand-in's lessons. */
    async function folderOf(...handIns: Work[][]): Promise<string> {
        const folder = temporaryFolder();
        for (const [index, works] of handIns.entries()) {
            const handIn = { ...handInOf(works[0]!), lessons: works.flatMap(work => handInOf(work).lessons) };
            writeFileSync(path(folder, `${index}.drydock-hand-in`), await writeHandIn(handIn));
        }
        return folder;
    }

    test("a drill gets no column, no points and no complaint, and is no evidence of copying", async () => {
        const [ada, ben] = [
            { name: "Ada", seed: 1 },
            { name: "Ben", seed: 2 },
        ];
        // as if Ben had done the drill in Ada's browser
        const folder = await folderOf([ada], [ben, { ...ben, id: drill, passed: ["repair"], origin: 1 }]);
        const { lessons, students } = gradeClass(await readSubmissions(folder), await readCatalog([tinyWithDrill()]), {
            countsUnverified: true,
        });
        expect(lessons.map(({ id }) => id)).toEqual([LESSON]);
        expect(students.map(one => [totalOf(one), one.problems, one.flags, one.notes])).toEqual([
            [2, [], [], []],
            [2, [], [], []],
        ]);
    });

    test("`grades --lesson` says that a drill earns no points", async () => {
        const folder = await folderOf([{ name: "Ada", seed: 1 }]);
        await expect(command.run([folder, "--course", tinyWithDrill(), "--lesson", drill])).rejects.toThrow(
            "is a drill, which earns no points",
        );
    });

    test("the download of one student's data can still be graded", async () => {
        const room = await openClass();
        const ada = await join(room, "Ada");
        await pass(ada, PORTS, "port");
        await practise(ada, drilled("passed", 1));
        const { content } = await room.instructor.download("board/hand-ins", { student: ada.view.student });
        const zip = path(temporaryFolder(), "ada.zip");
        writeFileSync(zip, new Uint8Array(await content.arrayBuffer()));
        const graded = gradeClass(await readSubmissions(zip), await readCatalog([courseFolder(gradedSources)]));
        expect(graded.damaged).toEqual([]);
        expect(graded.students.map(one => [one.name, totalOf(one), one.problems])).toEqual([["Ada", 2, []]]);
    });
});
