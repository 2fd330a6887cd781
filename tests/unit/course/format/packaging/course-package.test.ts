import { gzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import {
    PACKAGE_LIMIT,
    readPackage,
    UNPACKED_LIMIT,
    writePackage,
} from "../../../../../src/course/format/packaging/course-package";
import { course } from "../fixture";

const about = "id: lab\ntitle: The lab\nsummary: What it is.\n";
const gzipped = (content: unknown) => new Blob([gzipSync(JSON.stringify(content))]);
const packed = (files: Record<string, unknown>) => gzipped({ format: "drydock-course", version: 1, files });

describe("a packed course", () => {
    test("comes back as it was, bytes and text", async () => {
        const bytes = Uint8Array.from({ length: 20_000 }, (_, index) => index % 256);
        const files = course()
            .set("lessons/course.yaml", about)
            .set("lessons/02-images/01-small/start/logo.png", bytes)
            .set("lessons/02-images/01-small/start/ü.txt", "ünïcode 🚢");
        const opened = await readPackage(new Blob([await writePackage(files)]));
        expect(new Map(opened.files)).toEqual(files);
        expect(opened.about).toMatchObject({ id: "lab", title: "The lab" });
    });

    test.each<[string, Blob]>([
        ["an empty file", new Blob([])],
        ["a file that is not compressed", new Blob(['{"format":"drydock-course"}'])],
        ["one that is cut off", new Blob([gzipSync(JSON.stringify({ files: {} })).subarray(0, 20)])],
        ["bytes that are no text", new Blob([gzipSync(Buffer.from([0xff, 0xfe, 0xfd]))])],
        ["text that is no JSON", new Blob([gzipSync("{")])],
        ["another kind of file", gzipped({ format: "else", version: 1, files: {} })],
        ["a path that leads out", packed({ "course.yaml": about, "../x": "" })],
        ["a path from the root", packed({ "course.yaml": about, "/etc/passwd": "" })],
        ["a path with an empty part", packed({ "course.yaml": about, "a//b": "" })],
        ["a path of another system", packed({ "course.yaml": about, "a\\..\\b": "" })],
        ["a file where a folder is", packed({ "course.yaml": about, a: "", "a/b": "" })],
        ["content that is none", packed({ "course.yaml": about, a: 7 })],
        ["bytes that are not in base64", packed({ "course.yaml": about, a: { base64: "*" } })],
    ])("%s is damaged", async (_name, file) => {
        await expect(readPackage(file)).rejects.toMatchObject({ code: "course.damaged" });
    });

    test.each([
        ["no course.yaml", {}, "has no course.yaml"],
        ["a course.yaml with a mistake", { "course.yaml": `${about}gate: maybe\n` }, "a mistake in line 4"],
    ])("with %s it is refused", async (_name, files, words) => {
        await expect(readPackage(packed(files))).rejects.toMatchObject({
            code: "course.broken",
            message: expect.stringContaining(words) as string,
        });
    });

    test(
        "a large file is not even read, and one that unpacks to too much is given up on the way",
        { timeout: 60_000 },
        async () => {
            const large = { size: PACKAGE_LIMIT + 1 } as Blob;
            await expect(readPackage(large)).rejects.toMatchObject({ code: "course.too-large" });
            const bomb = new Blob([gzipSync(Buffer.alloc(UNPACKED_LIMIT + 1_000_000, " "))]);
            expect(bomb.size).toBeLessThan(100_000);
            await expect(readPackage(bomb)).rejects.toMatchObject({ code: "course.too-large" });
        },
    );

    test("a course above the limit is not packed", async () => {
        const files = course().set("lessons/02-images/01-small/start/big", "x".repeat(UNPACKED_LIMIT));
        await expect(writePackage(files)).rejects.toMatchObject({ code: "course.too-large" });
    });
});
