// @vitest-environment happy-dom
import { waitFor } from "@testing-library/svelte";
import { describe, expect, onTestFinished, test } from "vitest";
import { applySolution, type SolutionHands } from "../../../../src/web/ui/lesson/apply-solution";
import { placedLines } from "../../../../src/web/ui/lesson/placed-lines";
import { activate } from "../../../../src/web/ui/lesson/prose";
import { renderMarkdown } from "../../../../src/course/format/markdown/markdown";
import { makeLesson, makeStep, makeWorkbench } from "./fakes";

const step = makeStep("one", { solve: ["init", "#: on node2: join", "#: on node3: join", "#: on vm: stop"] });
const lesson = { ...makeLesson([step]), cluster: { hosts: 3 } };

async function opened() {
    const made = await makeWorkbench(lesson);
    onTestFinished(made.workbench.start());
    await waitFor(() => expect(made.workbench.terminals.active?.phase).toBe("open"));
    return made;
}

describe("in a lesson with hosts", () => {
    test("a block opens only its own terminal, which is named after its place", async () => {
        const { terminals } = (await opened()).workbench;
        await terminals.run("ls", { terminal: 4 });
        await terminals.run("ls", { terminal: 3 });
        expect(terminals.tabs.map(({ title }) => title)).toEqual(["node1", "node3", "VM"]);
    });

    test("a command that names no host runs on node1, whichever terminal is active", async () => {
        const { workbench, sandbox } = await opened();
        workbench.terminals.open();
        await workbench.run("ls");
        await waitFor(() => expect(sandbox.shells[0]!.typed).toEqual(["ls\r"]));
    });

    test("commands that wait on the VM move to another terminal on the VM", async () => {
        const { terminals } = (await opened()).workbench;
        await terminals.moveQueue(terminals.open(4));
        expect(terminals.active?.number).toBe(5);
    });

    test("a Run block shows where it runs", async () => {
        const { proseActions } = (await opened()).workbench;
        const holder = document.createElement("div");
        const blocks = ["", "on=node2", "on=vm"].map(words => `~~~bash run ${words}\nls\n~~~`);
        holder.innerHTML = renderMarkdown(blocks.join("\n\n"), {});
        activate(proseActions, undefined)(holder);
        const names = [...holder.querySelectorAll(".fence-name")].map(name => name.textContent);
        expect(names).toEqual(["node1", "node2", "VM"]);
    });

    test("a solution is typed on its hosts", async () => {
        const terminals: unknown[] = [];
        const hands: SolutionHands = {
            save: async () => true,
            run: async (_command, _signal, { terminal }) => void terminals.push(terminal),
            answer: () => undefined,
        };
        await applySolution(lesson, step, hands, { signal: new AbortController().signal });
        expect(terminals).toEqual([undefined, 2, 3, 4]);
    });

    test("lines to run again keep their hosts, also where they are equal", () => {
        expect(placedLines(lesson, ["join", "join", "stop"]).map(({ on }) => on)).toEqual(["node2", "node3", "vm"]);
    });

    test("a line that is run again waits for the one before it", async () => {
        const { workbench, sandbox, transcript } = await opened();
        void workbench.runAgain(["init", "join"]);
        await waitFor(() => expect(sandbox.shells[0]!.typed).toEqual(["init\r"]));
        await new Promise(resolve => setTimeout(resolve));
        expect(workbench.terminals.tabs).toHaveLength(1);
        transcript.command({ command: "init", code: 0, at: 1, terminal: 1 });
        await waitFor(() => expect(sandbox.shells[1]?.typed).toEqual(["join\r"]));
        expect(workbench.terminals.active?.title).toBe("node2");
    });
});
