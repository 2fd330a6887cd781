import { expect, test } from "vitest";
import type { ClassClient } from "../../../../src/classroom/api/client";
import { pinTargets } from "../../../../src/classroom/server/assignments/picked-targets";
import { packageOf } from "../../../../src/classroom/server/courses/stored-courses";
import { lessonInPackage } from "../../../../src/classroom/verify/catalog";
import { checkKinds } from "../../../../src/course/checks/registry";
import { readPackage, writePackage } from "../../../../src/course/format/packaging/course-package";
import { packCourse } from "../../../../src/course/format/packaging/pack-course";
import { asCourse, midtermFiles } from "../../../class/exam-course";
import { base64, clientOf, join, progressIn } from "../../../class/students";
import { addClass, openClass, post, type TestClass } from "./test-class";

const LESSON = "@midterm/tasks/first";

/** Challenges, whose solutions and hidden checks say "giveaway". */
async function packed(from = "", to = "") {
    const edit = (text: string) => text.replace(/^(exam: true| {2}hints:.*)\n/gm, "").replace(from, to);
    const files = Object.entries(midtermFiles).map(([path, text]) => [path, edit(text)] as const);
    return base64(await writePackage(asCourse(Object.fromEntries(files))));
}

const publish = (client: ClassClient, content: string, confirmed = false) =>
    client.call("board/publish-course", { content, confirmed });

const lessonAt = ({ url }: TestClass) => fetch(`${url}courses/midterm/tasks/first.json`);

async function withWork() {
    const room = await openClass();
    await publish(room.instructor, await packed());
    const student = await join(room, "Ada");
    await student.client.call("save", {
        lesson: LESSON,
        progress: { progress: progressIn(LESSON, { write: room.clock.now }), base: null },
    });
    return room;
}

test("a course from the board is served at once and after a restart, without solutions and hidden checks", async () => {
    const first = await withWork();
    const text = await (await lessonAt(first)).text();
    expect(text).toContain("fish.txt");
    expect(text).not.toContain("giveaway");
    const room = await first.restart();
    expect(await (await lessonAt(room)).text()).toBe(text);
    expect(await (await fetch(`${room.url}config.json`)).json()).toMatchObject({ courses: ["midterm"] });
    const replayed = await lessonInPackage(packageOf(room.classes.main.db, "midterm")!, LESSON);
    expect(JSON.stringify(replayed!.withSeed("0".repeat(16)))).toContain("a giveaway");
});

test("a guided lesson's solution is withheld too", async () => {
    const room = await openClass();
    await publish(room.instructor, await packed("challenge: true\n", ""));
    const text = await (await lessonAt(room)).text();
    expect(text).toContain("fish.txt");
    expect(text).not.toContain("giveaway");
});

test("a .drydock file whose solutions are already withheld is published, unless a check has a mistake", async () => {
    async function forStudents(content: string): Promise<string> {
        const { files } = await readPackage(new Blob([Buffer.from(content, "base64")]));
        return base64(await writePackage(packCourse(files, checkKinds).publication.files));
    }
    const room = await withWork();
    const text = await (await lessonAt(room)).text();
    expect(await publish(room.instructor, await forStudents(await packed()), true)).toMatchObject({
        isPublished: true,
    });
    expect(await (await lessonAt(room)).text()).toBe(text);
    const broken = await forStudents(await packed("- script:", "- skript:"));
    await expect(publish(room.instructor, broken, true)).rejects.toThrow(/checks\.yaml:\d+: /);
});

test("a new edition keeps progress, and a new version needs confirming", async () => {
    const room = await withWork();
    const { results } = await room.snapshot();
    expect(results).toHaveLength(1);
    expect(await publish(room.instructor, await packed("Copy it", "Duplicate it"))).toEqual({
        isPublished: true,
        warnings: [],
    });
    const raised = await packed("version: 1", "version: 2");
    expect(await publish(room.instructor, raised)).toEqual({
        isPublished: false,
        warnings: ['"The first walrus" has another version, so students start it again.'],
    });
    expect(await (await lessonAt(room)).text()).toContain("Duplicate it");
    expect((await room.snapshot()).results).toEqual(results);
    await publish(room.instructor, raised, true);
    expect((await room.snapshot()).lessons.find(({ id }) => id === LESSON)?.version).toBe(2);
});

test("a new version can be published with the marks kept, and publishing it again asks again", async () => {
    const first = await withWork();
    const { results } = await first.snapshot();
    const content = await packed("version: 1", "version: 2");
    await first.instructor.call("board/publish-course", { content, confirmed: true, keepMarks: true });
    const room = await first.restart();
    expect(await (await lessonAt(room)).text()).toContain("version: 2");
    expect(await room.snapshot()).toMatchObject({ results, settings: { courseChanges: 1 } });
    expect(await publish(room.instructor, content)).toMatchObject({ isPublished: false });
});

test("corrected points apply as soon as the course is published again", async () => {
    const room = await withWork();
    await publish(room.instructor, await packed("points: 2", "points: 4"));
    expect((await room.snapshot()).results).toMatchObject([{ earned: 4, possible: 7 }]);
});

