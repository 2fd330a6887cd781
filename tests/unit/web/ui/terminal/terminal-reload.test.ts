// @vitest-environment happy-dom
/** A terminal across a reload, with the real shell client and the real screen, which draws later than the page reads. */
import { expect, onTestFinished, test, vi } from "vitest";
import type { Pty } from "../../../../../src/machine/agent/agent";
import { Shell, type ShellMemory } from "../../../../../src/machine/agent/shell";
import { encodeText, type Bytes } from "../../../../../src/shared/bytes/bytes";
import { plainText } from "../../../../../src/shared/text/plain-text";
import { Screen } from "../../../../../src/web/ui/terminal/screen";
import { TerminalTab, type TerminalMemory } from "../../../../../src/web/ui/terminal/terminal-tab.svelte";
import { FakeSandbox, makeLesson, makeStep, makeWorkbench } from "../fakes";

const mark = (text: string): string => `\x1b]633;${text}\x07`;
const PROMPT = `${mark("A")}# ${mark("B")}`;

/** What the guest's terminal prints, piece by piece. */
const OUTPUT = [PROMPT, "make\r\n", mark("C") + mark("E;make;nonce"), "built\r\n", mark("D;0;nonce"), PROMPT, "next"];

interface Page {
    tab: TerminalTab;
    /** The starts and ends of commands that the shell has reported. */
    events: string[];
}

/** A page whose guest has printed `pieces`. As the agent does, it sends those that `memory` has not seen. */
async function load(pieces: string[], memory?: TerminalMemory): Promise<Page> {
    const { settings, notices } = (await makeWorkbench(makeLesson([makeStep("one")]))).workbench;
    const events: string[] = [];
    let left = 0;
    const shellOf = (from?: ShellMemory): Shell => {
        let skip = from?.seen ?? 0;
        const unseen = pieces.map(encodeText).filter(({ byteLength }) => (skip -= byteLength) < 0);
        left = unseen.length;
        const pull = (controller: ReadableStreamDefaultController<Bytes>): void => {
            if (left > 0) controller.enqueue(unseen[unseen.length - left--]!);
        };
        const output = new ReadableStream<Bytes>({ pull }, { highWaterMark: 0 });
        const pty: Pty = { output, exit: new Promise(vi.fn()), write: vi.fn(), resize: vi.fn(), close: vi.fn() };
        const shell = new Shell(pty, "nonce", from);
        shell.events.listen(event => void (event.kind !== "prompt" && events.push(`${event.kind} ${event.command}`)));
        return shell;
    };
    const sandbox = new FakeSandbox();
    sandbox.openShell = async () => shellOf();
    sandbox.resumeShell = async (_, from) => shellOf(from);
    const parts = {
        sandbox,
        settings,
        notices,
        cluster: vi.fn(),
        saveFiles: vi.fn(),
        onLink: vi.fn(),
        onCopy: vi.fn(),
    };
    const tab = new TerminalTab(1, { ...parts, makeScreen: async options => new Screen(options) }, memory);
    onTestFinished(() => tab.close());
    void tab.start();
    // with the timers stopped, the page reads everything and the screen draws nothing
    await vi.advanceTimersByTimeAsync(0);
    expect(left).toBe(0);
    return { tab, events };
}

const moments = OUTPUT.flatMap((_, at) => [false, true].map(drawn => ({ pieces: at + 1, drawn })));

test.each(moments)(
    "a command counts and shows once: saved after $pieces pieces, drawn: $drawn",
    async ({ pieces, drawn }) => {
        vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
        onTestFinished(() => void vi.useRealTimers());
        const first = await load(OUTPUT.slice(0, pieces));
        if (drawn) await vi.runAllTimersAsync();
        const second = await load(OUTPUT, first.tab.memory(true));
        expect([...first.events, ...second.events]).toEqual(["commandStarted make", "commandEnded make"]);
        await vi.runAllTimersAsync();
        expect(plainText(second.tab.memory(true).screen).split(/\r?\n/)).toEqual(["# make", "built", "# next"]);
    },
);
