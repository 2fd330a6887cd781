import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { ClassClient } from "../../../../src/classroom/api/client";
import { gradeClass, totalOf } from "../../../../src/classroom/grades/grades";
import { readSubmissions } from "../../../../src/classroom/grades/submissions/submissions";
import { CLAIM } from "../../../../src/classroom/lti/names";
import { releasedLessons } from "../../../../src/classroom/server/legacy/released-course";
import { targetsOf } from "../../../../src/classroom/server/lti/targets";
import { markOf } from "../../../../src/classroom/server/marks";
import type { Verifier } from "../../../../src/classroom/server/verification/queue";
import { edited, stepsOf, writeCourse } from "../../../class/edited-course";
import { progressIn, watchBoard } from "../../../class/students";
import type { Entered } from "../../../lti/browser";
import { courseOf, FakeLms, fakeSite } from "../../classroom/lti/fake-lms";
import { openClass, temporaryFolder } from "../../classroom/server/test-class";
import { CHALLENGE, laterCourse, LIFECYCLE, lmsFolder, released, restore, siteWith, unzipped } from "./later-release";

const download = async (client: ClassClient, route: "board/gradebook" | "board/hand-ins") =>
    Buffer.from(await (await client.download(route, {})).content.arrayBuffer());

async function passIn(version: number, { client }: Entered, lesson: string, ...steps: string[]): Promise<void> {
    const progress = progressIn(lesson, Object.fromEntries(steps.map(step => [step, 1])), { version });
    await client.call("save", { lesson, progress: { progress, base: null } });
}

async function upgraded({ course = laterCourse, sql = "", verifier = undefined as Verifier | undefined } = {}) {
    const platform = await fakeSite();
    const options = {
        data: lmsFolder(platform.origin, sql),
        server: { dist: siteWith(course) },
        verifier,
        countsUnverified: false,
    };
    const lms = new FakeLms(platform, await openClass(options, { now: released.now + 60_000 }));
    const link = (id: string, target: string) => {
        lms.routes[`/${id}/scores`] = () => ({});
        return { [CLAIM.resourceLink]: { id }, [CLAIM.custom]: { drydock: target }, ...lms.column(`/${id}`) };
    };
    const part = link("part", "part:containers");
    link("lifecycle", `lesson:${LIFECYCLE}`);
    const lastScore = (id: string) =>
        lms
            .scores(`/${id}`)
            .map(({ scoreGiven, scoreMaximum }) => `${scoreGiven}/${scoreMaximum}`)
            .at(-1);
    const enter = (user: string) => lms.enter(user, part);
    return { lms, link, enter, lastScore, room: () => lms.server.classes.byId(released.id)! };
}

test("the migration knows the course of 1.0.0 as its board listed it", () => {
    const untitled = released.lessons.map(lesson => ({
        ...lesson,
        steps: lesson.steps.map(step => ({ ...step, title: step.id })),
    }));
    expect(releasedLessons()).toEqual(untitled);
});

test("a class of ed2222ff keeps its gradebook", async () => {
    const data = restore(temporaryFolder(), unzipped("ed2222ff", "course-class/class.sqlite.gz"));
    const room = await openClass({ data, server: { dist: siteWith(laterCourse) }, countsUnverified: false });
    const expected = String(unzipped("ed2222ff", "course-class/gradebook.csv.gz"));
    expect(String(await download(room.instructor, "board/gradebook"))).toBe(expected);
    expect(room.told).toEqual([expect.stringContaining("keeps its marks"), expect.stringContaining("before-upgrade")]);
    // nothing else was in use, so the rest follows the new course
    const { changes } = await room.instructor.call("board/course-changes", {});
    expect(changes.map(({ id }) => id)).toEqual([`lesson:${LIFECYCLE}`]);
});

test("a class of 1.0.0 keeps its marks on the board, in the exports and in the LMS", async () => {
    const { lms, enter } = await upgraded();
    lms.server = await lms.server.restart();
    const teacher = await enter("Teacher");
    const watched = await watchBoard({ ...lms.server, id: released.id });
    watched.stop();
    expect(watched.board.results).toMatchObject(released.results);
    expect(String(await download(teacher.client, "board/gradebook"))).toBe(released.gradebook);
    expect((await courseOf(teacher)).grades).toMatchObject(released.grades);
    expect([...lms.scores("/part"), ...lms.scores("/lifecycle")]).toEqual([]);
});

test("drydock grades marks the exported hand-ins as the board does, with the later course", async () => {
    const { enter } = await upgraded();
    await passIn(2, await enter("Ben"), LIFECYCLE, "once", "pause");
    const zip = join(temporaryFolder(), "hand-ins.zip");
    writeFileSync(zip, await download((await enter("Teacher")).client, "board/hand-ins"));
    const catalog = { lessons: laterCourse, find: (id: string) => laterCourse.find(lesson => lesson.id === id) };
    const { students } = gradeClass(await readSubmissions(zip), catalog);
    expect(students.map(totalOf)).toEqual([7.5, 6]);
});

