import { describe, expect, test } from "vitest";
import { decodeText, encodeText, fromBase64 } from "../../../../../src/shared/bytes/bytes";
import { DrydockError } from "../../../../../src/shared/errors";
import { readZip } from "../../../../../src/course/workspace/transfer/read-zip";
import { fileOf, overwritten, unix, withEntry, zipOf } from "./zips";

/** Made by Info-ZIP with `zip -X -fz`. */
const ZIP64 =
    "UEsDBC0AAAAAABVTml0TIyTu//////////8KABQARG9ja2VyZmlsZQEAEAANAAAAAAAAAA0AAAAAAAAARlJPTSBidXN5Ym94ClBLAQIeAy0AAAAAABVTml0TIyTuDQAAAP////8KAAwAAAAAAAEAAACkgQAAAABEb2NrZXJmaWxlAQAIAA0AAAAAAAAAUEsGBiwAAAAAAAAAHgMtAAAAAAAAAAAAAQAAAAAAAAABAAAAAAAAAEQAAAAAAAAASQAAAAAAAABQSwYHAAAAAI0AAAAAAAAAAQAAAFBLBQYAAAAAAQABAEQAAAD/////AAA=";

async function texts(zip: Uint8Array, languages?: string[]): Promise<Record<string, string>> {
    const found: Record<string, string> = {};
    for (const entry of (await readZip(fileOf(zip), languages)).entries)
        found[entry.path] = entry.kind === "file" ? decodeText(await entry.read()) : entry.kind;
    return found;
}

test("reports kinds and executable bits, and no bit where the zip has no modes", async () => {
    const zip = zipOf({
        tool: ["x", unix(0o100755)],
        text: ["x", unix(0o100644)],
        dos: "x",
        link: ["text", unix(0o120777)],
        "empty\\": "",
        marked: ["", { attrs: 0x10 }],
    });
    expect((await readZip(fileOf(zip))).entries).toMatchObject([
        { path: "tool", kind: "file", executable: true },
        { path: "text", kind: "file", executable: false },
        { path: "dos", kind: "file", executable: undefined },
        { path: "link", kind: "link" },
        { path: "empty/", kind: "folder" },
        { path: "marked", kind: "folder" },
    ]);
});

test("reads Zip64, and a zip with a comment, as GitHub's have", async () => {
    expect(await texts(fromBase64(ZIP64))).toEqual({ Dockerfile: "FROM busybox\n" });
    const commented = Uint8Array.from([...zipOf({ a: "1" }).slice(0, -2), 40, 0, ...encodeText("f".repeat(40))]);
    expect(await texts(commented)).toEqual({ a: "1" });
});

describe("names", () => {
    test.each([
        ["UTF-8 without its flag", [0xc3, 0xbc], "ja", "ü.txt", false],
        ["code page 850", [0x81, 0xe1], "de-DE", "üß.txt", true],
        ["Shift JIS that ends as a backslash does", [0x95, 0x5c], "ja-JP", "表.txt", true],
        ["GBK", [0xd6, 0xd0], "zh-CN", "中.txt", true],
        ["Big5", [0xa4, 0xa4], "zh-TW", "中.txt", true],
        ["code page 866", [0xa4, 0xa0], "ru", "да.txt", true],
    ])("in %s", async (_, bytes, language, name, guessed) => {
        const zip = await readZip(fileOf(overwritten(zipOf({ "@@.txt": "" }), "@@.", bytes)), ["en-US", language]);
        expect(zip).toMatchObject({ entries: [{ path: name }], guessed: guessed ? [name] : [] });
    });

    test.each([
        ["作业", [0xd7, 0xf7, 0xd2, 0xb5]],
        ["中文", [0xd6, 0xd0, 0xce, 0xc4]],
        ["张", [0xd5, 0xc5]],
        ["íñ", [0xa1, 0xa4]],
        ["n°a", [0x6e, 0xf8, 0x61]],
        ["Übung", [0x9a, 0x62, 0x75, 0x6e, 0x67]],
    ])("such as %s need no hint from the reader's languages", async (name, bytes) => {
        const mark = "@".repeat(bytes.length);
        const zip = overwritten(zipOf({ [`${mark}.txt`]: "" }), `${mark}.`, bytes);
        expect(await texts(zip, ["en-US"])).toEqual({ [`${name}.txt`]: "" });
    });

    test("in the Unicode path field count unless the entry was renamed", async () => {
        const checksumOfName = [193, 29, 194, 85];
        const extra = { 0x7075: Uint8Array.from([1, ...checksumOfName, ...encodeText("łą.txt")]) };
        const zip = zipOf({ "__.txt": ["1", { extra }], "new.txt": ["2", { extra }] });
        expect(await texts(zip)).toEqual({ "łą.txt": "1", "new.txt": "2" });
    });
});

describe("refuses", () => {
    const zip = zipOf({ "app.py": "print(1)\n".repeat(100) });
    const notZip = "shop.zip is not a zip, or is incomplete.";
    const damaged = '"app.py" in shop.zip is damaged.';

    test.each([
        ["an empty file", new Uint8Array(), notZip],
        ["a web page", encodeText("<!doctype html><title>Sign in</title>"), notZip],
        ["half a download", zip.slice(0, -30), notZip],
        ["a password", withEntry(zip, entry => entry.setUint16(8, 1, true)), "shop.zip has a password."],
        [
            "Deflate64",
            withEntry(zip, entry => entry.setUint16(10, 9, true)),
            "shop.zip uses a compression other than Deflate.",
        ],
        ["changed content", overwritten(zipOf({ "app.py": ["abc", { level: 0 }] }), "abc", [0x41]), damaged],
    ])("%s", async (_, bytes, message) => {
        await expect(texts(bytes)).rejects.toMatchObject({ message });
    });

    test("an entry as soon as it outgrows its stated size", async () => {
        await expect(texts(withEntry(zip, entry => entry.setUint32(24, 10, true)))).rejects.toMatchObject({
            message: damaged,
            cause: { message: "it is larger than the zip says" },
        });
    });

    test("any changed byte with a message, unless the content is still right", async () => {
        for (let at = 0; at < zip.length; at++) {
            const result = await texts(zip.with(at, zip[at]! ^ 0xff)).catch((thrown: unknown) => thrown);
            if (result instanceof DrydockError) continue;
            expect([["print(1)\n".repeat(100)], ["folder"]], `byte ${at}`).toContainEqual(
                Object.values(result as object),
            );
        }
    });
});
