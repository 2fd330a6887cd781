import { expect, test } from "vitest";
import { triedText } from "../../../../src/authoring/preview/tried-text";
import type { Tried } from "../../../../src/course/runner/author";

const log = Array.from({ length: 30 }, (_, index) => `line ${index + 1}`).join("\n");
const tried: Tried[] = [
    {
        result: { kind: "http", describes: "the shop answers", result: { status: "pass", message: "It answers." } },
        seen: [{ asked: 'docker.containers.logs("shop")', answer: log }],
    },
];

test("results come last, below the last ten lines of a log", () => {
    const text = triedText(tried);
    expect(text).toMatch(/20 lines before[^]*line 21\n[^]*line 30\n[^]*PASS {2}http[^]*1 of 1 check passed\.$/);
    expect(text).not.toContain("line 20\n");
});

test("everything with --all", () => expect(triedText(tried, true)).toContain("line 1\n"));
