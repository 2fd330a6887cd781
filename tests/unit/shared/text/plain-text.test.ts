import { expect, test } from "vitest";
import { plainText } from "../../../../src/shared/text/plain-text";

test.each([
    ["\x1b[31mERROR\x1b[0m: no\r\n", "ERROR: no\n"],
    ["10 %\r50 %\r100 %\r\ndone", "100 %\ndone"],
    ["\x1b]0;title\x07$ ls", "$ ls"],
    ["^C\x07", "^C"],
])("%j is %j", (received, text) => expect(plainText(received)).toBe(text));
