import { writeFileSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { packLessons } from "../../../../../src/authoring/pack-lessons";
import { ServedCourses } from "../../../../../src/authoring/served-courses";
import { separateExams } from "../../../../../src/cli/commands/class/exam-folders";
import { writePackage } from "../../../../../src/course/format/packaging/course-package";
import { smallClass, spawnClass } from "../../../../class/class-process";
import {
    asCourse,
    FIRST,
    midterm,
    midtermFiles,
    MINUTE,
    scheduleExam,
    SECRET,
    SPARE,
} from "../../../../class/exam-course";
import { clientOf, join, watchBoard } from "../../../../class/students";
import { tinyCourse } from "../../grades/tiny-course";
import { addClass, openClass, START, temporaryFolder } from "../test-class";
import { acceptAll, courseFolder, examClass, pass, refused, viewOf } from "./exam-class";

test("an exam's course has no URL, from the server's start until after the release", async () => {
    const { published, exams } = await separateExams([courseFolder(tinyCourse), courseFolder(midtermFiles)]);
    const room = await openClass({ exams, server: { courses: await ServedCourses.open(published, () => undefined) } });
    const ada = await join(room, "Ada");
    const paths = ["courses/midterm", "courses/midterm--exam", "%63ourses/midterm", "lessons"].flatMap(folder =>
        ["index.json", "search.json", "tasks/first.json", "tasks/first.json.br", "tasks/first/images/pool.svg"].map(
            file => `${folder}/${file}`,
        ),
    );
    const everything = async (): Promise<string> => {
        const all = [...paths, "config.json", "class/about", "courses/tiny/index.json"];
        return (await Promise.all(all.map(async path => (await fetch(room.url + path)).text()))).join();
    };
    const before = await everything();
    expect(before).toContain("Tidy up");
    expect(before + JSON.stringify(await room.snapshot())).not.toMatch(new RegExp(`${SECRET}|midterm`));
    const exam = await scheduleExam(room.instructor, START);
    expect(JSON.stringify(await viewOf(ada))).not.toMatch(new RegExp(`${SECRET}|midterm`));
    await ada.client.call("exam/start", { exam });
    expect(await everything()).toBe(before);
    room.clock.now += 60 * MINUTE;
    await room.instructor.call("board/release-exam", { exam, released: true });
    expect(await everything()).toBe(before);
});

test("a site, a plain server and the page's own build refuse a course for exams", async () => {
    const folder = courseFolder(midtermFiles);
    await refused(
        ServedCourses.open([folder], () => undefined),
        "course.exam",
    );
    await refused(packLessons(folder), "course.exam");
    const misspelled = courseFolder({
        ...midtermFiles,
        "course.yaml": midtermFiles["course.yaml"]!.replace("exam:", "exams:"),
    });
    await refused(separateExams([misspelled]), "course.broken");
});

test("a student who has started gets that exam's challenges, without hints, solutions or hidden checks", async () => {
    const { room, exam, ada } = await examClass();
    await scheduleExam(room.instructor, START, { id: "f".repeat(16), lessons: [SPARE] });
    await ada.client.call("exam/start", { exam });
    const text = JSON.stringify(await ada.client.call("exam/files", {}));
    for (const part of [`Feed the ${SECRET}`, "grep -qx", "start/notes.txt", "<svg"]) expect(text).toContain(part);
    expect(text).not.toMatch(/giveaway|spare/);
    await refused(pass(ada, "write", SPARE));
    await refused((await join(room, "Ben")).client.call("exam/files", {}));
});

test("passes from when the course was public do not count in the exam", async () => {
    const { room, exam, ada } = await examClass();
    await pass(ada, "write", "@midterm/tasks/first");
    await ada.client.call("exam/start", { exam });
    await pass(ada, "write", "@midterm/tasks/first");
    await pass(ada, "copy");
    await acceptAll(room.instructor);
    expect((await room.snapshot()).results).toMatchObject([{ lesson: FIRST, earned: 3 }]);
});

test("another class on the server can neither take, see nor schedule an exam's challenges", async () => {
    const { room, exam, ada } = await examClass();
    await ada.client.call("exam/start", { exam });
    const other = await addClass(room, "Other");
    const operator = clientOf(other, room.secret);
    const eve = await join(other, "Eve");
    await refused(eve.client.call("exam/start", { exam }), "class.not-found");
    await refused(eve.client.call("exam/files", {}));

    const { secret } = await operator.call("board/add-staff", { name: "Max", role: "instructor", sections: [] });
    const watched = await watchBoard({ ...other, secret });
    watched.stop();
    expect(JSON.stringify(watched.board)).not.toContain(SECRET);
    const max = clientOf(other, secret);
    expect((await max.call("board/exams", {})).challenges).toEqual([]);
    await refused(max.download("board/gradebook", { lessons: [FIRST] }), "class.not-found");
    await refused(scheduleExam(max, START), "class.bad-request");
    await scheduleExam(operator, START);
});

test(
    "a portable folder runs an exam from a packed course, and does not serve that file",
    { timeout: 120_000 },
    async () => {
        const site = temporaryFolder();
        const command = await smallClass(site);
        writeFileSync(`${site}/midterm.drydock`, await writePackage(asCourse(midtermFiles)));
        const server = await spawnClass([...command, "--exam", `${site}/midterm.drydock`], temporaryFolder());
        onTestFinished(async () => void (await server.stop()));
        const { client, view } = await join(server, "Ada");
        const exam = await scheduleExam(clientOf(server, server.secret), view.now, { lessons: [FIRST] });
        expect((await fetch(`${server.url}midterm.drydock`)).status).toBe(404);
        await client.call("exam/start", { exam });
        expect((await client.call("exam/files", {})).files).toEqual(Object.fromEntries(midterm.filesOf([FIRST])));
    },
);
