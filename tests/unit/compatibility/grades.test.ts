/** `grades` continues in an output folder that a release left. */
import { cpSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { grades } from "../../../src/cli/commands/grades";
import { reuseOwnCourse } from "../authoring/cached-course";
import { temporaryFolder } from "../classroom/server/test-class";
import { fakeRun } from "./fake-run";
import { fixture, releasesWith } from "./releases";

reuseOwnCourse();

const testProject = vi.hoisted(() => vi.fn());
vi.mock("../../../src/image/store/current-image", () => ({ currentImage: async () => ({ manifest: {} }) }));
vi.mock("../../../src/cli/build/on-demand", () => ({ buildPack: undefined }));
vi.mock("../../../src/classroom/verify/test-project", () => ({ testProject }));
beforeEach(() => void testProject.mockReset().mockImplementation(async (lesson, files) => fakeRun(lesson, files)));

interface Printed {
    students: { name: string; total: number | null; marks: { steps: { id: string; points: number }[] }[] }[];
}

/** A copy of the release's output folder for `lesson`, and the command that wrote it. */
function gradedBy(release: string, lesson: string) {
    const path = (name: string): string => fixture(release, `grades/${name}`);
    const output = temporaryFolder();
    cpSync(path(`${lesson}/output`), output, { recursive: true });
    const [log, error] = [vi.spyOn(console, "log").mockReturnValue(), vi.spyOn(console, "error").mockReturnValue()];
    onTestFinished(() => [log, error].forEach(spy => spy.mockRestore()));
    const expected: { students: object[]; feedback: Record<string, string> } = JSON.parse(
        readFileSync(path(`${lesson}/expected.json`), "utf8"),
    );

    async function expectSameMarks(): Promise<void> {
        const input = ["--course", path("course"), "--lesson", `work/${lesson}`, "--roster", path("roster.csv")];
        expect(await grades.run([path(`${lesson}/submissions`), ...input, "--output", output, "--json"])).toBe(0);
        const { students }: Printed = JSON.parse(log.mock.lastCall![0]);
        expect(
            students.map(({ name, total, marks }) => ({
                name,
                total,
                steps: Object.fromEntries(marks[0]!.steps.map(({ id, points }) => [id, points])),
            })),
        ).toEqual(expected.students);
        // feedback may gain lines
        for (const [file, text] of Object.entries(expected.feedback))
            expect(readFileSync(join(output, `feedback/web-work-${lesson}`, file), "utf8").split("\n")).toEqual(
                expect.arrayContaining(text.split("\n")),
            );
    }
    return { output, expectSameMarks };
}

describe.each(releasesWith("grades"))("the output folder of %s", release => {
    test.each(["site", "essay"])("keeps the hand marks and comments of work/%s", async lesson => {
        const { expectSameMarks } = gradedBy(release, lesson);
        await expectSameMarks();
        // the second run reads what the first wrote
        await expectSameMarks();
    });

    test("keeps the row of work that has changed since it was marked", async () => {
        const { output, expectSameMarks } = gradedBy(release, "site");
        await expectSameMarks();
        expect(readFileSync(join(output, "marks.csv"), "utf8")).toMatch(/^Ben Bo,.*,5,For the first try\./m);
    });

    test("does not say what its runs depended on, so each runs again once", async () => {
        const { expectSameMarks } = gradedBy(release, "site");
        await expectSameMarks();
        await expectSameMarks();
        expect(testProject).toHaveBeenCalledTimes(4);
    });

    test("keeps its hand marks when the tests run again", async () => {
        const { output, expectSameMarks } = gradedBy(release, "site");
        rmSync(join(output, "runs"), { recursive: true });
        await expectSameMarks();
        expect(testProject).toHaveBeenCalledTimes(4);
    });
});
