import { createHash } from "node:crypto";
import { rmSync } from "node:fs";
import { zipSync } from "fflate";
import { afterAll, describe, expect, onTestFinished, test } from "vitest";
import { encodeText } from "../../../../src/shared/bytes/bytes";
import { ADJUSTMENTS_FILE, writeAdjustments } from "../../../../src/classroom/grades/adjustments";
import { gradeClass, totalOf } from "../../../../src/classroom/grades/grades";
import { problemsOf } from "../../../../src/classroom/grades/report/tables";
import { readRoster } from "../../../../src/classroom/grades/roster/roster";
import { readSubmissions } from "../../../../src/classroom/grades/submissions/submissions";
import { readCatalog } from "../../../../src/classroom/verify/catalog";
import * as lms from "./lms-exports";
import { fileOf, folderWith, tinyCourse } from "./tiny-course";
import { reuseOwnCourse } from "../../authoring/cached-course";

reuseOwnCourse();

const course = folderWith(tinyCourse);
const catalog = await readCatalog([course]);
afterAll(() => rmSync(course, { recursive: true }));

/** 5 points. */
const ada = await fileOf({ name: "Ada Byron", seed: 1, passed: ["tidy", "greet"] });
/** 2 points each, and saved later. */
const sam = await fileOf({ name: "Sammy", seed: 2, at: 9 });
const samAsAda = await fileOf({ name: "Ada Byron", seed: 2, at: 9 });

async function grade(files: Record<string, string | Uint8Array>, roster?: string) {
    const folder = folderWith(files);
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const grades = gradeClass(await readSubmissions(folder), catalog, {
        countsUnverified: true,
        roster: roster ? readRoster(encodeText(roster)) : undefined,
    });
    const { students } = grades;
    return {
        ...grades,
        marks: Object.fromEntries(students.filter(one => !one.unmatched).map(one => [one.name, totalOf(one)])),
        flagged: students.filter(({ flags }) => flags.length > 0).map(({ name }) => name),
        review: students.flatMap(problemsOf).join(" "),
    };
}

const TIME = "2027-03-02-10-05-00";
const BOTH = { "Ada Byron": 5, "Sam Lee": 2 };
const GROUPS = "Name,Group\nAda Byron,Red Fox\nSam Lee,Red Fox\nJo Hill,Owl\n";

describe("submitters", () => {
    test.each([
        ["moodle", "Ada Byron_41_assignsubmission_file/a", "Sam Lee_42_assignsubmission_file/a", lms.FINNISH_WORKSHEET],
        ["moodle", "Ada Byron_42_assignsubmission_file_a", "Sam Lee_41_assignsubmission_file_a", lms.CANVAS],
        ["moodle", "Osallistuja_41_assignsubmission_file/a", "Osallistuja_42_assignsubmission_file/a", lms.WORKSHEET],
        ["canvas", "byronada_42_7_a", "leesam_41_8_a", lms.WORKSHEET],
        ["canvas", "byronada_41_7_a", `leesam_42_8_ada_attempt_${TIME}_a`, lms.CANVAS],
        ["canvas", "byronada_41_7_a", `leesam_42_8_attempt_${TIME}_a`, lms.CANVAS],
        ["blackboard", `Lab_2_ada_poging_${TIME}_a`, `Lab_2_s_ada_poging_${TIME}_a`, lms.BLACKBOARD],
        [
            "blackboard",
            `Lab_ada_attempt_${TIME}_a`,
            `Lab_sam_attempt_${TIME}_Ada Byron_41_assignsubmission_a`,
            lms.WORKSHEET,
        ],
        [
            "brightspace",
            "7-90 - Ada Byron - Mar 2, 2027 1005 AM/a",
            "8-90 - Sam Lee - Mar 2, 2027 905 PM/a",
            lms.BRIGHTSPACE,
        ],
        [
            "brightspace",
            "7-90 - Byron, Ada - 2 mars 2027 10 h 05 - a",
            "8-90 - Lee, Sam - 2027年3月2日 1005 - Ada Byron - a",
            lms.BRIGHTSPACE,
        ],
    ])(
        "an upload under a classmate's name cannot replace their mark: %s, case %#",
        async (system, hers, his, roster) => {
            const { marks, flagged, layouts } = await grade({ [hers]: ada, [his]: samAsAda }, roster);
            expect([marks, flagged, layouts.submissions]).toEqual([BOTH, ["Sam Lee"], [system]]);
        },
    );

    test("names inside a renamed zip do not count", async () => {
        const inner = zipSync({ "Ada Byron_41_assignsubmission_file/a": samAsAda });
        expect((await grade({ byronada_41_7_a: ada, leesam_42_8_a: inner }, lms.CANVAS)).marks).toEqual(BOTH);
    });

    test.each([lms.BLACKBOARD, lms.WORKSHEET])(
        "an account that is not on the roster takes nobody's mark, case %#",
        async roster => {
            const files = { [`Lab_ada_attempt_${TIME}_a`]: ada, [`Lab_x_ada_attempt_${TIME}_a`]: samAsAda };
            expect((await grade(files, roster)).marks).toEqual({ "Ada Byron": 5 });
        },
    );

    test("Blackboard's numeric user names stay apart, and its receipts are not listed", async () => {
        const { marks, ignored } = await grade({
            [`Lab_3_71_attempt_${TIME}_a`]: ada,
            [`Lab_3_71_attempt_${TIME}.txt`]: "Name",
            [`Lab_3_72_attempt_${TIME}_a`]: sam,
        });
        expect([marks, ignored]).toEqual([{ "Ada Byron": 5, Sammy: 2 }, []]);
    });

    test.each([
        [`Lab_ada_attempt_${TIME}_a`, "Lab_ada_attempt_2027-03-03-08-00-00_a"],
        ["7-90 - Ada Byron - Mar 2, 2027 1105 AM/a", "7-90 - Ada Byron - Mar 2, 2027 105 PM/a"],
    ])("the time in %s outranks the student's clock", async (first, second) => {
        expect((await grade({ [first]: samAsAda, [second]: ada })).marks).toEqual({ "Ada Byron": 5 });
    });

    test("a name in a file name of Classroom counts unless the file contradicts it", async () => {
        const folder = "Lab-20270302T100500Z-1-001";
        const signedAsAda = await fileOf({ name: "Ada Byron", seed: 3, at: 9 });
        const { marks, layouts, review } = await grade(
            { [`${folder}/a`]: ada, [`${folder}/Sam Lee - a`]: sam, [`${folder}/b - Sam Lee.gz`]: signedAsAda },
            lms.CLASSROOM,
        );
        expect([marks, layouts.submissions]).toEqual([BOTH, ["google-classroom"]]);
        expect(review).toContain("path points to Sam Lee");
    });

    test("competing files without a submitter are to be reviewed", async () => {
        const { review, layouts } = await grade({ a: ada, b: samAsAda }, lms.CLASSROOM);
        expect(review).toMatch(/unrelated browsers.*An earlier one reports 5 points/);
        expect(layouts.notes[0]).toContain("No LMS layout");
    });

    test("a numbered folder does not give its files to the student with that number", async () => {
        expect((await grade({ "2/a": ada }, "ID,Name\n1,Ada Byron\n2,Sam Lee\n")).marks).toEqual({});
    });

    test("the overrides in an export of release 1.0 are applied", async () => {
        const handIns = {
            [createHash("sha256").update(sam).digest("hex")]: { greet: { override: { points: 3, note: "" } } },
        };
        const adjustments = writeAdjustments({ at: 1, late: "count", handIns });
        const { marks, damaged } = await grade({ b: sam, [ADJUSTMENTS_FILE]: adjustments });
        expect([marks.Sammy, damaged]).toEqual([5, []]);
    });

    test("a student's own file of overrides is named and not applied", async () => {
        const handIns = {
            [createHash("sha256").update(sam).digest("hex")]: { greet: { override: { points: 3, note: "" } } },
        };
        const { marks, damaged } = await grade({
            a: ada,
            b: sam,
            [ADJUSTMENTS_FILE]: writeAdjustments({ at: 1, late: "count", handIns }),
        });
        expect([marks.Sammy, damaged[0]?.path]).toEqual([2, ADJUSTMENTS_FILE]);
    });
});

