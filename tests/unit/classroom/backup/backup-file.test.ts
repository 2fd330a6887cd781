import { gunzipSync, gzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { readBackup, writeBackup, type Backup } from "../../../../src/classroom/backup/backup-file";
import { encodeText } from "../../../../src/shared/bytes/bytes";

const backup: Backup = {
    createdAt: 1_768_478_400_000,
    seed: "0123456789abcdef",
    lessons: [
        {
            id: "@my-course/images/flask",
            progress: { lesson: "@my-course/images/flask", version: 1 },
            files: new Map([
                ["app.py", encodeText("\uFEFFprint('größe')\r\n")],
                ["data/raw.bin", new Uint8Array([0, 255, 254])],
                ["constructor", encodeText("")],
            ]),
        },
        { id: "playground" },
    ],
};

const bytes = async (): Promise<Buffer> => Buffer.from(await (await writeBackup(backup)).arrayBuffer());
const blob = (content: Uint8Array | string): Blob =>
    new Blob([typeof content === "string" ? content : new Uint8Array(content)]);
const edited = async (change: object): Promise<Blob> =>
    blob(JSON.stringify({ ...JSON.parse(gunzipSync(await bytes()).toString()), ...change }));
const withFile = (path: string, content: unknown) => ({ lessons: [{ id: "a/b", files: [{ path, content }] }] });

describe("the backup file", () => {
    test("gives back every byte", async () => {
        expect(await readBackup(await writeBackup(backup))).toEqual(backup);
    });

    test("is also read decompressed, with a byte order mark", async () => {
        expect(await readBackup(blob(`\uFEFF${gunzipSync(await bytes()).toString()}\r\n`))).toEqual(backup);
    });

    test("is refused when it is cut off or a bit has flipped", async () => {
        const whole = await bytes();
        const flipped = Buffer.from(whole);
        flipped[whole.length - 6]! ^= 1;
        for (const content of [whole.subarray(0, -20), flipped, gunzipSync(whole).subarray(0, -5)])
            await expect(readBackup(blob(content))).rejects.toMatchObject({ code: "backup.damaged" });
    });

    test.each([
        ["a path that leaves the workspace", withFile("../x", "")],
        ["bad base64", withFile("x", { base64: "!" })],
        ["a key of set-aside data", { lessons: [{ id: "a/b~before-reset" }] }],
        ["a lesson twice", { lessons: [{ id: "a/b" }, { id: "a/b" }] }],
        ["no seed", { seed: "" }],
    ])("is refused with %s", async (_what, change) => {
        await expect(readBackup(await edited(change))).rejects.toMatchObject({ code: "backup.damaged" });
    });

    test("of a newer version is named as such", async () => {
        const file = await edited({ version: 2, lessons: "elsewhere" });
        await expect(readBackup(file)).rejects.toMatchObject({ code: "backup.newer" });
    });

    test("is told from other files", async () => {
        for (const content of ["", "null", "name,grade\n", gzipSync('{"format":"drydock-course","version":1}')])
            await expect(readBackup(blob(content))).rejects.toMatchObject({ code: "backup.not-a-backup" });
    });

    test("has a limit before and after decompression", async () => {
        for (const content of [" ".repeat(2_000), gzipSync(" ".repeat(100_000))])
            await expect(readBackup(blob(content), 1_000)).rejects.toMatchObject({ code: "backup.too-large" });
    });
});
