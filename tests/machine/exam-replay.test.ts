/** What `class` does by default with an exam, with a replay's own process and the emulated VM. */
// @module-tag slow
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { separateExams } from "../../src/cli/commands/class/exam-folders";
import { verifierFor } from "../../src/cli/commands/class/verifier";
import { chooseVariables } from "../../src/course/format/variables";
import type { StoredProgress } from "../../src/shared/storage/stores";
import { FIRST, midtermFiles } from "../class/exam-course";
import { checked, handInOf, ran, seedOf } from "../unit/classroom/grades/tiny-course";
import { courseFolder } from "../unit/classroom/server/exams/exam-class";

test("an exam is replayed with the checks that the server read at its start", async () => {
    const folder = courseFolder(midtermFiles);
    const verifier = verifierFor({}, undefined)!(await separateExams([folder]))!;
    const checks = "01-tasks/01-first/checks.yaml";
    writeFileSync(join(folder, checks), midtermFiles[checks]!.replaceAll("grep -qx {{fish}} fish.txt", "exit 1"));

    const fish = chooseVariables({ fish: { range: [1000, 9999] } }, seedOf(1)).get("fish")!;
    const events = [...ran(`echo ${fish} > fish.txt`), ...checked("write")];
    const { seed, lessons } = handInOf({ name: "Ada", seed: 1, id: FIRST, passed: ["write"], events });
    const handed = lessons[0]!;
    const arrivals = { recordings: [[[events.length, 5_000] as [number, number]]], changedAt: null };
    const work = { handed, seed, arrivals, progress: handed.progress as StoredProgress };
    expect(await verifier.verify(work, new AbortController().signal)).toEqual({
        write: { status: "verified", work: { at: 300, receivedAt: 5_000 } },
    });
});