describe("groups", () => {
    test.each([
        [["Ketut_42_assignsubmission_file/a"], lms.FINNISH_WORKSHEET],
        [
            ["Ketut-Ada Byron_41_assignsubmission_file_/a", "Ketut-Sam Lee_42_assignsubmission_file_/a"],
            lms.FINNISH_WORKSHEET,
        ],
        [["Red Fox_7_assignsubmission_file/a"], GROUPS],
        [["redfox_41_7_a"], GROUPS],
        [[`Lab_Red Fox_attempt_${TIME}_a`], GROUPS],
        [["7-90 - Red Fox - Sam Lee - Mar 2, 2027 1005 AM/a"], GROUPS],
    ])("%j counts for each member, and is no copy", async (paths, roster) => {
        const { marks, flagged, review } = await grade(Object.fromEntries(paths.map(path => [path, ada])), roster);
        expect([marks, flagged, review]).toEqual([{ "Ada Byron": 5, "Sam Lee": 5 }, [], ""]);
    });

    test("a group's number is not a participant's", async () => {
        const { marks, flagged, review } = await grade({ "Team Lee_42_assignsubmission_file/a": ada }, lms.WORKSHEET);
        expect([marks, flagged, review]).toEqual([{}, [], expect.stringContaining('a column "Group"')]);
    });

    test("two groups with one file are flagged", async () => {
        expect((await grade({ redfox_41_7_a: ada, owl_43_8_a: ada }, GROUPS)).flagged).toHaveLength(3);
    });

    test("a folder that no LMS named is no group submission", async () => {
        expect((await grade({ "Red Fox/a": ada }, GROUPS)).marks).toEqual({ "Ada Byron": 5 });
    });
});

describe("anonymous marking", () => {
    test.each([
        ["Participant", lms.WORKSHEET],
        ["Osallistuja", lms.FINNISH_WORKSHEET],
    ])("Moodle's %s is matched by number", async (word, named) => {
        const worksheet = named.replace(/^([^,]*),[^,]*,[^,]*/gm, "$1");
        const files = { [`${word}_42_assignsubmission_file/a`]: ada, "Owl_41_assignsubmission_file/a": sam };
        const { marks, flagged } = await grade(files, worksheet);
        expect([marks, flagged]).toEqual([{ [`${word} 42`]: 5 }, []]);
    });

    test("Canvas's files go by the typed name, unless two accounts use it", async () => {
        expect((await grade({ anon_x7Kq2_7_a: ada }, lms.CANVAS)).marks).toEqual({ "Ada Byron": 5 });
        expect((await grade({ anon_x7Kq2_7_a: ada, LATE_anon_12345_8_a: samAsAda }, lms.CANVAS)).marks).toEqual({});
    });
});
