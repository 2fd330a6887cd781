/** The real machine, put together as in the page: workspace, checker, and a shell on a terminal. */
import { openShell, resumeShell, type Shell } from "../../machine/agent/shell";
import { within } from "../../shared/async/abort";
import { decodeText, toHex } from "../../shared/bytes/bytes";
import { Lifetime } from "../../shared/async/lifetime";
import { createWorkspace } from "../../course/workspace/create-workspace";
import { takePrepared } from "../../course/runner/prebuilt-lesson";
import { setScene } from "../../course/runner/setup";
import { createStepChecker } from "../../course/runner/step-checker";
import { createMemoryStorage } from "../../shared/storage/memory";
import { clockSetterFor } from "../../machine/guest/clock";
import type { Guest, GuestOptions } from "../../machine/guest/guest";
import { terminalsOn } from "../../machine/guest/cluster-access/on-host";
import { definitionOf, hostOfTerminal } from "../../course/format/cluster-setup/cluster";
import { sharesCheckpoint } from "../../course/format/cluster-setup/on-cluster";
import type { Lesson } from "../../course/format/lesson";
import { capability, instructionsOf, startedFrom, type StartFrom } from "../../machine/machine";
import { isLoss, type LosableMachine } from "./fresh-machines";
import { pauseGuest } from "./pause";
import { proseTerminal, type ProseTerminal } from "./prose/terminal";
import type { ProseTarget } from "./prose/run";

/** Longer than any command in a lesson takes on a busy machine. */
const LINE_TIMEOUT_MILLISECONDS = 1_200_000;

/** A command of the text that takes longer goes on, and its author has not said so. */
const TEXT_TIMEOUT_MILLISECONDS = 300_000;

/** `close` stops the machine. */
export interface OpenTarget extends ProseTarget, LosableMachine {
    guest(): Guest;
}

/** Starts a machine and opens its guest. `boot`: from a checkpoint of the one before it. */
export type StartGuest = (options: Pick<GuestOptions, "page" | "setClock"> & { boot?: StartFrom }) => Promise<Guest>;

const SIZE = { columns: 100, rows: 30 };

/** A machine with what belongs to it. */
interface Joined {
    guest: Guest;
    shell: Shell;
    lifetime: Lifetime;
}

/** A fresh machine with the lesson's initial files, and a prompt. */
export async function guestTarget(
    lesson: Lesson,
    start: StartGuest,
    signal?: AbortSignal,
): Promise<OpenTarget & { agent(): Guest["agent"] }> {
    const { id } = lesson;
    const workspace = await createWorkspace({
        lesson: id,
        start: lesson.start,
        store: createMemoryStorage().workspace,
    });
    const checker = createStepChecker();
    const page = toHex(crypto.getRandomValues(new Uint8Array(16)));
    const setClock = clockSetterFor(definitionOf(lesson.cluster));

    const joined = async (
        options: { boot?: StartFrom },
        shellOf: (guest: Guest) => Promise<Shell>,
    ): Promise<Joined> => {
        const guest = await start({ page, setClock, ...options });
        const lifetime = new Lifetime();
        lifetime.add(guest.close);
        try {
            await guest.engineReady(signal);
            if (startedFrom(guest.machine, "prepared"))
                takePrepared({ engine: { state: { lesson, scenesSet: {} } }, workspace });
            lifetime.add(await workspace.attach(guest.agent.files));
            lifetime.add(checker.attach(guest));
            return { guest, shell: await shellOf(guest), lifetime };
        } catch (thrown) {
            lifetime.end();
            await guest.machine.stop();
            throw thrown;
        }
    };
    const read = ({ output }: Shell) => {
        // an unread terminal would block; `run` returns what a command prints
        output.pipeTo(new WritableStream()).catch(() => undefined); // ends with the machine
    };
    const leave = async ({ guest, lifetime }: Joined) => {
        lifetime.end();
        await guest.machine.stop();
    };

    const open = ({ agent }: Guest, number: number, keep?: string): Promise<Shell> =>
        openShell(terminalsOn(agent, hostOfTerminal(lesson.cluster, number)), { ...SIZE, keep });

    let now = await joined({}, guest => open(guest, 1, "1"));
    const terminals = new Map<number, { shell: Shell; terminal: ProseTerminal }>();
    const adopt = (number: number, shell: Shell) => {
        read(shell);
        const opened = { shell, terminal: proseTerminal(shell, TEXT_TIMEOUT_MILLISECONDS) };
        terminals.set(number, opened);
        return opened;
    };
    /** A shell ends with its host, and the page then opens another. */
    const terminalAt = async (number: number) => {
        const known = terminals.get(number);
        if (known && (!lesson.cluster || known.shell.state.state.kind !== "ended")) return known;
        const shell = await open(now.guest, number, number === 1 ? "1" : undefined);
        now.lifetime.add(() => shell.close());
        return adopt(number, shell);
    };
    adopt(1, now.shell);
    return {
        check: (step, observed, stopAtFailure = false) =>
            checker.check(step, observed, { signal: signal ?? new AbortController().signal, stopAtFailure }),
        write: (path, content) => workspace.write(path, content),
        prepare: async scene => {
            if (scene === lesson.prepare && startedFrom(now.guest.machine, "prepared") && !sharesCheckpoint(lesson))
                return undefined;
            const write: typeof workspace.write = (path, content) => workspace.write(path, content);
            return setScene(scene, { agent: now.guest.agent, write }, signal ? { signal } : {});
        },
        type: async (line, number = 1) =>
            within((await terminalAt(number)).shell.run(line, signal), LINE_TIMEOUT_MILLISECONDS, `"${line}"`),
        terminal: async number => (await terminalAt(number)).terminal,
        pause(seconds) {
            const { machine, agent } = now.guest;
            const uptime = async () => parseFloat(decodeText(await agent.files.read("/proc/uptime")));
            const longestSkipSeconds = definitionOf(lesson.cluster)?.longestSkipSeconds;
            return pauseGuest({ clock: machine.clock, uptime, longestSkipSeconds }, seconds, signal);
        },
        async reload(step) {
            const { memory } = (await terminalAt(1)).shell;
            const point = await capability(now.guest.machine, "checkpoints").keep({ lesson: id, step, reason: "step" });
            await leave(now);
            now = await joined({ boot: { point: point.id } }, guest =>
                resumeShell(guest.agent, { ...SIZE, keep: "1" }, memory),
            );
            terminals.clear();
            adopt(1, now.shell);
            return point.bytes;
        },
        isLost: () =>
            now.guest.agent.exec(["true"]).then(
                () => false,
                (thrown: unknown) => isLoss(thrown),
            ),
        agent: () => now.guest.agent,
        guest: () => now.guest,
        instructions: () => instructionsOf(now.guest.machine),
        close: () => leave(now),
    };
}
