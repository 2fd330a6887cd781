/** The terminal of `solve --prose` on a real bash with the image's integration. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterEach, beforeAll, beforeEach, expect, test } from "vitest";
import { connectAgent } from "../../../../src/machine/agent/connect";
import { Shell } from "../../../../src/machine/agent/shell";
import { until } from "../../../../src/shared/async/abort";
import { decodeText } from "../../../../src/shared/bytes/bytes";
import { proseTerminal, type ProseTerminal } from "../../../../src/authoring/solver/prose/terminal";
import { buildNativeAgent, startNativeAgent } from "../../machine/agent/native-agent";

const integration = resolve(import.meta.dirname, "../../../../vm-images/rootfs/etc/drydock/shell-integration.bash");

let program: string;
beforeAll(() => {
    program = buildNativeAgent();
}, 240_000);

let folder: string;
let shell: Shell;
let seen: string;
let terminal: ProseTerminal;
let close: () => Promise<void>;
beforeEach(async () => {
    folder = mkdtempSync(join(tmpdir(), "drydock-prose-"));
    const native = startNativeAgent(program);
    close = native.close;
    const agent = await connectAgent(native.port);
    const pty = await agent.pty({
        argv: ["bash", "--noprofile", "--rcfile", integration, "-i"],
        env: { DRYDOCK_NONCE: "native", PS1: "$ ", HISTFILE: "/dev/null" },
        cwd: folder,
        columns: 80,
        rows: 24,
    });
    shell = new Shell(pty, "native");
    seen = "";
    const read = new WritableStream<Uint8Array>({ write: bytes => void (seen += decodeText(bytes)) });
    shell.output.pipeTo(read).catch(() => undefined); // ends with the agent
    terminal = proseTerminal(shell, 60_000);
});
afterEach(async () => {
    await close();
    rmSync(folder, { recursive: true });
});

const typed = async (text: string) => (await terminal.type(text)).map(({ command, code }) => [command, code]);

test("one command", { timeout: 60_000 }, async () => {
    expect(await terminal.type("echo one; (exit 3)\n")).toEqual([
        { command: "echo one; (exit 3)", code: 3, output: "one\r\n" },
    ]);
});

test(
    "several lines are commands of their own, each with its status; the shell stays the same",
    { timeout: 60_000 },
    async () => {
        expect(await typed("cd /\nfalse\nx=5\n")).toEqual([
            ["cd /", 0],
            ["false", 1],
            ["x=5", 0],
        ]);
        expect(await terminal.type('echo "$PWD $x"')).toMatchObject([{ code: 0, output: "/ 5\r\n" }]);
    },
);

test("a command over several lines is one", { timeout: 60_000 }, async () => {
    const commands = await terminal.type("for i in 1 2; do\n  echo $i\ndone\ncat <<END\nthree\nEND\necho \\\n  four\n");
    expect(commands.map(({ code }) => code)).toEqual([0, 0, 0]);
});

test("a command that goes on is left running, and interrupted", { timeout: 60_000 }, async () => {
    expect(await terminal.start("echo $((40 + 2)); sleep 1000")).toEqual([]);
    expect(shell.state.state.kind).toBe("running");
    await until(() => (seen.includes("42") ? true : undefined), { every: 10, timeout: 30_000, what: "the output" });
    expect(await terminal.interrupt()).toEqual([]);
    expect(await typed("true")).toEqual([["true", 0]]);
    expect(await terminal.interrupt()).toEqual([]); // nothing was started
});

test("one that has ended by itself says so when it is to be interrupted", { timeout: 60_000 }, async () => {
    await terminal.start("exit_at_once_with() { return $1; }; exit_at_once_with 4");
    await shell.run("true"); // at the prompt, so the other one has ended
    expect(await terminal.interrupt()).toMatchObject([{ code: 4 }]);
});

test("one that does not end is an error that says what to do", { timeout: 60_000 }, async () => {
    const impatient = proseTerminal(shell, 50);
    await expect(impatient.type("sleep 1000")).rejects.toMatchObject({
        code: "solve.goes-on",
        message: expect.stringContaining("sleep 1000") as string,
        advice: expect.stringContaining('"stays"') as string,
    });
});

test("a last command that reads all waiting input does not hang the block", { timeout: 60_000 }, async () => {
    const commands = await terminal.type("echo one\necho two; read -r -t 0.3 rest; true");
    expect(commands).toMatchObject([{ output: "one\n" }, { output: "two\n" }]);
    expect(commands.some(({ tookInput }) => tookInput)).toBe(false);
});

test("a command that takes the next line as its input is reported", { timeout: 60_000 }, async () => {
    const commands = await proseTerminal(shell, 60_000, 200).type("read -r -t 1 taken; true\necho lost");
    expect(commands).toMatchObject([{ command: "read -r -t 1 taken; true", tookInput: true }]);
});

test("an attempt that does not end is interrupted", { timeout: 60_000 }, async () => {
    expect(await terminal.attempt("sleep 1000", 500)).toMatchObject([{ code: 130 }]);
});

test.each(["{ echo one; } > out", "for word in one; do echo $word; done &> out", "if true; then echo one; fi >> out"])(
    "`%s` is reported, and its file gets none of the shell's marks",
    async line => {
        expect(await shell.run(line)).toMatchObject({ code: 0 });
        expect(readFileSync(join(folder, "out"), "utf8")).toBe("one\n");
    },
);