test("a student earns the old maximum in a revised lesson and no more, also after a further revision", async () => {
    const { lms, enter, lastScore, room } = await upgraded();
    const ben = await enter("Ben");
    await passIn(1, ben, "containers/why", "hello");
    await passIn(2, ben, LIFECYCLE, "once");
    await expect.poll(() => [lastScore("lifecycle"), lastScore("part")]).toEqual(["1/8", "4/73"]);
    await passIn(2, ben, LIFECYCLE, "once", "background", "inside", "pause", "resume");
    await expect.poll(() => [lastScore("lifecycle"), lastScore("part")]).toEqual(["8/8", "11/73"]);

    writeCourse(lms.server.site, edited(laterCourse, { [LIFECYCLE]: { version: 3, steps: stepsOf({ all: 1 }) } }));
    lms.server = await lms.server.restart();
    expect(markOf(room(), ben.student!, [LIFECYCLE], { late: "count" })).toMatchObject({ earned: 8, possible: 8 });
});

test("a revised challenge is replayed in its new version, and the old verdicts stay", async () => {
    const replayed: unknown[] = [];
    const verify: Verifier["verify"] = async ({ progress }) => {
        replayed.push([progress.version, Object.keys(progress.passed).sort()]);
        return Object.fromEntries(Object.keys(progress.passed).map(step => [step, { status: "verified" }]));
    };
    const { lms, enter, room } = await upgraded({ verifier: { jobs: 1, verify } });
    const ada = await enter("Ada");
    const earned = (verifiedOnly: boolean) =>
        markOf(room(), ada.student!, [CHALLENGE], { late: "count", verifiedOnly }).earned;
    await passIn(2, ada, CHALLENGE, "kiosk", "bell");
    // board was verified, and the bell is held; the kiosk had failed, which only a replay lifts
    expect([earned(false), earned(true)]).toEqual([3, 3]);
    lms.server.clock.now += 600_000;
    await expect.poll(() => earned(true)).toBe(7);
    expect(replayed).toEqual([[2, ["bell", "kiosk"]]]);
});

test("a link that was made before the upgrade and is first launched after it has its old lessons", async () => {
    const { lms, link, lastScore } = await upgraded();
    const ben = await lms.enter("Ben", link("images", "part:images"));
    expect(ben.url).toContain("#/images/first-dockerfile");
    await passIn(1, ben, "images/flask", "app");
    const steps = released.lessons.filter(({ id }) => id.startsWith("images/")).flatMap(lesson => lesson.steps);
    await expect.poll(() => lastScore("images")).toBe(`1/${steps.reduce((sum, { points }) => sum + points, 0)}`);
});

test("the instructor moves a part's links to the current course, and the LMS gets the new maximum", async () => {
    const { enter, lastScore } = await upgraded();
    const { client } = await enter("Teacher");
    const { changes } = await client.call("board/course-changes", {});
    const change = changes.find(({ id }) => id === "part:containers")!;
    expect(change).toMatchObject({
        differences: [
            'The lesson "Why" (4 points) is new.',
            'The lesson "Resource limits and restart policies" (8 points) was removed.',
        ],
        effects: ["The maximum changes from 73 to 69.", 'The LMS gets the new marks for "Containers".'],
    });
    await client.call("board/accept-course-change", change);
    await expect.poll(() => lastScore("part")).toMatch(/\/69$/);
    expect(lastScore("lifecycle")).toBeUndefined();
});

test("a part keeps a removed lesson that nobody began, unless the LMS's maximum shows that the site never had it", async () => {
    const course = edited(laterCourse, { "containers/network": null });
    const lessonsOfPart = async (sql: string) =>
        targetsOf((await upgraded({ course, sql })).room()).find(({ id }) => id === "part:containers")!.lessons;
    expect(await lessonsOfPart("")).toContain("containers/network");
    expect(await lessonsOfPart("UPDATE lti_grades SET possible = 65 WHERE link = 'part'")).not.toContain(
        "containers/network",
    );
});

test("a lesson that the operator had edited before the upgrade keeps the edited points", async () => {
    const points = JSON.stringify({ lost: 1, folder: 2, volume: 1, shared: 2, tidy: 1 });
    const sql = `UPDATE work SET record = json_set(record, '$.points', json('${points}')) WHERE lesson = 'containers/data'`;
    const { room } = await upgraded({ sql });
    expect(markOf(room(), 2, ["containers/data"], { late: "count" })).toMatchObject({ earned: 1, possible: 7 });
});
