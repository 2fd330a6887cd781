import { expect, test } from "vitest";
import { PromptKeys } from "../../../../src/machine/agent/prompt-keys";

/** Among keys: the shell prints its prompt here. */
const PROMPT = "<prompt>";
const paste = (text: string) => `\x1b[200~${text}\x1b[201~`;
const BOTH = paste("one\rtwo");

test.each([
    ["a typed line", "onw\x7fe\r", "one", "one"],
    ["a pasted line that is edited", `${paste("onw")}\x7fe\r`, "one", "one"],
    ["pasted lines", `${BOTH}\r`, "one", "one\ntwo"],
    ["pasted lines with text typed around them", `time ${BOTH} three\r`, "time one", "time one\ntwo three"],
    ["pasted lines after Ctrl+U", `\x15${BOTH}\r`, "one", "one\ntwo"],
    ["pasted lines after Ctrl+E and Ctrl+U", `\x05\x15${BOTH}\r`, "one", "one\ntwo"],
    ["pasted lines that Ctrl+U removes", `${BOTH}\x15one\r`, "one", undefined],
    ["pasted lines that are edited", `${BOTH}\x7f\r`, "one", undefined],
    ["one command with backslashes that is edited", `${paste("one \\\r-a")}\x7fb\r`, "one -b", "one -b"],
    ["a paste that ends an open command", `{\r${paste("}\rtwo\rthree")}\r`, "{\n}", "{\n}\ntwo\nthree"],
    ["a prompt after Enter", `${BOTH}\r${PROMPT}`, "one", "one\ntwo"],
    ["a prompt before Enter", `${BOTH}${PROMPT}\r`, "one", "one\ntwo"],
    ["keys typed ahead", `${BOTH}\rls\r`, "one", "one\ntwo"],
    ["keys typed ahead after a prompt", `${BOTH}\r${PROMPT}ls`, "one", "one\ntwo"],
    ["a line after a cancelled paste", `${paste("rm a\rrm b")}\x03${PROMPT}one\r`, "one", "one"],
    ["a paste after a syntax error", `)\r${PROMPT}${BOTH}\r${PROMPT}`, "one", "one\ntwo"],
])("what runs: %s", (_what, typed, reported, whole) => {
    const keys = new PromptKeys();
    for (const part of typed.split(PROMPT)) {
        keys.prompted();
        keys.typed(part);
    }
    expect(keys.wholeCommand(reported)).toBe(whole);
});
