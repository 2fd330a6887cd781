/** The records of an instructor's own course, with the project's real code. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { codeInputs } from "../../../../src/authoring/passes/code-inputs";
import { passFile, readPasses } from "../../../../src/authoring/passes/pass-file";
import { PassRecords } from "../../../../src/authoring/passes/records";
import { parseCourse } from "../../../../src/course/format/parse/parse";
import { course, kinds } from "../../course/format/fixture";

const lesson = parseCourse(course(), kinds).course.parts[0]!.lessons[0]!;
const image = { "image busybox": "1", "image python": "2", "image redis": "3", "VM emulator": "4" };
const code = codeInputs();

function newCourse() {
    const chosen = { lesson, course: mkdtempSync(join(tmpdir(), "drydock-course-")) };
    onTestFinished(() => rmSync(chosen.course, { recursive: true }));
    const record = async (ranIn: "vm" | "native") =>
        (await new PassRecords(image, code).recorder(chosen))({
            ranIn,
            seconds: 12,
            used: ranIn === "vm" ? ["VM", "image redis"] : ["image redis"],
        });
    const standings = (change = {}) =>
        (["native", "vm"] as const).map(
            ranIn => new PassRecords({ ...image, ...change }, code).standingOf(chosen, ranIn).kind,
        );
    return { chosen, record, standings };
}

test("a record says when, where and how long, and depends on the images that were required or used", async () => {
    const { chosen, record, standings } = newCourse();
    await record("vm");
    expect(readPasses(passFile(chosen.course))[lesson.id]).toMatchObject({
        vm: {
            seconds: 12,
            date: expect.stringMatching(/^\d{4}-\d\d-\d\d$/) as string,
            platform: expect.stringContaining(process.versions.node) as string,
        },
    });
    expect(standings({ "image python": "x" })).toEqual(["valid", "valid"]);
    expect(standings({ "image busybox": "x" })).toEqual(["stale", "stale"]);
    expect(standings({ "image redis": "x" })).toEqual(["stale", "stale"]);
});

test("a native pass is none for the VM, and outlasts a change to the emulator", async () => {
    const { record, standings } = newCourse();
    await record("native");
    expect(standings()).toEqual(["valid", "none"]);
    await record("vm");
    expect(standings({ "VM emulator": "x" })).toEqual(["valid", "stale"]);
});

test("the code that counts is the agent, the internet, the emulator, and the lesson's own kinds of check", () => {
    const names = Object.keys(new PassRecords({}, code).inputsOf(newCourse().chosen));
    expect(names).toEqual(
        expect.arrayContaining([
            "code src/machine/agent",
            "code src/sandbox/internet",
            "code src/course/runner",
            "VM code",
        ]),
    );
    expect(names).toContain("code src/course/checks/kinds/file");
    expect(names).not.toContain("code src/course/checks/kinds/compose");
    expect(names).not.toContain("code src/web/ui");
});
