// @vitest-environment happy-dom
import { Terminal } from "@xterm/xterm";
import { expect, test } from "vitest";
import { newShell } from "../../../../../src/web/ui/terminal/new-shell";

test.each([
    ["a prompt", ""],
    ["a full-screen program", "\x1b[?1049h\x1b[9;9Hnano"],
])("a new shell begins below what the screen showed, after %s", async (_, program) => {
    const terminal = new Terminal();
    await new Promise<void>(parsed => terminal.write(`one\r\ntwo\r\n$${program}${newShell("ended")}new`, parsed));
    const lines = [0, 1, 2, 3, 4].map(row => terminal.buffer.active.getLine(row)?.translateToString(true));
    expect(lines).toEqual(["one", "two", "$", "A new shell.", "new"]);
    terminal.dispose();
});
