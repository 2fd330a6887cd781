import { describe, expect, test } from "vitest";
import { LIMITS } from "../../../../src/classroom/api/limits";
import type { StoredProgress } from "../../../../src/shared/storage/stores";
import { FILE_LIMIT } from "../../../../src/course/workspace/workspace";
import { PORTS } from "../../../class/small-site";
import { base64, failedCheck, join, progressIn, resume, typed, type Joined } from "../../../class/students";
import { openClass } from "./test-class";

const lesson = PORTS;

async function twoComputers() {
    const room = await openClass();
    const lab = await join(room, "Ada");
    return { room, lab, home: await resume(room, lab.personalCode) };
}

const save = async ({ client }: Joined, progress: StoredProgress, base: string | null = null) =>
    (await client.call("save", { lesson: progress.lesson, progress: { progress, base } })).progress!;

const put = async ({ client }: Joined, path: string, text: string | null, base: string | null = null, into = lesson) =>
    (await client.call("save", { lesson: into, files: [{ path, content: text === null ? null : base64(text), base }] }))
        .files[0]!;

const revisionIn = (outcome: object): string => (outcome as { revision: string }).revision;

describe("saving progress", () => {
    test("a request that is sent again adds nothing", async () => {
        const { room, lab } = await twoComputers();
        const request = {
            lesson,
            progress: { progress: progressIn(lesson, { port: 5 }), base: null },
            files: [{ path: "a.txt", content: base64("a"), base: null }],
            transcript: [typed("ls", 1), failedCheck("stop", 2)],
        };
        const first = await lab.client.call("save", request);
        const { results } = await room.snapshot();
        room.clock.now += 60_000;
        expect((await lab.client.call("save", request)).files).toEqual(first.files);
        expect((await lab.client.call("load", { lesson })).transcript).toEqual(request.transcript);
        expect((await room.snapshot()).results).toEqual(results);
    });

    test("a stale computer adds its passes and overwrites nothing", async () => {
        const { lab, home } = await twoComputers();
        const { revision } = await save(lab, progressIn(lesson, {}));
        await save(lab, progressIn(lesson, { port: 5 }, { answers: { port: "80" } }), revision);
        const stale = progressIn(lesson, { stop: 6 }, { answers: { port: "443" } });
        for (const _ of ["first", "repeated"]) {
            const { progress } = await save(home, stale, revision);
            expect([Object.keys(progress.passed), progress.answers]).toEqual([["port", "stop"], { port: "80" }]);
        }
    });

    test("a computer that missed a response keeps its newer answer", async () => {
        const { lab } = await twoComputers();
        await save(lab, progressIn(lesson, {}, { answers: { port: "443" } }));
        const { progress } = await save(lab, progressIn(lesson, {}, { answers: { port: "80" } }));
        expect(progress.answers).toEqual({ port: "80" });
    });

    test("a reset reaches the other computer, and takes neither points nor help off the record", async () => {
        const { room, lab, home } = await twoComputers();
        const { revision } = await save(lab, progressIn(lesson, { port: 5 }, { hintsShown: { port: 2 } }));
        await save(lab, progressIn(lesson, {}), revision);
        const { progress } = await home.client.call("load", { lesson });
        expect(progress!.progress.passed).toEqual({});
        expect(progress!.progress.help).toMatchObject({ port: { hints: 2 } });
        expect((await room.snapshot()).results).toMatchObject([{ earned: 1.6 }]);
    });

    test("points come from the instructor's copy of the lesson", async () => {
        const { room, lab } = await twoComputers();
        const forged = {
            points: { port: 1000 },
            scoring: { hint: 0, solution: 0, wrongGuess: 0 },
            hintsShown: { port: 1 },
        };
        await save(lab, progressIn(lesson, { port: 5, invented: 5 }, forged));
        await save(lab, progressIn(lesson, { stop: 5 }, { version: 7 }));
        await save(lab, progressIn("@imported/some/lesson", { port: 5 }));
        const { results } = await room.snapshot();
        expect(results).toMatchObject([{ lesson, earned: 1.8, possible: 3 }]);
        expect(Object.keys(results[0]!.steps)).toEqual(["port"]);
    });

    test("a refused save leaves nothing behind, and spares the others of its commit", async () => {
        const { lab, home } = await twoComputers();
        const huge = progressIn(lesson, {}, { answers: { port: "x".repeat(LIMITS.progressBytes) } });
        const [refused, saved] = await Promise.allSettled([
            lab.client.call("save", {
                lesson,
                progress: { progress: huge, base: null },
                transcript: [typed("lost", 1)],
            }),
            home.client.call("save", { lesson, transcript: [typed("kept", 2)] }),
        ]);
        expect([refused, saved]).toMatchObject([{ reason: { code: "class.quota" } }, { status: "fulfilled" }]);
        expect(await lab.client.call("load", { lesson })).toEqual({
            progress: null,
            files: [],
            transcript: [typed("kept", 2)],
        });
    });

    test("a student has a limited number of lessons", async () => {
        const { room, lab } = await twoComputers();
        for (let index = 0; index < LIMITS.lessons; index++, room.clock.now += 1_000)
            await lab.client.call("save", { lesson: `many/l${index}` });
        await expect(lab.client.call("save", { lesson })).rejects.toMatchObject({ code: "class.quota" });
    });
});