test("publishing asks first if it changes the lessons of a part with an LMS link", async () => {
    const room = await withWork();
    const { db } = room.classes.main;
    await db.write(() => pinTargets(db, [{ id: "part:@midterm/tasks" }]));
    expect(await publish(room.instructor, await packed("id: tasks/spare", "id: tasks/third"))).toEqual({
        isPublished: false,
        warnings: [
            'The part "Tasks" now has different lessons, which changes its LMS links.',
            "The LMS gets the new marks, even where they are lower.",
        ],
    });
});

test("a removed course loses its assignments, but no work", async () => {
    const room = await withWork();
    const { results } = await room.snapshot();
    await room.instructor.call("board/assign", { lesson: LESSON, due: null });
    await room.instructor.call("board/remove-course", { id: "midterm" });
    expect((await lessonAt(room)).status).toBe(404);
    expect(await room.snapshot()).toMatchObject({ results: [], settings: { assignments: [] } });
    expect(await publish(room.instructor, await packed())).toEqual({
        isPublished: false,
        warnings: [expect.stringContaining("an earlier course with the same id")],
    });
    await publish(room.instructor, await packed(), true);
    expect((await room.snapshot()).results).toEqual(results);
});

test("publishing asks before it replaces a course with another title", async () => {
    const room = await withWork();
    const { title } = (await room.instructor.call("board/courses", {})).courses[0]!;
    expect(await publish(room.instructor, await packed(`title: ${title}`, "title: Another"))).toEqual({
        isPublished: false,
        warnings: [expect.stringContaining(`replaces "${title}"`)],
    });
});

test("a bad upload is refused with its reason, and the course stays", async () => {
    const room = await withWork();
    const text = await (await lessonAt(room)).text();
    for (const [content, reason] of [
        ["not a course", /not a packed course/],
        [(await packed()).slice(0, 400), /damaged/],
        [await packed("- script:", "- skript:"), /^01-tasks.01-first.\w+\.yaml:\d+: /],
        [await packed("summary: For exams.", "summary: For exams.\nexam: true"), /for exams/],
    ] as const)
        await expect(publish(room.instructor, content)).rejects.toThrow(reason);
    const tooLarge = { credential: room.secret, headers: { "content-length": 30e6 }, unfinished: true };
    expect((await post(room, "board/publish-course", tooLarge)).status).toBe(413);
    expect(await (await lessonAt(room)).text()).toBe(text);
});

test("another class can neither list, replace nor remove a class's course", async () => {
    const room = await withWork();
    const other = await addClass(room, "Other");
    const client = clientOf(other, room.secret);
    expect(room.classes.byId(other.id)!.catalog.lesson(LESSON)).toBeUndefined();
    expect(await (await fetch(`${room.url}config.json`)).json()).toMatchObject({ unlisted: ["midterm"] });
    await expect(publish(client, await packed())).rejects.toThrow("Another class");
    await client.call("board/remove-course", { id: "midterm" });
    expect((await lessonAt(room)).status).toBe(200);
});

test("a portable folder serves the course, and nothing beside it", async () => {
    const site = { publishes: async () => false, config: async () => ({}) };
    const room = await openClass({ server: { site } });
    await publish(room.instructor, await packed());
    expect((await lessonAt(room)).status).toBe(200);
    expect((await fetch(`${room.url}%63ourses/midterm/..%2f..%2findex.html`)).status).toBe(404);
});

test("an uploaded remix gets Drydock's lessons with their hidden checks, and keeps its marks when one moves", async () => {
    const remix = async (first: string, second: string, from = "drydock") =>
        base64(
            await writePackage(
                asCourse({
                    "course.yaml": "id: mine\ntitle: Mine\nsummary: A remix.\n",
                    "remix.yaml": `from: ${from}`,
                    "01-a/part.yaml": `id: a\ntitle: A\nsummary: First.\nlessons: [${first}]\n`,
                    "02-b/part.yaml": `id: b\ntitle: B\nsummary: Second.\nlessons: [${second}]\n`,
                }),
            ),
        );
    const lesson = "@mine/containers/limits";
    const room = await openClass();
    await publish(room.instructor, await remix("images/flask, containers/limits", "containers/challenge"));
    expect(room.classes.main.catalog.outline.parts).toMatchObject({
        "part:@mine/a": ["@mine/images/flask", lesson],
        "part:@mine/b": ["@mine/containers/challenge"],
    });
    const challenge = await lessonInPackage(packageOf(room.classes.main.db, "mine")!, "@mine/containers/challenge");
    expect(challenge!.steps.some(step => "hidden" in step)).toBe(true);

    const student = await join(room, "Ada");
    await student.client.call("save", {
        lesson,
        progress: { progress: progressIn(lesson, { memory: room.clock.now }), base: null },
    });
    const { results } = await room.snapshot();
    expect(results).toHaveLength(1);
    expect(
        await publish(room.instructor, await remix("images/flask", "containers/limits, containers/challenge")),
    ).toMatchObject({ isPublished: true });
    expect(room.classes.main.catalog.outline.parts["part:@mine/b"]).toContain(lesson);
    expect((await room.snapshot()).results).toEqual(results);

    await expect(publish(room.instructor, await remix("a/b", "", "../other"))).rejects.toThrow(/folder \.\.\/other/);
}, 60_000);
