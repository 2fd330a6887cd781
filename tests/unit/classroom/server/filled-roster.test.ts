import { writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { decodeText, encodeText, fromBase64 } from "../../../../src/shared/bytes/bytes";
import { NOTES_HEADER, type RequestOf } from "../../../../src/classroom/api/routes";
import { gradeClass, totalOf } from "../../../../src/classroom/grades/grades";
import { gradebookOf } from "../../../../src/classroom/grades/report/tables";
import { readRoster } from "../../../../src/classroom/grades/roster/roster";
import { readSubmissions } from "../../../../src/classroom/grades/submissions/submissions";
import { ClassRoster } from "../../../../src/classroom/server/roster";
import { hashOf } from "../../../../src/classroom/server/secrets";
import { PORTS } from "../../../class/small-site";
import { join, progressIn } from "../../../class/students";
import { BRIGHTSPACE, CANVAS, WORKSHEET } from "../grades/lms-exports";
import { openClass, post, START, temporaryFolder, type TestClass } from "./test-class";

const fileOf = (text: string) => ({ name: "export.csv", content: encodeText(text) });

/** The roster's first student has passed both steps: "port" (2 points) on time during an outage, "stop" (1) late. */
async function classWith(roster: string): Promise<TestClass> {
    const room = await (await openClass({ roster: fileOf(roster) }, { now: START - 30 })).downUntil(START);
    await room.instructor.call("board/assign", { lesson: PORTS, due: START - 10 });
    const { client } = await join(room, { entry: (await room.snapshot()).settings.roster[0]!.entry });
    await client.call("save", {
        lesson: PORTS,
        progress: { progress: progressIn(PORTS, { port: 1, stop: START }), base: null },
    });
    return room;
}

async function filled(room: TestClass, request: RequestOf<"board/gradebook-file"> = {}) {
    const { content, notes } = await room.instructor.call("board/gradebook-file", { format: "roster", ...request });
    return { text: decodeText(fromBase64(content)), notes };
}

test("a worksheet gets the total as its grade", async () => {
    const room = await classWith(WORKSHEET);
    expect(await room.instructor.call("board/roster-columns", {})).toEqual({
        layout: ["The roster is a Moodle grading worksheet with 2 students."],
        columns: [{ heading: "Grade", outOf: 40 }],
        only: "Grade",
    });
    expect((await filled(room, { late: "drop-late" })).text).toContain("ada@example.edu,Submitted,26.67,40.00,Yes,-\n");
});

test("a chosen column returns without any of the roster's old grades", async () => {
    const room = await classWith(CANVAS);
    expect((await filled(room, { column: "Essay" })).text).toBe(
        'Student,ID,SIS User ID,SIS Login ID,Section,Essay (82)\nPoints Possible,,,,,5.00\n"Byron, Ada",41,0071,ada,A,5\n',
    );
    await expect(filled(room, { column: "Final Score" })).rejects.toMatchObject({ code: "class.bad-request" });
});

test("the zip gives `grades` the board's points, and an override outranks a verdict", async () => {
    const room = await classWith(CANVAS);
    await room.instructor.call("board/rename", { student: 1, name: "Countess" });
    const { lessons } = await room.snapshot();
    const roster = readRoster(encodeText(CANVAS));
    const digests = new Set<string>();
    const grade = async (late: RequestOf<"board/hand-ins">["late"]) => {
        room.clock.now += 1_000;
        const zip = `${temporaryFolder()}/hand-ins.zip`;
        const { content } = await room.instructor.download("board/hand-ins", { late });
        writeFileSync(zip, new Uint8Array(await content.arrayBuffer()));
        const grades = gradeClass(
            await readSubmissions(zip),
            { lessons, find: id => lessons.find(one => one.id === id) },
            { roster },
        );
        const { bytes } = gradebookOf(grades, roster, { column: "Lab 2", isStale: true });
        expect(decodeText(bytes)).toBe((await filled(room, { column: "Lab 2", late })).text);
        digests.add(grades.students[0]!.submissions[0]!.digest);
        return grades.students[0]!;
    };
    expect([await grade("count"), await grade("drop-late"), await grade("drop-received-late")].map(totalOf)).toEqual([
        3, 2, 0,
    ]);
    const override = { passed: true, points: 0.5, note: "Extension" };
    await room.instructor.call("board/override", { student: 1, lesson: PORTS, step: "stop", override });
    const ada = await grade("drop-late");
    expect(totalOf(ada)).toBe(2.5);
    const failed = { status: "failed", why: "" } as const;
    for (const mark of ada.marks.values()) mark.evidence.verdicts = { 1: { port: failed, stop: failed } };
    expect(totalOf(ada)).toBe(0.5);
    // verdicts are saved by digest
    expect(digests.size).toBe(1);
});

test("a large class gets all notes, and a download's header stays small enough for a proxy", async () => {
    const room = await classWith(`Name,ID\n${Array.from({ length: 200 }, (_, at) => `Sam Lee,s${at}\n`).join("")}`);
    expect((await filled(room)).notes).toContain("Sam Lee (s199) has not joined.");
    const { headers } = await post(room, "board/gradebook", { body: '{"format":"roster"}', credential: room.secret });
    expect(headers[NOTES_HEADER]!.length).toBeLessThan(3_000);
});

test.each([
    ["renumbers its rows", "ID,Name\n1,Sam Lee\n", "ID,Name\n1,Ada Byron\n2,Sam Lee\n", "2,Sam Lee,3\n"],
    ["has only a namesake", "ID,Name\ns1,Sam Lee\ns2,Sam Lee\n", "ID,Name\ns2,Sam Lee\n", ""],
])("a new roster that %s moves no mark to another student", async (_, before, after, rows) => {
    const room = await (await classWith(before)).restart({ roster: fileOf(after) });
    expect((await filled(room)).text).toBe(`ID,Name,Ports\n${rows}`);
});

test("an entry from a release that found no id in the row still leads to its student", () => {
    const entry = hashOf(["salt", "lee sam", "0"].join("\0")).slice(0, 16);
    const { students } = new ClassRoster(fileOf(BRIGHTSPACE), "salt", new Set([entry]));
    expect([students.size, students.get(entry)?.name]).toEqual([2, "Sam Lee"]);
});