describe("saving files", () => {
    test("returns every byte, in as many responses as it takes", async () => {
        const { lab, home } = await twoComputers();
        const contents = { empty: "", "dir/ü 🐳.bin": base64(Buffer.alloc(FILE_LIMIT, 0xfe)), zero: base64("\0\0") };
        const files = Object.entries(contents).map(([path, content]) => ({ path, content, base: null }));
        await lab.client.call("save", { lesson, files });
        const first = await home.client.call("files", { lesson, paths: ["missing", ...Object.keys(contents)] });
        expect(first.remaining).toEqual(["zero"]);
        const second = await home.client.call("files", { lesson, paths: first.remaining });
        expect(Object.fromEntries([...first.files, ...second.files].map(one => [one.path, one.content]))).toEqual(
            contents,
        );
    });

    test("a stale computer neither overwrites nor deletes, and an edit wins over a deletion", async () => {
        const { lab, home } = await twoComputers();
        const old = revisionIn(await put(lab, "app.py", "one"));
        const revision = revisionIn(await put(lab, "app.py", "two", old));
        for (const [text, base] of [
            ["stale", old],
            [null, old],
            ["new", null],
        ] as const)
            expect(await put(home, "app.py", text, base)).toEqual({ status: "conflict", path: "app.py", revision });
        expect(await put(lab, "app.py", null, revision)).toMatchObject({ status: "saved", revision: null });
        expect(await put(home, "app.py", "edited", old)).toMatchObject({ status: "saved" });
    });

    test("refuses a bad name or content, and saves the rest", async () => {
        const { lab } = await twoComputers();
        const bad = ["../x", "/x", "a\\b", "a\0b", "\ud800", ""].map(path => ({ path, content: "", base: null }));
        const files = [
            ...bad,
            { path: "b", content: "not base64!", base: null },
            { path: "c", content: "", base: null },
        ];
        const outcomes = (await lab.client.call("save", { lesson, files })).files.map(one => one.status);
        expect(outcomes).toEqual([...Array<string>(7).fill("refused"), "saved"]);
    });

    test("a student's files have a quota, which stops neither their results nor a classmate", async () => {
        const { room, lab } = await twoComputers();
        const large = "x".repeat(FILE_LIMIT);
        const statuses = [];
        for (let index = 0; index < 53; index++, room.clock.now += 2_000)
            statuses.push((await put(lab, `f${index}`, large, null, `big/l${Math.floor(index / 21)}`)).status);
        // 20 MB in each lesson, 50 MB in all
        expect(statuses.flatMap((status, index) => (status === "refused" ? [index] : []))).toEqual([20, 41, 52]);
        expect((await save(lab, progressIn(lesson, { port: 5 }))).progress.passed).toHaveProperty("port");
        expect(await put(await join(room, "Bo"), "f", large)).toMatchObject({ status: "saved" });
    });
});

describe("saving a transcript", () => {
    test("keeps the newest entries in order, whichever computer sends them when", async () => {
        const { lab, home } = await twoComputers();
        const { entriesPerRequest: size, transcriptEntries: most } = LIMITS;
        const batch = (from: number) => Array.from({ length: size }, (_, index) => typed("ls", from + index));
        for (let from = most; from >= 0; from -= size)
            await lab.client.call("save", { lesson, transcript: batch(from) });
        await home.client.call("save", { lesson, transcript: batch(0) });
        const { transcript } = await home.client.call("load", { lesson });
        expect(transcript.map(entry => entry.at)).toEqual(Array.from({ length: most }, (_, index) => size + index));
    });

    test("cuts long texts, and drops old entries beyond its size", async () => {
        const { lab } = await twoComputers();
        const long = (from: number) =>
            Array.from({ length: 200 }, (_, index) => typed("x".repeat(5_000), from + index));
        for (const from of [0, 200]) await lab.client.call("save", { lesson, transcript: long(from) });
        const { transcript } = await lab.client.call("load", { lesson });
        expect(transcript.at(-1)).toEqual(typed("x".repeat(LIMITS.transcriptText), 399));
        expect(JSON.stringify(transcript).length / LIMITS.transcriptBytes).toBeCloseTo(1, 1);
    });
});
