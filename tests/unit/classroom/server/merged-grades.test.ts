/** Two records give the same grade, whichever way they meet and whichever is there first. */
import { describe, expect, test } from "vitest";
import { createBackup } from "../../../../src/classroom/backup/create-backup";
import { restoreBackup } from "../../../../src/classroom/backup/restore";
import { scoreOf } from "../../../../src/course/runner/scoring/score";
import { reportOf, withResults } from "../../../../src/classroom/scorm/results";
import { createMemoryStorage } from "../../../../src/shared/storage/memory";
import type { StepHelp, StoredProgress } from "../../../../src/shared/storage/stores";
import { PORTS } from "../../../class/small-site";
import { join, progressIn, resume } from "../../../class/students";
import { openClass } from "./test-class";

const seed = "0123456789abcdef";
/** The class's lesson, as far as these records use it. */
const lesson = {
    id: PORTS,
    version: 1,
    practice: false,
    steps: [
        { id: "port", points: 2 },
        { id: "stop", points: 1 },
    ],
    scoring: { hint: 10, solution: 0, wrongGuess: 0 },
};

const earnedThrough: Record<string, (first: StoredProgress, second: StoredProgress) => Promise<number>> = {
    async "a backup"(first, second) {
        const [storage, other] = [createMemoryStorage(), createMemoryStorage()];
        await storage.progress.save(first);
        await other.progress.save(second);
        await restoreBackup(await createBackup(other, seed), { storage, seed });
        return scoreOf(lesson, (await storage.progress.load(PORTS)) as StoredProgress).earned;
    },
    async "the class server"(first, second) {
        const room = await openClass();
        const lab = await join(room, "Ada");
        const home = await resume(room, lab.personalCode);
        await lab.client.call("save", { lesson: PORTS, progress: { progress: first, base: null } });
        await home.client.call("save", { lesson: PORTS, progress: { progress: second, base: null } });
        return (await room.snapshot()).results[0]!.earned;
    },
    async "an LMS"(first, second) {
        const { suspended } = reportOf([{ lesson, progress: first }], { seed, steps: new Map() });
        return scoreOf(lesson, withResults(second, lesson, suspended.steps, 0)).earned;
    },
};

const progress = progressIn.bind(undefined, PORTS);
const hints = (count: number, more: Partial<StepHelp> = {}): Partial<StoredProgress> => ({
    hintsShown: { port: count },
    help: { port: { hints: count, wrong: {}, ...more } },
});
const clean = progress({ port: 5 });

describe.each(Object.entries(earnedThrough))("through %s", (_way, earned) => {
    test.each([
        ["an untouched record takes no help away", progress({}), progress({ port: 5 }, hints(0, { hints: 2 })), 1.6],
        ["passes add up", clean, progress({ stop: 6 }), 3],
        ["hints read in a second browser count", clean, progress({}, hints(2)), 1.6],
        ["a clean pass does not replace one with hints", clean, progress({ port: 9 }, hints(2)), 1.6],
        ["the same hint counts once", progress({ port: 5 }, hints(1)), progress({}, hints(2)), 1.6],
        [
            "hints opened after a known pass are free",
            clean,
            progress({ port: 5 }, hints(2, { hints: 0, final: true })),
            2,
        ],
        ["hints in a record of an older release count", clean, progress({}, { hintsShown: { port: 1 } }), 1.8],
    ])("%s", async (_name, one, other, points) => {
        expect([await earned(one, other), await earned(other, one)]).toEqual([points, points]);
    });
});
