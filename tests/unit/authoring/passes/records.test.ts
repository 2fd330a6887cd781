/** The records of an instructor's own course. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { repositoryPins, sourceInputs } from "../../../../src/authoring/passes/image-inputs";
import { VERSION_INPUT } from "../../../../src/authoring/passes/lesson-inputs";
import { passFile, readPasses } from "../../../../src/authoring/passes/pass-file";
import { PassRecords } from "../../../../src/authoring/passes/records";
import { parseCourse } from "../../../../src/course/format/parse/parse";
import { projectVersion } from "../../../../src/shared/node/project";
import { course, kinds } from "../../course/format/fixture";

const small = parseCourse(course(), kinds).course.parts[0]!.lessons[0]!;
const lesson = { ...small, requires: { ...small.requires, images: ["caddy:2"] } };
const pins = await repositoryPins();
const records = new PassRecords(await sourceInputs(pins));

async function recorded(ranIn: "vm" | "native") {
    const chosen = { lesson, course: mkdtempSync(join(tmpdir(), "drydock-course-")) };
    onTestFinished(() => rmSync(chosen.course, { recursive: true }));
    (await records.recorder(chosen))({ ranIn, seconds: 12 });
    return chosen;
}

test("a record says when, where, how long, and with which version of Drydock", async () => {
    expect(readPasses(passFile((await recorded("vm")).course))[lesson.id]).toMatchObject({
        vm: {
            seconds: 12,
            date: expect.stringMatching(/^\d{4}-\d\d-\d\d$/) as string,
            platform: expect.stringContaining(process.versions.node) as string,
            inputs: { [VERSION_INPUT]: projectVersion() },
        },
    });
});

test("a pass holds until the lesson or one of its own images changes", async () => {
    const chosen = await recorded("vm");
    async function withNewPin(image: string) {
        const own = structuredClone(pins);
        const packages = own.lock.debian.images[image]!;
        packages[Object.keys(packages)[0]!] += "+b9";
        return new PassRecords(await sourceInputs(own)).standingOf(chosen, "vm");
    }
    expect(await withNewPin("haproxy")).toMatchObject({ kind: "valid" });
    expect(await withNewPin("caddy")).toMatchObject({ kind: "stale", changes: ["pack caddy"] });
    const edited = {
        ...chosen,
        lesson: { ...lesson, requires: { ...lesson.requires, standIns: !lesson.requires.standIns } },
    };
    expect(records.standingOf(edited, "vm")).toMatchObject({ kind: "stale", changes: ["the lesson"] });
});

test("a pass in the VM answers for a native run, but not the other way round", async () => {
    expect(records.standingOf(await recorded("vm"), "native").kind).toBe("valid");
    expect(records.standingOf(await recorded("native"), "vm").kind).toBe("none");
});
