// @vitest-environment happy-dom
import { render, screen, waitFor } from "@testing-library/svelte";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import type { ShellState } from "../../../../../src/machine/agent/shell";
import { clusterPlaygrounds } from "../../../../../src/course/format/playground/playground";
import { deferred } from "../../../../../src/shared/async/deferred";
import { DrydockError } from "../../../../../src/shared/errors";
import TerminalPane from "../../../../../src/web/ui/terminal/TerminalPane.svelte";
import type { TerminalMemory } from "../../../../../src/web/ui/terminal/terminal-tab.svelte";
import { expectAccessible } from "../accessible";
import Bench from "../Bench.svelte";
import { makeLesson, makeStep, makeWorkbench, shown, type Made } from "../fakes";

async function opened(options: Parameters<typeof makeWorkbench>[1] = {}): Promise<Made> {
    const made = await makeWorkbench(makeLesson([makeStep("one")]), options);
    onTestFinished(made.workbench.start());
    render(Bench, { workbench: made.workbench, show: TerminalPane });
    if (!options.state) await waitFor(() => expect(made.workbench.terminals.active?.phase).toBe("open"));
    return made;
}

/** With a way to press keys. */
async function typing(): Promise<Made & { type: (data: string) => void }> {
    let press: ((data: string) => void) | undefined;
    const made = await opened({ onScreen: options => (press = options.onData) });
    return { ...made, type: data => press!(data) };
}

/** As kept with a machine. */
const kept = (number: number, active: boolean, state: ShellState): TerminalMemory => ({
    number,
    active,
    screen: `(screen ${number})`,
    shell: { nonce: "n", seen: 3, state, started: false, endsAreSigned: true },
});

