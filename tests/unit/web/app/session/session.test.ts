import { afterAll, beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import type { Agent } from "../../../../../src/machine/agent/agent";
import { Session, type SessionOptions } from "../../../../../src/web/app/session/session";
import { startMachine } from "../../../../../src/web/app/startup/starting";
import { deferred, type Deferred } from "../../../../../src/shared/async/deferred";
import { DrydockError } from "../../../../../src/shared/errors";
import type { Place } from "../../../../../src/shared/domain/hosts";
import { Feed, Signal } from "../../../../../src/shared/state/store";
import type { DockerEvent } from "../../../../../src/machine/docker/docker";
import type { Engine } from "../../../../../src/course/runner/runner";
import { LessonScenes } from "../../../../../src/course/runner/lesson-setups";
import type { Guest } from "../../../../../src/machine/guest/guest";
import type { Lesson } from "../../../../../src/course/format/lesson";
import { createMemoryStorage } from "../../../../../src/shared/storage/memory";
import type { SandboxState } from "../../../../../src/web/ui/sandbox";
import { reportUnknownInstructions } from "../../../../../src/web/ui/status/troubles";
import { createWorkspace } from "../../../../../src/course/workspace/create-workspace";
import { FakeNetwork, FakePreview, FakeShell, makeLesson, makeStep } from "../../ui/fakes";
import { remoteMachine } from "../../../machine/emulator/fake-worker";
import { FakeGuestFiles } from "../../../course/workspace/fake-guest-files";

class EventfulShell extends FakeShell {
    printed = () => "";
}

const wire = (code: string) => ({ code, message: "It happened.", advice: "Do this.", causes: [] });

/** A session on machines whose threads the test plays, each with a guest whose readiness the test controls. */
async function makeSession(options: Partial<SessionOptions> = {}, more: Partial<Lesson> = {}) {
    const workspace = await createWorkspace({
        lesson: "a/b",
        start: { "app.py": { file: { contents: "print()" } } },
        store: createMemoryStorage().workspace,
    });
    const machines: ReturnType<typeof remoteMachine>[] = [];
    const createMachine = () => {
        machines.push(remoteMachine());
        return machines.at(-1)!.machine;
    };
    const guests: {
        files: FakeGuestFiles;
        engine: Deferred<void>;
        gone: Deferred<unknown>;
        engineLost: Signal<void>;
        events: Feed<DockerEvent>;
        closed: boolean;
    }[] = [];
    const shells: EventfulShell[] = [];
    const commands: string[] = [];
    let attached = 0;
    const session = new Session({
        createMachine,
        needs: {},
        network: Object.assign(new FakeNetwork(), { internet: async () => new Response() }),
        lesson: {
            workspace,
            checker: {
                check: async () => [],
                attach: () => {
                    attached++;
                    return () => void attached--;
                },
            },
            scenes: new LessonScenes(makeLesson([makeStep("one")])),
            engine: {
                commandEnded: ({ command, code }) => void commands.push(`${command}: ${code}`),
                checkSoon: () => undefined,
                inMachine: () => undefined,
                state: { lesson: { ...makeLesson([makeStep("one")]), ...more } } as Engine["state"],
            } as Partial<Engine> as Engine,
        },
        openPreview: () => new FakePreview(),
        openGuest: async machine => {
            const guest = {
                files: new FakeGuestFiles(),
                engine: deferred<void>(),
                gone: deferred<unknown>(),
                engineLost: new Signal<void>(),
                events: new Feed<DockerEvent>(10),
                closed: false,
            };
            guests.push(guest);
            return {
                machine,
                agent: {
                    files: guest.files as Agent["files"],
                    setTime: async () => undefined,
                    end: guest.gone.promise,
                },
                events: guest.events,
                engineLost: guest.engineLost,
                engineReady: () => guest.engine.promise,
                close: () => void (guest.closed = true),
            } as unknown as Guest;
        },
        openShell: async () => {
            shells.push(new EventfulShell());
            return shells.at(-1)!;
        },
        ...options,
    });
    onTestFinished(() => session.stop());
    const states: SandboxState[] = [];
    session.subscribe(state => states.push(state));
    const started = session.start(startMachine(createMachine()));
    const kinds = () => states.map(state => (state.kind === "starting" ? state.stage : state.kind));
    const run = (index = machines.length - 1) => machines[index]!.worker.say({ kind: "running", from: "snapshot" });
    const shell = (signal?: AbortSignal) =>
        session.openShell({ terminal: 1, columns: 80, rows: 24, ...(signal && { signal }) });
    return {
        session,
        workspace,
        machines,
        guests,
        shells,
        commands,
        states,
        started,
        kinds,
        run,
        shell,
        attached: () => attached,
    };
}

beforeEach(() => void vi.stubGlobal("document", { hidden: false }));

// A command's end sets a timer for the warm-up, which outlives the session and would read `document` in a later file.
const timers = vi.spyOn(globalThis, "setTimeout");
afterAll(() => timers.mock.results.forEach(({ value }) => clearTimeout(value as number)));

describe("session", () => {
    test("goes from the machine to files and engine, and reports each step", async () => {
        const { machines, guests, kinds, run, states, attached } = await makeSession();
        machines[0]!.worker.say({ kind: "progress", stage: "snapshot", loaded: 1, total: 2 });
        run();
        await vi.waitFor(() => expect(states.at(-1)).toEqual({ kind: "ready", docker: false, fallback: undefined }));
        expect(guests[0]!.files.workspace).toEqual({ "app.py": "print()" });
        expect(attached()).toBe(0);
        guests[0]!.engine.resolve();
        await vi.waitFor(() => expect(states.at(-1)).toMatchObject({ kind: "ready", docker: true }));
        expect(attached()).toBe(1);
        expect(kinds()).toEqual(["emulator", "snapshot", "agent", "files", "ready", "ready"]);
    });

    test("asks for the lesson's linked modules only after the prompt, and for those of a pulled image", async () => {
        const requires = { ...makeLesson([]).requires, images: ["redis:8"] };
        const { machines, guests, run, shell, shells, states } = await makeSession({}, { requires });
        const asked = () => machines[0]!.worker.of("load-modules");
        run();
        await vi.waitFor(() => expect(states.at(-1)).toMatchObject({ kind: "ready" }));
        guests[0]!.engine.resolve();
        await vi.waitFor(() => expect(states.at(-1)).toMatchObject({ docker: true }));
        expect(asked()).toEqual([]);
        await shell();
        shells[0]!.events.emit({ kind: "prompt" });
        await vi.waitFor(() => expect(asked()).toMatchObject([{ images: ["redis:8"] }]));
        for (const action of ["tag", "pull"])
            guests[0]!.events.emit({ type: "image", action, id: "node:20-slim", attributes: {}, time: 0 });
        expect(asked()).toMatchObject([{ images: ["redis:8"] }, { images: ["node:20-slim"] }]);
    });

    test("tells why the snapshot was not used", async () => {
        const { machines, states } = await makeSession();
        machines[0]!.worker.say({ kind: "running", from: "cold", fallback: wire("vm.memory-differs") });
        await vi.waitFor(() =>
            expect(states.at(-1)).toMatchObject({ kind: "ready", fallback: { code: "vm.memory-differs" } }),
        );
    });

    test("no prompt before the student's files are there", async () => {
        const { workspace, run, shell, states } = await makeSession();
        const attach = workspace.attach.bind(workspace);
        const mayAttach = deferred<void>();
        workspace.attach = async files => {
            await mayAttach.promise;
            return attach(files);
        };
        let opened = false;
        const opening = shell().then(() => (opened = true));
        run();
        await vi.waitFor(() => expect(states.at(-1)).toMatchObject({ stage: "files" }));
        expect(opened).toBe(false);
        mayAttach.resolve();
        await opening;
        expect(states.at(-1)).toMatchObject({ kind: "ready" });
    });

    test("a machine's death is reported with its reason, even to those waiting for a shell", async () => {
        const { session, machines, shell, states, started } = await makeSession();
        const waiting = shell();
        machines[0]!.worker.say({ kind: "failed", error: wire("image.unreachable") });
        await expect(waiting).rejects.toMatchObject({ code: "image.unreachable" });
        await started;
        expect(states.at(-1)).toMatchObject({ kind: "failed", error: { code: "image.unreachable" } });
        expect(session.state.kind).toBe("failed");
        expect(machines[0]!.worker.terminated).toBe(1);
    });

    test("an engine that has ended is reported, and its return", async () => {
        const { session, guests, run } = await makeSession();
        run();
        await vi.waitFor(() => expect(guests).toHaveLength(1));
        const [guest] = guests;
        guest!.engine.resolve();
        await vi.waitFor(() => expect(session.state).toMatchObject({ kind: "ready", docker: true }));
        guest!.engine = deferred<void>();
        guest!.engineLost.emit();
        guest!.engineLost.emit();
        expect(session.state).toMatchObject({ docker: false, engineEnded: { code: "docker.ended" } });
        guest!.engine.resolve();
        await vi.waitFor(() => expect(session.state).toEqual({ kind: "ready", docker: true, fallback: undefined }));
    });

    test("a guest that no longer answers is a failure with its reason", async () => {
        const { session, guests, run, shell } = await makeSession();
        run();
        await vi.waitFor(() => expect(guests).toHaveLength(1));
        guests[0]!.gone.resolve(new DrydockError("agent.silent", "It does not answer.", "Restart it."));
        await vi.waitFor(() =>
            expect(session.state).toMatchObject({ kind: "failed", error: { code: "agent.silent" } }),
        );
        await expect(shell()).rejects.toMatchObject({ code: "agent.silent" });
    });

    test("a guest that does not open is a failure with the way back", async () => {
        const { run, states } = await makeSession({
            openGuest: () => Promise.reject(new DrydockError("agent.silent", "No answer.", "Restart.")),
        });
        run();
        await vi.waitFor(() =>
            expect(states.at(-1)).toMatchObject({ kind: "failed", error: { code: "agent.silent" } }),
        );
    });

    test("a restart ends everything and starts a new machine with the files", async () => {
        const { session, workspace, machines, guests, run, states, attached } = await makeSession();
        run();
        await vi.waitFor(() => expect(guests).toHaveLength(1));
        guests[0]!.engine.resolve();
        await vi.waitFor(() => expect(attached()).toBe(1));
        await workspace.write("mine.txt", "mine");
        void session.restart();
        expect(states.at(-1)).toMatchObject({ kind: "starting", stage: "emulator" });
        expect([attached(), guests[0]!.closed, machines[0]!.worker.terminated]).toEqual([0, true, 1]);
        run();
        await vi.waitFor(() => expect(states.at(-1)).toMatchObject({ kind: "ready" }));
        expect(machines).toHaveLength(2);
        expect(guests[1]!.files.workspace).toEqual({ "app.py": "print()", "mine.txt": "mine" });
    });

    test("a fresh machine waits for what the server still builds; one that was replaced meanwhile never starts", async () => {
        const built = deferred<void>();
        const { session, machines } = await makeSession({ beforeStart: () => built.promise });
        const kinds = () => machines.slice(1).map(({ machine }) => machine.state.kind);
        void session.restart();
        expect(kinds()).toEqual(["off"]);
        void session.restart();
        built.resolve();
        await expect.poll(kinds).toEqual(["stopped", "starting"]);
    });

    test.each<[Partial<Lesson>, Place, string]>([
        [{}, "node1", "docker"],
        [{ cluster: { hosts: 3 } }, "node2", "swarm"],
        [{ cluster: { hosts: 3 } }, "vm", "docker"],
        [{ cluster: { kubernetes: true } }, "node1", "kubernetes"],
    ])("the preview's advice in %j on %s is for %s", async (more, place, publisher) => {
        const openPreview = vi.fn<SessionOptions["openPreview"]>(() => new FakePreview());
        const { session } = await makeSession({ openPreview }, more);
        session.cluster.previewOn.set(place);
        expect(openPreview.mock.calls[0]![0].publisher?.()).toBe(publisher);
    });

    test("messages from ended machines are ignored", async () => {
        const { session, machines, states } = await makeSession();
        void session.restart();
        const before = states.length;
        machines[0]!.worker.die(new Error("exit 1"));
        machines[0]!.worker.say({ kind: "progress", stage: "kernel", loaded: 0, total: 0 });
        expect(states).toHaveLength(before);
    });

    test("a machine that waits for the network is reported, with the time since when, until it continues", async () => {
        const { session, machines, run, states } = await makeSession();
        run();
        await vi.waitFor(() => expect(states.at(-1)).toMatchObject({ kind: "ready" }));
        const { worker } = machines[0]!;
        expect(session.stall.state).toBeUndefined();
        worker.say({ kind: "warning", warning: wire("image.unreachable") });
        const { since } = session.stall.state!;
        expect(session.stall.state).toMatchObject({ error: { code: "image.unreachable" } });
        expect(Math.abs(Date.now() - since)).toBeLessThan(60_000);
        worker.say({ kind: "warning", warning: wire("image.unreachable") });
        expect(session.stall.state!.since).toBe(since);
        worker.say({ kind: "warning" });
        expect(session.stall.state).toBeUndefined();
        worker.say({ kind: "warning", warning: wire("image.unreachable") });
        worker.die(new Error("gone"));
        expect(session.stall.state).toBeUndefined();
    });

    test("each instruction that the CPU lacks gets one notice, also one from before the prompt", async () => {
        const { session, machines, run, shell } = await makeSession();
        const { worker } = machines[0]!;
        const problem = vi.fn();
        onTestFinished(reportUnknownInstructions(session, { problem }));
        run();
        worker.say({ kind: "unknown-instruction", instruction: "62 (AVX-512)" });
        await shell();
        await vi.waitFor(() => expect(problem).toHaveBeenCalled());
        worker.say({ kind: "thawed" });
        worker.say({ kind: "unknown-instruction", instruction: "0F 38 F6 (ADX)" });
        expect(problem.mock.calls).toEqual([
            [expect.stringContaining("does not have: 62 (AVX-512)."), expect.stringContaining("Illegal instruction")],
            [expect.stringContaining("0F 38 F6 (ADX)"), expect.any(String)],
        ]);
    });

    test("commands that end in a terminal are handed on", async () => {
        const { run, shell, shells, commands } = await makeSession();
        run();
        await shell();
        shells[0]!.events.emit({ kind: "commandStarted", command: "docker ps" });
        shells[0]!.events.emit({ kind: "commandEnded", command: "docker ps", code: 3 });
        expect(commands).toEqual(["docker ps: 3"]);
    });

    test("input reaches the shell, and is reported with whether a command gets it", async () => {
        const { session, run, shell, shells } = await makeSession();
        const typed: boolean[] = [];
        session.typed.listen(({ running }) => typed.push(running));
        run();
        const terminal = await shell();
        const write = vi.spyOn(shells[0]!, "write");
        await terminal.write("nano");
        shells[0]!.state.set({ kind: "running", command: "nano" });
        await terminal.write("x");
        expect(typed).toEqual([false, true]);
        expect(write.mock.calls).toEqual([["nano"], ["x"]]);
    });

    test("a shell that comes too late for its caller is closed", async () => {
        const late = deferred<EventfulShell>();
        const openShell = vi.fn(() => late.promise);
        const { run, shell } = await makeSession({ openShell });
        run();
        const abort = new AbortController();
        const opening = shell(abort.signal);
        const made = new EventfulShell();
        await vi.waitFor(() => expect(openShell).toHaveBeenCalledOnce());
        abort.abort(new Error("the tab was closed"));
        await expect(opening).rejects.toThrow("the tab was closed");
        late.resolve(made);
        await vi.waitFor(() => expect(made.closed).toBe(true));
    });
});
