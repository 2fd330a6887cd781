import { expect, test } from "vitest";
import { parseRequest, parseSetup } from "../../../../../src/web/app/embed/messages";
import { dedent } from "../../../../../src/web/embed/markup";

const setup = { theme: "dark", files: [["a", "b"]], editor: true, preview: "80/a", lesson: "@own/week-1/intro" };
const MEBIBYTE = "x".repeat(1 << 20);
const badInput = expect.objectContaining({ code: "embed.bad-input" });

test("a setup is taken without unknown fields, and only in this version", () => {
    expect(parseSetup({ drydock: 1, setup: { ...setup, native: "secret" } })).toEqual(setup);
    expect(() => parseSetup({ drydock: 2, setup })).toThrow(expect.objectContaining({ code: "embed.outdated" }));
    expect(() => parseSetup("text")).toThrow(badInput);
});

test.each([
    ["a path as a lesson", { lesson: "../class/load" }],
    ["an address as a lesson", { lesson: "//example.org/a" }],
    ["an address as a preview", { preview: "https://example.org" }],
    ["a file over the limit in bytes", { files: [["a", "é".repeat(600_000)]] }],
    ["too many files", { files: Array(2_001).fill(["a", ""]) }],
    ["too much in all", { files: Array(21).fill(["a", MEBIBYTE]) }],
    ["a long command", { command: MEBIBYTE }],
])("a setup is refused: %s", (_name, fields) => {
    expect(() => parseSetup({ drydock: 1, setup: { ...setup, ...fields } })).toThrow(badInput);
});

test.each([
    ["nothing", null],
    ["another kind", { kind: "constructor" }],
    ["no text", { kind: "write", path: "a", content: {} }],
    ["an empty command", { kind: "exec", command: " " }],
    ["a thousandth terminal", { kind: "run", command: "ls", terminal: 1_000 }],
    ["no port", { kind: "preview", port: 70_000 }],
    ["another host", { kind: "preview", port: 80, path: "@example.org" }],
])("a request is refused: %s", (_name, request) => {
    expect(() => parseRequest(request)).toThrow(badInput);
});

test.each([
    ["\n    services:\n      web:\n\n    x: 1\n  ", "services:\n  web:\n\nx: 1\n"],
    ["FROM busybox", "FROM busybox\n"],
    ["", "\n"],
])("the file %j is %j", (written, file) => expect(dedent(written)).toBe(file));
