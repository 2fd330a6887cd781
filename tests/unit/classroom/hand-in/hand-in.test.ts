import { gunzipSync, gzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { encodeText } from "../../../../src/shared/bytes/bytes";
import { noProgress, readProgress } from "../../../../src/course/runner/progress/progress";
import {
    HAND_IN_UNPACKED_LIMIT,
    readHandIn,
    writeHandIn,
    type HandIn,
} from "../../../../src/classroom/hand-in/hand-in";
import { recordingOrigins } from "../../../../src/classroom/hand-in/origin";
import { createMemoryStorage } from "../../../../src/shared/storage/memory";

const [OWN, FRIEND] = ["00000000000000aa", "00000000000000bb"];
const lesson = { id: "a/b", version: 1, steps: ["one", "two"].map(id => ({ id, points: 1 })) };

const handIn: HandIn = {
    student: { name: "Zoë Müller", id: "123" },
    seed: OWN,
    at: 5,
    lessons: [
        {
            id: lesson.id,
            progress: noProgress(lesson),
            transcript: [{ kind: "command", at: 1, terminal: 1, command: "ls", code: 0 }],
            files: new Map([
                ["constructor", encodeText("\ufefftext")],
                ["bin/tool", Uint8Array.of(0xff, 0)],
            ]),
            recordings: [{ seed: OWN, version: 1, events: [{ kind: "passed", at: 2, step: "one" }] }],
        },
    ],
};

const json = async () => gunzipSync(await writeHandIn(handIn)).toString();
const edited = async (from: string, to: string) => encodeText((await json()).replace(from, to));

describe("a hand-in", () => {
    test("is read as it was written, also decompressed", async () => {
        expect(await readHandIn(await writeHandIn(handIn))).toEqual(handIn);
        expect(await readHandIn(encodeText(`\ufeff${await json()}\r\n`))).toEqual(handIn);
    });

    test.each<[string, string, () => Promise<Uint8Array>]>([
        ["cut short", "damaged", async () => (await writeHandIn(handIn)).slice(0, -9)],
        ["with a wrong checksum", "damaged", async () => (await writeHandIn(handIn)).fill(1, -8, -4)],
        ["with a path outside the workspace", "damaged", () => edited("bin/tool", "../tool")],
        ["nested deeply", "damaged", () => edited('"passed":{}', `"passed":${"[".repeat(1e5)}${"]".repeat(1e5)}`)],
        ["of a later version", "newer", () => edited('"version":1', '"version":2')],
        [
            "that expands too far",
            "too-large",
            async () => gzipSync(Buffer.alloc(HAND_IN_UNPACKED_LIMIT + 1), { level: 1 }),
        ],
        ["that is another file", "other-file", async () => encodeText("%PDF-1.7")],
    ])("%s is refused", async (_, code, bytes) => {
        await expect(readHandIn(new Uint8Array(await bytes()))).rejects.toMatchObject({ code: `hand-in.${code}` });
    });
});

test("a pass keeps its origin when another browser reads and saves it", async () => {
    const { progress } = createMemoryStorage();
    await recordingOrigins(progress, FRIEND).save({ ...noProgress(lesson), passed: { one: { at: 1, attempts: 1 } } });
    const imported = readProgress(await progress.load(lesson.id), lesson).progress;
    await recordingOrigins(progress, OWN).save({
        ...imported,
        passed: { ...imported.passed, two: { at: 2, attempts: 1 } },
    });
    expect(await progress.load(lesson.id)).toMatchObject({ passed: { one: { origin: FRIEND }, two: { origin: OWN } } });
});
