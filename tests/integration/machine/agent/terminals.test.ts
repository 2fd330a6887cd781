/** Terminals that wait for their page, with the real agent. */
import { resolve } from "node:path";
import { afterEach, beforeAll, expect, test } from "vitest";
import type { Agent } from "../../../../src/machine/agent/agent";
import { connectAgent } from "../../../../src/machine/agent/connect";
import { resumeShell, Shell, type ShellEvent } from "../../../../src/machine/agent/shell";
import { until } from "../../../../src/shared/async/abort";
import { decodeText } from "../../../../src/shared/bytes/bytes";
import { buildNativeAgent, startNativeAgent } from "./native-agent";

const integration = resolve(import.meta.dirname, "../../../../vm-images/rootfs/etc/drydock/shell-integration.bash");
const size = { columns: 80, rows: 24 };

let program: string;
beforeAll(() => {
    program = buildNativeAgent();
}, 240_000);

const closes: (() => Promise<void>)[] = [];
afterEach(async () => {
    for (const close of closes.splice(0)) await close();
});

/** Pages one after the other at the same agent. */
function visits(): (page?: string) => Promise<Agent> {
    const { port, close } = startNativeAgent(program);
    closes.push(close);
    let before: Agent | undefined;
    return async page => {
        before?.close();
        return (before = await connectAgent(port, { page }));
    };
}

const openShell = async (agent: Agent, keep = "1") =>
    new Shell(
        await agent.pty({
            argv: ["bash", "--noprofile", "--rcfile", integration, "-i"],
            env: { DRYDOCK_NONCE: "native", PS1: "$ ", HISTFILE: "/dev/null" },
            keep,
            ...size,
        }),
        "native",
    );

function read(shell: Shell): { text: string } {
    const seen = { text: "" };
    void (async () => {
        for await (const bytes of shell.output) seen.text += decodeText(bytes);
    })().catch(() => undefined); // the page goes away
    return seen;
}

const happens = (what: string, look: () => boolean) =>
    until(() => (look() ? true : undefined), { every: 10, timeout: 30_000, what });

test("a shell goes on with folder and variables for the same page", { timeout: 60_000 }, async () => {
    const visit = visits();
    const shell = await openShell(await visit("me"));
    read(shell);
    await shell.run("cd /usr; kept=yes");
    const { memory } = shell;
    const again = await resumeShell(await visit("me"), { keep: "1", ...size }, memory);
    expect(again.state.state).toEqual({ kind: "prompt" });
    read(again);
    expect(await again.run("echo $PWD $kept")).toEqual({ code: 0, output: "/usr yes\r\n" });
});

test("a page that was kept earlier gets what it has missed, with its events", { timeout: 60_000 }, async () => {
    const visit = visits();
    const shell = await openShell(await visit("me"));
    const first = read(shell);
    await shell.run("true");
    await shell.write("echo one; read -r line; echo got $line\r");
    await happens("the command runs", () => first.text.includes("one\r\n"));
    const { memory } = shell;
    expect(memory.state).toEqual({ kind: "running", command: "echo one; read -r line; echo got $line" });
    await shell.write("two\r");
    await happens("the command ends", () => shell.state.state.kind === "prompt");
    const again = await resumeShell(await visit("me"), { keep: "1", ...size }, memory);
    const events: ShellEvent[] = [];
    again.events.listen(event => events.push(event));
    const second = read(again);
    await happens("the prompt", () => again.state.state.kind === "prompt");
    expect(second.text).toMatch(/^two\r\ngot two\r\n/);
    expect(events).toEqual([
        { kind: "commandEnded", command: "echo one; read -r line; echo got $line", code: 0 },
        { kind: "prompt" },
    ]);
});

test("another page's terminals are not there", { timeout: 60_000 }, async () => {
    const visit = visits();
    const shell = await openShell(await visit("me"));
    read(shell);
    await shell.run("true");
    const { memory } = shell;
    for (const page of ["somebody", undefined])
        await expect(resumeShell(await visit(page), { keep: "1", ...size }, memory)).rejects.toMatchObject({
            code: "agent.not-found",
        });
});