describe("terminals", () => {
    test("a command that Run types comes into view", async () => {
        const { workbench, sandbox } = await opened();
        shown.length = 0;
        await workbench.run("ls");
        await waitFor(() => expect(sandbox.shells[0]!.typed).toEqual(["ls\r"]));
        expect(shown).toEqual(["(end)"]);
    });

    test("Run waits for the engine's first start, but typed keys do not", async () => {
        const { workbench, sandbox, type } = await typing();
        const { typed } = sandbox.shells[0]!;
        sandbox.set({ kind: "ready", docker: false, fallback: undefined });
        const running = workbench.run("docker ps");
        await screen.findByText(/Runs in a moment/);
        await new Promise(resolve => setTimeout(resolve)); // the queue gets its turn
        type("\u0003");
        expect(typed).toEqual(["\u0003"]);
        sandbox.set({ kind: "ready", docker: true, fallback: undefined });
        await running;
        expect(typed).toEqual(["\u0003", "docker ps\r"]);
    });

    test("a command that is typed before the engine is up waits for it, and says so", async () => {
        const { sandbox, type } = await typing();
        const { typed } = sandbox.shells[0]!;
        sandbox.set({ kind: "ready", docker: false, fallback: undefined });
        for (const keys of ["docker ps", "\r", "ls", "\x1b[1;1R"]) type(keys);
        expect(typed).toEqual(["docker ps", "\x1b[1;1R"]);
        await screen.findByText(/The Docker engine is starting/, {}, { timeout: 20_000 });
        await expectAccessible(document.body);
        sandbox.set({ kind: "ready", docker: true, fallback: undefined });
        await waitFor(() => expect(typed.slice(2)).toEqual(["\r", "ls"]));
        await waitFor(() => expect(screen.queryByRole("status")).toBeNull());
    });

    test("Ctrl+C cancels a command that waits for the engine", async () => {
        const { sandbox, type } = await typing();
        const { typed } = sandbox.shells[0]!;
        sandbox.set({ kind: "ready", docker: false, fallback: undefined });
        for (const keys of ["docker ps", "\r", "\u0003", "ls"]) type(keys);
        sandbox.set({ kind: "ready", docker: true, fallback: undefined });
        await new Promise(resolve => setTimeout(resolve));
        expect(typed).toEqual(["docker ps", "\u0003", "ls"]);
    });

    test("a command that is typed during the warm-up waits until that has stopped", async () => {
        const { sandbox, type } = await typing();
        const { typed } = sandbox.shells[0]!;
        const stopped = deferred<void>();
        sandbox.warmUp.set("running");
        sandbox.giveWay = () => stopped.promise;
        type("docker system df\r");
        await new Promise(resolve => setTimeout(resolve));
        expect(typed).toEqual([]);
        stopped.resolve();
        await waitFor(() => expect(typed).toEqual(["docker system df\r"]));
    });

    test("a typed command waits until the editor's text is in the machine", async () => {
        const { workbench, workspace, sandbox, type } = await typing();
        const { editor } = workbench;
        const { typed } = sandbox.shells[0]!;
        await workspace.write("app.py", "old");
        await editor.show("app.py");
        const arrived = deferred<void>();
        const write = vi.spyOn(workspace, "write").mockReturnValue(arrived.promise);
        editor.edited(editor.active!, "new");
        for (const keys of ["cat app.py", "\r"]) type(keys);
        await new Promise(resolve => setTimeout(resolve));
        expect(write).toHaveBeenCalledWith("app.py", "new");
        expect(typed).toEqual(["cat app.py"]);
        arrived.resolve();
        await waitFor(() => expect(typed).toEqual(["cat app.py", "\r"]));
    });

    test("Run does not wait for an engine that has exited", async () => {
        const { workbench, sandbox } = await opened();
        const engineEnded = new DrydockError("docker.stays-away", "The engine has exited.", "Restart the machine.");
        sandbox.set({ kind: "ready", docker: false, fallback: undefined, engineEnded });
        await workbench.run("ls");
        expect(sandbox.shells[0]!.typed).toEqual(["ls\r"]);
    });

    test("those of a kept machine come back with screens and shells", async () => {
        const command = "docker run web";
        const terminals = [kept(1, false, { kind: "running", command }), kept(3, true, { kind: "prompt" })];
        const { workbench, sandbox } = await opened({ terminals });
        const { tabs, active, memory } = workbench.terminals;
        expect(tabs.map(({ number, phase, holder }) => [number, phase, holder])).toEqual([
            [1, "open", command],
            [3, "open", undefined],
        ]);
        expect(active?.number).toBe(3);
        expect(shown).toEqual(expect.arrayContaining(["(screen 1)", "(screen 3)"]));
        expect(memory.map(one => one.active)).toEqual([false, true]);
        sandbox.shells[0]!.print("more");
        await waitFor(() => expect(workbench.terminals.memory[0]!.shell?.seen).toBe(4));
    });

    test("what was being typed when the machine was kept does not become part of a command that is run", async () => {
        const { workbench, sandbox } = await opened({ terminals: [kept(1, true, { kind: "prompt" })] });
        await workbench.terminals.run("docker ps");
        expect(sandbox.shells[0]!.typed).toEqual(["\u0005\u0015", "docker ps\r"]);
        expect(workbench.notices.list).toEqual([]);
    });

    test("the prompt is empty after going back to a kept machine", async () => {
        const { sandbox } = await opened({
            terminals: [
                { ...kept(1, true, { kind: "prompt" }), emptyPrompt: true },
                { ...kept(2, false, { kind: "running", command: "cat" }), emptyPrompt: true },
            ],
        });
        expect(sandbox.shells.map(({ typed }) => typed)).toEqual([["\u0005\u0015"], []]);
    });

    test("what is typed on a kept screen before its shell is there is not lost", async () => {
        let press: ((data: string) => void) | undefined;
        const made = await makeWorkbench(makeLesson([makeStep("one")]), {
            terminals: [{ ...kept(1, true, { kind: "prompt" }), emptyPrompt: true }],
            onScreen: options => (press = options.onData),
        });
        const { sandbox } = made;
        const resume = sandbox.resumeShell.bind(sandbox);
        sandbox.resumeShell = async (...args) => {
            press!("l");
            press!("s");
            return resume(...args);
        };
        onTestFinished(made.workbench.start());
        await waitFor(() => expect(sandbox.shells[0]?.typed).toEqual(["\u0005\u0015", "l", "s"]));
    });

    test("nothing that is typed reaches the shell before a step's checkpoint; the terminal's own replies do", async () => {
        const { sandbox, type } = await typing();
        const { typed } = sandbox.shells[0]!;
        const release = sandbox.inputHold.hold();
        for (const key of ["\u0003", "l", "\x1b[1;1R", "s", "\r", "p"]) type(key);
        expect(typed).toEqual(["\x1b[1;1R"]);
        expect(release()).toBe(true);
        expect(typed.slice(1)).toEqual(["\u0003", "l", "s", "\r", "p"]);
    });

    test.each(["typed", "run"])(
        "a command that is %s says which checkpoint it waits for, and can skip it",
        async how => {
            const { workbench, sandbox, type } = await typing();
            const release = sandbox.inputHold.hold();
            if (how === "typed") type("ls\r");
            else void workbench.terminals.run("ls");
            await screen.findByText(/Saving this step's checkpoint/, {}, { timeout: 20_000 });
            await expectAccessible(document.body);
            expect(sandbox.shells[0]!.typed).toEqual([]);
            screen.getByRole("button", { name: "Skip checkpoint" }).click();
            await waitFor(() => expect(sandbox.shells[0]!.typed).toEqual(["ls\r"]));
            await waitFor(() => expect(screen.queryByRole("status")).toBeNull());
            expect(release()).toBe(false);
        },
    );

    test("a shell that had ended before is replaced, and the screen says so", async () => {
        await opened({ terminals: [{ number: 1, active: true, screen: "(press Enter for a new one)" }] });
        expect(shown.at(-1)).toContain("A new shell.");
    });

    test("a shell that the machine does not have is replaced, and the screen says so", async () => {
        const { workbench, sandbox } = await makeWorkbench(makeLesson([makeStep("one")]), {
            terminals: [kept(1, true, { kind: "prompt" })],
        });
        sandbox.waiting.clear();
        onTestFinished(workbench.start());
        await waitFor(() => expect(workbench.terminals.active?.phase).toBe("open"));
        expect(shown.at(-1)).toContain("What ran here before has exited.");
    });

    test("the start is described in words until there is a prompt", async () => {
        await opened({ state: { kind: "starting", stage: "snapshot", loaded: 18_200_000, total: 36_500_000 } });
        expect(document.body.textContent).toContain("18.2 of 36.5 MB · 50 %");
        await expectAccessible(document.body);
    });

    test("tabs open, close and move by arrow keys", async () => {
        const { workbench } = await opened();
        screen.getByRole("button", { name: "New terminal" }).click();
        await waitFor(() => expect(screen.getAllByRole("tab")).toHaveLength(2));
        const second = screen.getByRole("tab", { name: "Terminal 2" });
        expect(second.getAttribute("aria-selected")).toBe("true");
        second.focus();
        second.dispatchEvent(new KeyboardEvent("keydown", { key: "ArrowLeft", bubbles: true }));
        await waitFor(() => expect(workbench.terminals.active?.number).toBe(1));
        await expectAccessible(document.body);
        second.dispatchEvent(new KeyboardEvent("keydown", { key: "Delete", bubbles: true }));
        await waitFor(() => expect(screen.getAllByRole("tab")).toHaveLength(1));
        await expectAccessible(document.body);
    });

    test("a command waits while another runs, and can interrupt it", async () => {
        const { workbench, sandbox } = await opened();
        const shell = sandbox.shells[0]!;
        shell.state.set({ kind: "running", command: "sleep 9" });
        await Promise.all([
            workbench.terminals.run("docker ps"),
            (async () => {
                (await screen.findByRole("button", { name: "Interrupt" })).click();
                await waitFor(() => expect(shell.typed).toEqual(["\u0003"]));
                shell.state.set({ kind: "prompt" });
            })(),
        ]);
        expect(shell.typed).toEqual(["\u0003", "docker ps\r"]);
    });

    test("what waits says for what, and can go to another terminal", async () => {
        const { workbench, sandbox } = await opened();
        sandbox.shells[0]!.state.set({ kind: "running", command: "docker run -p 5000:5000 web" });
        const waiting = workbench.terminals.run("docker ps");
        const note = await screen.findByRole("status");
        expect(note.textContent?.replace(/\s+/g, " ")).toContain(
            "docker run -p 5000:5000 web is still running here. docker ps waits until it exits.",
        );
        expect(screen.queryByRole("button", { name: "Type it inside" })).toBeNull();
        await expectAccessible(document.body);
        screen.getByRole("button", { name: "Use another terminal" }).click();
        await waitFor(() => expect(sandbox.shells[1]?.typed).toEqual(["docker ps\r"]));
        expect(workbench.terminals.active?.number).toBe(2);
        expect(sandbox.shells[0]!.typed).toEqual([]);
        sandbox.shells[0]!.state.set({ kind: "prompt" });
        await waiting;
    });

    test("a shell in a container gets a command only when the student says so, or is left", async () => {
        const { workbench, sandbox } = await opened();
        const shell = sandbox.shells[0]!;
        shell.state.set({ kind: "running", command: "docker exec -it clock sh" });
        const waiting = workbench.terminals.run("docker ps");
        await screen.findByText(/This terminal is inside/);
        expect(screen.queryByRole("button", { name: "Interrupt" })).toBeNull();
        expect(shell.typed).toEqual([]);
        screen.getByRole("button", { name: "Leave" }).click();
        expect(shell.typed).toEqual(["\u0015\u0004"]);
        shell.state.set({ kind: "prompt" });
        await waiting;
        expect(shell.typed.slice(1)).toEqual(["docker ps\r"]);
    });

    test("half a line at the prompt is set aside, and the student is told how to get it back", async () => {
        const { workbench, sandbox, type } = await typing();
        type("docker ru");
        type("n");
        await workbench.terminals.run("docker ps");
        expect(sandbox.shells[0]!.typed).toEqual(["docker ru", "n", "\u0005\u0015", "docker ps\r"]);
        expect(workbench.notices.list.at(-1)?.text).toContain("Ctrl+Y");
    });

    test("a pasted block goes too; what was deleted or run leaves nothing to set aside", async () => {
        const { workbench, sandbox, type } = await typing();
        type("\x1b[200~one\rtwo\x1b[201~");
        await workbench.terminals.run("ls");
        type("a");
        type("\x7f");
        await workbench.terminals.run("ls");
        type("\r");
        sandbox.shells[0]!.events.emit({ kind: "prompt" });
        await workbench.terminals.run("ls");
        expect(sandbox.shells[0]!.typed.filter(text => text === "\u0005\u0015")).toHaveLength(1);
        expect(sandbox.shells[0]!.typed).not.toContain("\u0003");
    });

    test("a shell that waits for the rest of a command, such as a closing quote, is interrupted first", async () => {
        const { workbench, sandbox, type } = await typing();
        const shell = sandbox.shells[0]!;
        type("echo 'open\r");
        const running = workbench.terminals.run("ls");
        await waitFor(() => expect(shell.typed.at(-1)).toBe("\u0003"), { timeout: 5_000 });
        shell.events.emit({ kind: "prompt" });
        await running;
        expect(shell.typed.at(-1)).toBe("ls\r");
    });

    test("a mistyped command gets a word of help, and what was meant can be run", async () => {
        const { sandbox } = await opened();
        const shell = sandbox.shells[0]!;
        shell.events.emit({ kind: "commandEnded", command: "dokcer ps", code: 127 });
        expect((await screen.findByRole("status")).textContent).toContain("Did you mean docker ps?");
        await expectAccessible(document.body);
        screen.getByRole("button", { name: "Run that" }).click();
        await waitFor(() => expect(shell.typed).toEqual(["docker ps\r"]));
        expect(screen.queryByRole("status")).toBeNull();
    });

    test("the first time the student leaves the editor's folder, the terminal says so", async () => {
        const { sandbox } = await opened();
        const { events } = sandbox.shells[0]!;
        events.emit({ kind: "commandEnded", command: "cd ~", code: 0 });
        expect((await screen.findByRole("status")).textContent).toContain("The editor shows the files in /workspace.");
        events.emit({ kind: "commandStarted", command: "ls" });
        await waitFor(() => expect(screen.queryByRole("status")).toBeNull());
        events.emit({ kind: "commandEnded", command: "cd /tmp", code: 0 });
        await waitFor(() => expect(screen.queryByRole("status")).toBeNull());
    });

    test("commands are typed one at a prompt, in order", async () => {
        const { workbench, sandbox } = await opened();
        const shell = sandbox.shells[0]!;
        shell.state.set({ kind: "running", command: "x" });
        const first = workbench.terminals.run("one");
        void workbench.terminals.run("two");
        shell.state.set({ kind: "prompt" });
        await waitFor(() => expect(shell.typed).toEqual(["one\r"]));
        shell.state.set({ kind: "running", command: "one" });
        shell.state.set({ kind: "prompt" });
        await first;
        expect(shell.typed).toEqual(["one\r", "two\r"]);
    });

    test("a second Run, pressed before the shell has reported the first, is not typed into it", async () => {
        const { workbench, sandbox } = await opened();
        const shell = sandbox.shells[0]!;
        await workbench.terminals.run("bash");
        const second = workbench.terminals.run("docker ps");
        await new Promise(resolve => setTimeout(resolve)); // the queue gets its turn
        shell.state.set({ kind: "running", command: "bash" });
        shell.events.emit({ kind: "commandStarted", command: "bash" });
        await screen.findByText(/waits until you have/);
        expect(shell.typed).toEqual(["bash\r"]);
        shell.state.set({ kind: "prompt" });
        await second;
        expect(shell.typed).toEqual(["bash\r", "docker ps\r"]);
    });

    test("the shell learns the size of a screen that Run has revealed before it gets the command", async () => {
        let resize: ((columns: number, rows: number) => void) | undefined;
        const { workbench, sandbox } = await opened({ onScreen: options => (resize = options.onResize) });
        const shell = sandbox.shells[0]!;
        workbench.terminals.active!.screen!.fit = () => resize!(46, 30);
        shell.resize = () => void shell.typed.push("(resize)");
        await workbench.run("ls");
        expect(shell.typed).toEqual(["(resize)", "ls\r"]);
    });

    test("a shell that ended says so, and the next command opens another", async () => {
        const { workbench, sandbox } = await opened();
        shown.length = 0;
        sandbox.shells[0]!.end(3);
        await waitFor(() => expect(workbench.terminals.active?.phase).toBe("ended"));
        expect(shown.join("")).toContain("exited with status 3");
        await workbench.terminals.run("ls");
        await waitFor(() => expect(sandbox.shells[1]?.typed).toEqual(["ls\r"]));
    });

    test("a shell that hangs is replaced: its program ends, the screen stays, and says what happened", async () => {
        const { workbench, sandbox } = await opened();
        const hung = sandbox.shells[0]!;
        hung.state.set({ kind: "running", command: "cat" });
        shown.length = 0;
        (await screen.findByRole("button", { name: "Restart the shell of Terminal 1" })).click();
        await waitFor(() => expect(sandbox.shells).toHaveLength(2));
        await waitFor(() => expect(workbench.terminals.active?.phase).toBe("open"));
        expect(hung.closed).toBe(true);
        expect(shown.join("")).toContain("Shell restarted. Whatever was running in it has been stopped.");
        expect(shown).not.toContain("(reset)");
        expect(sandbox.restarts).toBe(0);
        await workbench.terminals.run("ls");
        expect(sandbox.shells[1]!.typed).toEqual(["ls\r"]);
        await expectAccessible(document.body);
    });

    test("a stream that breaks says so, and a button opens another shell", async () => {
        const { workbench, sandbox } = await opened();
        shown.length = 0;
        sandbox.shells[0]!.breakOff(new Error("The agent is gone."));
        (await screen.findByRole("button", { name: "New shell" })).click();
        await waitFor(() => expect(workbench.terminals.active?.phase).toBe("open"));
        expect(shown.join("")).toContain("The connection to the shell was lost: The agent is gone.");
        expect(shown).not.toContain("(reset)");
        expect(sandbox.shells).toHaveLength(2);
    });

    test("a restarted machine begins with an empty screen", async () => {
        const { workbench, sandbox } = await opened();
        shown.length = 0;
        await workbench.restartMachine();
        await waitFor(() => expect(sandbox.shells).toHaveLength(2));
        expect(shown).toEqual(["(reset)"]);
    });

    test("a playground with a cluster shows its setup, and keeps its editor", async () => {
        const { workbench } = await makeWorkbench(clusterPlaygrounds[0]!);
        render(Bench, { workbench, show: TerminalPane });
        expect(screen.getByText("Setup runs when the machine is ready.")).toBeTruthy();
        expect(workbench.panes.isOpen("editor")).toBe(true);
    });

    test("a named terminal is opened when it is not there", async () => {
        const { workbench, sandbox } = await opened();
        await workbench.terminals.run("ls", { terminal: 2 });
        await waitFor(() => expect(sandbox.shells[1]?.typed).toEqual(["ls\r"]));
        expect(workbench.terminals.active?.number).toBe(2);
    });

    test("a search says what it found, and gives way to the terminal when it closes", async () => {
        await opened();
        const key = new KeyboardEvent("keydown", { code: "KeyF", ctrlKey: true, shiftKey: true, bubbles: true });
        screen.getByRole("tab").dispatchEvent(key);
        const input = await screen.findByRole<HTMLInputElement>("textbox", { name: "Find in the terminal" });
        const type = (text: string) => {
            input.value = text;
            input.dispatchEvent(new Event("input", { bubbles: true }));
        };
        type("dock");
        await screen.findByText("2 of 2");
        screen.getByRole("button", { name: "Next match" }).click();
        await screen.findByText("1 of 2");
        type("podman");
        await screen.findByText("Not found");
        await expectAccessible(document.body);
        input.dispatchEvent(new KeyboardEvent("keydown", { key: "Escape", bubbles: true }));
        await waitFor(() => expect(screen.queryByRole("search")).toBeNull());
    });

    test("Ctrl of the row for touch screens holds for one key", async () => {
        const { workbench, sandbox } = await opened();
        const tab = workbench.terminals.active!;
        tab.control = true;
        tab.screen!.paste("c"); // arrives like a key
        tab.screen!.paste("c");
        await waitFor(() => expect(sandbox.shells[0]!.typed).toEqual(["\u0003", "c"]));
        expect(tab.control).toBe(false);
    });
});
