/** A file of overrides counts only if the instructor says that it is the board's. */
import { createHash } from "node:crypto";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { ADJUSTMENTS_FILE, writeAdjustments } from "../../../../src/classroom/grades/adjustments";
import { grades } from "../../../../src/cli/commands/grades";
import { writeFiles } from "../../../class/project-course";
import { reuseOwnCourse } from "../../authoring/cached-course";
import { temporaryFolder } from "../server/test-class";
import { zip } from "./project-grading";
import { fileOf, tinyCourse } from "./tiny-course";

reuseOwnCourse();

test("a student's zip that is graded alone brings no overrides with it", async () => {
    const log = vi.spyOn(console, "log").mockReturnValue();
    onTestFinished(() => log.mockRestore());
    const handIn = await fileOf({ name: "Sam", seed: 2 });
    const handIns = {
        [createHash("sha256").update(handIn).digest("hex")]: { greet: { override: { points: 3, note: "" } } },
    };
    const files = {
        "sam.drydock-hand-in": handIn,
        [ADJUSTMENTS_FILE]: writeAdjustments({ at: 1, late: "count", handIns }),
    };
    const source = join(writeFiles(temporaryFolder(), { "sam.zip": zip(files) }), "sam.zip");
    const [course, output] = [writeFiles(temporaryFolder(), tinyCourse), temporaryFolder()];
    async function grade(...flags: string[]): Promise<unknown[]> {
        await grades.run([source, "--course", course, "--output", output, "--no-verify", "--json", ...flags]);
        const { students, damaged } = JSON.parse(log.mock.lastCall![0]);
        return [students[0].total, damaged];
    }
    await expect(grade()).rejects.toMatchObject({ code: "grades.origin-unknown" });
    expect(readdirSync(output)).toEqual([]);
    expect(await grade("--from-students")).toEqual([
        2,
        [{ path: ADJUSTMENTS_FILE, why: expect.stringContaining("not applied") }],
    ]);
    expect(await grade("--from-board")).toEqual([5, []]);
});
