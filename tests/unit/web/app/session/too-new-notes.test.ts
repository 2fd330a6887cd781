import { expect, test, vi } from "vitest";
import type { Agent, Pty } from "../../../../../src/machine/agent/agent";
import { Shell } from "../../../../../src/machine/agent/shell";
import { encodeText, type Bytes } from "../../../../../src/shared/bytes/bytes";
import { withTooNewNotes } from "../../../../../src/web/app/session/too-new-notes";

const mark = (text: string): string => `\x1b]633;${text}\x07`;
const START = mark("C") + mark("E;docker;nonce");
const end = (code: number): string => mark(`D;${code};nonce`);

const VERSIONS = "docker-buildx\t0.13.1+ds1-3\ndocker-cli\t26.1.5+dfsg1-9\ndocker-compose\t2.26.1-4\n";
const note = (names: string): string =>
    `\x1b[2mCheck the spelling of ${names}. If it is right, you may need a newer version: this sandbox has Docker 26.1.5, Compose 2.26.1 and Buildx 0.13.1.\x1b[0m\r\n`;

const answer = async () => ({ code: 0, stdout: VERSIONS, stderr: "" });

function shown(chunks: string[], exec: () => Promise<unknown> = answer): Promise<string> {
    const output = new ReadableStream<Bytes>({
        start(controller) {
            for (const chunk of chunks) controller.enqueue(encodeText(chunk));
            controller.close();
        },
    });
    const shell = new Shell({ output, exit: new Promise(() => undefined) } as Pty, "nonce");
    return new Response(withTooNewNotes(shell, { exec: exec as Agent["exec"] })).text();
}

test.each([
    [[`${START}unknown flag: --new\r\n${end(125)}$ `]],
    [[START, "unknown flag: --new\r\n", end(125), "$ "]],
    [[START, "unknown flag: --n", `ew\r\n${end(125)}`, "$ "]],
])("the note comes once, between the error and the prompt: %j", async chunks => {
    expect(await shown([...chunks, "ls\r\n"])).toBe(`unknown flag: --new\r\n${note("`--new`")}$ ls\r\n`);
});

test.each([
    ["`a` and `b`", "validating /workspace/compose.yaml: services.web additional properties 'a', 'b' not allowed"],
    ["`a`", "validating /workspace/compose.yaml: services.web Additional property a is not allowed"],
    ["`services.web.action`", "validating compose.yaml: services.web.action value must be one of 'sync', 'rebuild'"],
    ["`parents`", "ERROR: failed to solve: dockerfile parse error on line 2: unknown flag: parents"],
    ["`debug`", "docker: 'debug' is not a docker command."],
])("%s is named after: %s", async (names, error) => {
    expect(await shown([`${START}${error}\r\n${end(1)}$ `])).toContain(note(names));
});

test.each([
    ["unknown flag: --new", 0],
    ["error: unknown flag: --of-kubectl", 1],
    ["No such container: web", 1],
])("the guest is not asked after %j with status %i", async (printed, code) => {
    const exec = vi.fn(answer);
    expect(await shown([`${START}${printed}\r\n${end(code)}$ `], exec)).toBe(`${printed}\r\n$ `);
    expect(exec).not.toHaveBeenCalled();
});

test("a guest that does not answer costs no output", async () => {
    const gone = () => Promise.reject(new Error("gone"));
    expect(await shown([`${START}unknown flag: --new\r\n${end(1)}$ `], gone)).toBe("unknown flag: --new\r\n$ ");
});
