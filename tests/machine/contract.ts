/** What every kind of machine must do. */
import { randomBytes } from "node:crypto";
import { describe, expect, onTestFinished, test } from "vitest";
import { openShell, resumeShell, type Shell } from "../../src/machine/agent/shell";
import { openGuest } from "../../src/machine/guest/guest";
import { currentImage } from "../../src/image/store/current-image";
import { createFileBundle } from "../../src/image/store/file-bundle";
import { createInternet } from "../../src/sandbox/internet/router";
import { capability, instructionsOf, type Machine } from "../../src/machine/machine";
import { nativeIfPossible } from "./machine";

const CAPABILITIES = ["checkpoints", "clock", "tuning"] as const;

function drained(shell: Shell) {
    shell.output.pipeTo(new WritableStream()).catch(() => undefined); // it ends with the session
    return shell;
}

export function machineContract(kind: string, create: () => Promise<Machine>) {
    const native = kind !== "emulator";
    describe.skipIf(native && !nativeIfPossible)(kind, () => {
        async function fresh() {
            const machine = await create();
            onTestFinished(() => machine.stop());
            return machine;
        }

        test("it starts once, and its stop ends all that waits", async () => {
            const machine = await fresh();
            const states = new Set([machine.state.kind]);
            machine.subscribe(state => states.add(state.kind));
            await Promise.all([machine.start(), machine.start()]);
            expect(machine.connect()).toBe(machine.connect());
            const { agent, close } = await openGuest(machine, {});
            onTestFinished(close);
            const { exit } = await agent.spawn(["sleep", "1000"]);
            await Promise.all([expect(exit).rejects.toThrow(), machine.stop(), machine.stop(), agent.end]);
            expect([...states]).toEqual(["off", "starting", "running", "stopped"]);
            await expect(machine.start()).rejects.toMatchObject({ code: "vm.stopped" });
        });

        test("an aborted start stops it", async () => {
            const machine = await fresh();
            const abort = new AbortController();
            const starting = machine.start(abort.signal);
            abort.abort(new Error("not wanted"));
            await expect(starting).rejects.toThrow("not wanted");
            expect(machine.state.kind).toBe("stopped");
        });

        test("its guest has files, the engine and the sandbox's internet", async () => {
            const { folder } = await currentImage();
            const internet = kind.endsWith("gateway") ? undefined : createInternet(createFileBundle(folder));
            const guest = await openGuest(await fresh(), { internet });
            onTestFinished(guest.close);
            const { agent } = guest;
            const bytes = randomBytes(3 << 20);
            await agent.files.write("/tmp/bytes", bytes);
            expect(bytes.equals(await agent.files.read("/tmp/bytes"))).toBe(true);
            await guest.engineReady();
            const { stdout } = await agent.exec(
                "docker run --rm busybox wget -qO- http://python.lab/simple/".split(" "),
            );
            expect(stdout).toContain("flask");
        });

        test("a second session finds the terminal of the first", async () => {
            const machine = await fresh();
            const place = { keep: "1", columns: 80, rows: 24 };
            const first = await openGuest(machine, { page: "key" });
            const shell = drained(await openShell(first.agent, place));
            await shell.run("status=42");
            const { memory } = shell;
            first.close();
            const second = await openGuest(machine, { page: "key" });
            onTestFinished(second.close);
            const resumed = drained(await resumeShell(second.agent, place, memory));
            expect((await resumed.run("(exit $status)")).code).toBe(42);
        });

        test("each capability works, or is absent", async () => {
            const { machine, agent, close } = await openGuest(await fresh(), {});
            onTestFinished(close);
            const absent = CAPABILITIES.filter(name => !machine[name]);
            expect(absent).toEqual(native ? CAPABILITIES : []);
            for (const name of absent) expect(() => capability(machine, name)).toThrow(`no ${name}`);
            const label = { lesson: "a/b", step: "", reason: "latest" } as const;
            if (machine.checkpoints) expect(await machine.checkpoints.keep(label)).toMatchObject(label);
            if (machine.tuning) expect(await instructionsOf(machine)).toBeGreaterThan(0);
            if (machine.clock) {
                const now = async () => Number((await agent.exec(["date", "+%s"])).stdout);
                const before = await now();
                machine.clock.skipTime(3_600_000);
                await expect.poll(now, { interval: 1_000 }).toBeGreaterThanOrEqual(before + 3_600);
            }
        });
    });
}
