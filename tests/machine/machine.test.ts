// @module-tag slow
import { createHash } from "node:crypto";
import { cp, mkdtemp, open, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { afterAll, afterEach, describe, expect, onTestFinished, test, vi } from "vitest";
import type { Agent } from "../../src/machine/agent/agent";
import { until } from "../../src/shared/async/abort";
import type { ImageManifest } from "../../src/machine/image/image";
import type { MachineState } from "../../src/machine/machine";
import { readPieces, SavedState } from "../../src/machine/emulator/saved-state";
import { openGuest } from "../../src/machine/guest/guest";
import { createNodeMachine, openThread } from "../../src/machine/emulator/node/node-machine";
import { RemoteMachine, type WorkerLink } from "../../src/machine/emulator/remote-machine";
import { freezeTab, LONG_FREEZE, suspendComputer } from "./frozen-tab";
import { imageBase, startMachine, type StartedVm, type StartOptions } from "./machine";

const running: StartedVm[] = [];
const start = async (options?: StartOptions) => {
    const started = await startMachine(options);
    running.push(started);
    return started;
};
const shell = async (agent: Agent, command: string) => {
    const { stdout, stderr, code } = await agent.exec(["sh", "-c", command]);
    if (code !== 0) throw new Error(`${command}: ${code}\n${stderr}`);
    return stdout.trim();
};

const uptime = async (agent: Agent): Promise<number> => parseFloat(await shell(agent, "cat /proc/uptime"));

/** Whether a timer fires: if none does, this never ends. */
async function expectTimerFires(agent: Agent): Promise<void> {
    expect((await agent.exec(["timeout", "0.1", "tail", "-f", "/dev/null"])).code).toBe(124);
}

/**
 * The guest reads its clock after the host has asked and before the host has the response. So the time between two
 * readings has bounds that hold however slow either of them is.
 */
async function expectHostsPace(agent: Agent): Promise<void> {
    const read = async () => ({ asked: performance.now(), guest: await uptime(agent), answered: performance.now() });
    const first = await read();
    const last = await until(
        async () => {
            const next = await read();
            return next.guest - first.guest >= 3 ? next : undefined;
        },
        { every: 100, timeout: 120_000, what: "Three seconds of the guest's uptime" },
    );
    const counted = (last.guest - first.guest) * 1_000;
    const resolution = 10; // of /proc/uptime, in milliseconds
    // the kernel's calibration of the TSC may be off by a little
    expect(counted + resolution).toBeGreaterThan((last.asked - first.answered) * 0.99);
    expect(counted - resolution).toBeLessThan((last.answered - first.asked) * 1.01);
}

/** Resolves when a process has set a timer for this many seconds. `ended` resolves when that has fired. */
async function setTimer(agent: Agent, seconds: number): Promise<{ ended: Promise<string> }> {
    const ended = shell(agent, `sleep ${seconds}; echo fired`);
    ended.catch(() => undefined); // the machine may stop first
    await shell(agent, `until grep -qs '^State:.S' /proc/$(pgrep -fx 'sleep ${seconds}')/status; do :; done`);
    return { ended };
}

afterEach(async () => {
    await Promise.all(running.splice(0).map(started => started.stop()));
});

/** The current image with one of its files changed; everything else is linked. */
async function imageWith(change: (folder: string, manifest: ImageManifest) => Promise<ImageManifest>): Promise<string> {
    const original = fileURLToPath(await imageBase());
    const folder = await mkdtemp(join(tmpdir(), "drydock-image-"));
    folders.push(folder);
    const manifest = JSON.parse(await readFile(join(original, "image.json"), "utf8")) as ImageManifest;
    for (const path of topLevelOf(manifest)) await symlink(join(original, path), join(folder, path));
    await writeFile(join(folder, "image.json"), JSON.stringify(await change(folder, manifest)));
    return pathToFileURL(`${folder}/`).href;
}
const folders: string[] = [];
afterAll(() => Promise.all(folders.map(folder => rm(folder, { recursive: true, force: true }))));

/** Names in the image's folder that contain the manifest's files and the chunks. */
function topLevelOf(manifest: ImageManifest): Set<string> {
    const { emulator, kernel, disk, snapshot } = manifest;
    const files = [emulator.module, emulator.wasm, kernel, disk.table, snapshot.file];
    return new Set(["disk", ...files.map(({ path }) => path.split("/")[0]!)]);
}

/** Replaces the link at `path` with a copy. */
async function ownCopy(folder: string, path: string): Promise<string> {
    const target = join(folder, path);
    const top = join(folder, path.split("/")[0]!);
    const original = join(fileURLToPath(await imageBase()), path.split("/")[0]!);
    await rm(top);
    await cp(original, top, { recursive: true });
    return target;
}

describe("from the snapshot", () => {
    test("the agent answers and the engine is up", async () => {
        const started = await start();
        expect(started.machine.state).toEqual({ kind: "running", from: "snapshot" });
        expect(await started.docker.ping()).toBe(true);
    });

    test("the snapshot contains what a first docker ps reads", async () => {
        // Counted in the guest, without the agent's page faults: the host is still fetching ahead of earlier reads.
        const script = `
            count() { read -ra disk </sys/block/sda/stat; read -ra agent </proc/$PPID/stat; reads=$((disk[0] - agent[11])); }
            count # pages in what bash needs to count
            count; before=$reads; docker ps >/dev/null; count; echo $((reads - before))`;
        // A page that the snapshot lacks is read after every restore; stray reads come after one in ten.
        const reads = [];
        for (let restore = 0; restore < 3; restore++) {
            const { code, stdout } = await (await start()).agent.exec(["bash", "-ec", script]);
            await running.pop()!.stop();
            expect(code).toBe(0);
            reads.push(parseInt(stdout));
        }
        expect(Math.min(...reads)).toBeLessThan(5); // about 70 if Go interrupts its goroutines: different pages each time
    });

    test("the clock is set, keeps the host's pace, and timers fire", async () => {
        const opened = Math.floor(Date.now() / 1_000);
        const { agent } = await start();
        const time = Number(await shell(agent, "date +%s"));
        expect(time).toBeGreaterThanOrEqual(opened);
        expect(time).toBeLessThanOrEqual(Math.ceil(Date.now() / 1_000));
        await expectHostsPace(agent);
        await expectTimerFires(agent);
    });

    test("a frozen tab: the guest's timers do not count it, a busy process continues, and the clock is set", async () => {
        const { agent, machine } = await start();
        const sh = (line: string) => shell(agent, line);
        const busy = sh("touch /tmp/busy; while [ -e /tmp/busy ]; do :; done; echo continued");
        await sh("until [ -e /tmp/busy ]; do :; done");
        await freezeTab(sh, LONG_FREEZE);
        expect(machine.state).toMatchObject({ freezes: 1 });
        await sh("rm /tmp/busy");
        expect(await busy).toBe("continued");
        await expectHostsPace(agent);
        await expectTimerFires(agent);
    });

    test("a computer that has slept: the clock is set, and no timer fires early", async () => {
        const { agent } = await start();
        await setTimer(agent, 3_000);
        await suspendComputer(line => shell(agent, line), 3_600);
        expect(await shell(agent, "pgrep -cfx 'sleep 3000'")).toBe("1");
    });

    test("time can be skipped for solve --pause: a long timer fires, and so do later ones", async () => {
        const { agent, machine } = await start();
        const { ended } = await setTimer(agent, 3_000);
        const before = await uptime(agent);
        machine.skipTime(3_600_000);
        expect(await ended).toBe("fired");
        expect((await uptime(agent)) - before).toBeCloseTo(3_600, -3);
        await expectTimerFires(agent);
    });

    test("the clock can be set", async () => {
        const started = await start();
        await started.agent.setTime(Date.UTC(2030, 0, 1));
        expect(await shell(started.agent, "date -u +%Y")).toBe("2030");
    });

    test("statistics grow with what the guest does", async () => {
        const started = await start();
        const before = await started.machine.statistics();
        await shell(
            started.agent,
            "dd if=/dev/zero of=/root/grow bs=1M count=8 conv=fsync; cksum /root/grow; rm /root/grow; sync",
        );
        const after = await started.machine.statistics();
        expect(after.instructions).toBeGreaterThan(before.instructions + 1e6);
        expect(after.translations).toBeGreaterThan(0);
        expect(after.diskBytesWritten).toBeGreaterThanOrEqual(before.diskBytesWritten + 8 * 1024 * 1024);
        expect(after.fetchedBytes).toBeGreaterThan(1e6);
        expect(after.diskChunksFetched).toBeGreaterThan(0);
    });

    test("its disk is read ahead when the page says so, and not in a machine beside it that nobody told", async () => {
        const started = await start();
        const fetched = async ({ machine }: StartedVm) => (await machine.statistics()).diskChunksFetched;
        const untold = await start();
        const before = { told: await fetched(started), untold: await fetched(untold) };
        started.machine.prefetch();
        await until(async () => ((await fetched(started)) >= before.told + 100 ? true : undefined), {
            every: 200,
            timeout: 60_000,
            what: "a hundred chunks ahead",
        });
        expect((await fetched(untold)) - before.untold).toBeLessThan(20); // the engine's own reads
    });

    test("what is written to the disk is read back from it", async () => {
        const started = await start();
        const sum = "cksum </root/data";
        const noise = createHash("shake256", { outputLength: 9_000_000 }).update("disk").digest();
        await started.agent.files.write("/root/data", new Uint8Array(noise));
        const before = await shell(started.agent, sum);
        await shell(started.agent, "sync; echo 3 >/proc/sys/vm/drop_caches");
        expect(await shell(started.agent, sum)).toBe(before);
    });

    test("8 MB through the port arrive whole, both ways", async () => {
        const started = await start();
        const bytes = new Uint8Array(8 << 20).map((_, at) => (at * 31) ^ (at >> 11));
        await started.agent.files.write("/root/large", bytes);
        expect(Buffer.from(await started.agent.files.read("/root/large")).equals(Buffer.from(bytes))).toBe(true);
    });

    test("a flood that nobody reads blocks the guest's program, not the machine", async () => {
        const started = await start();
        const flood = await started.agent.spawn(["yes", "flood"]);
        await until(async () => ((await shell(started.agent, "echo alive")) === "alive" ? true : undefined), {
            every: 10,
            timeout: 30_000,
            what: "an answer beside the flood",
        });
        flood.kill("KILL");
        await flood.stdout.cancel(); // the exit comes after what the program has written
        expect(await flood.exit).toBe(137);
    });
});

test("two restores do not draw the same random numbers", async () => {
    const uuid = "cat /proc/sys/kernel/random/uuid";
    const drawn: string[] = [];
    for (let machine = 0; machine < 2; machine++) {
        const started = await startMachine();
        try {
            drawn.push(await shell(started.agent, uuid));
            drawn.push(await shell(started.agent, "od -An -N16 -tx1 /dev/urandom"));
        } finally {
            await started.stop();
        }
    }
    expect(new Set(drawn).size).toBe(4);
});

test("a cold boot starts agent and engine on its own, and logs its kernel", async () => {
    const log: string[] = [];
    const started = await start({ boot: "cold", commandLine: "drydock.test=1", onKernelLog: line => log.push(line) });
    expect(started.machine.state).toEqual({ kind: "running", from: "cold" });
    expect(await shell(started.agent, "cat /proc/cmdline")).toContain("drydock.test=1");
    expect(log.join("\n")).toContain("Linux version");
    await started.engineReady();
});

test("another memory size boots cold and says so", async () => {
    const started = await start({ memory: 384 });
    expect(started.machine.state).toMatchObject({
        kind: "running",
        from: "cold",
        fallback: { code: "vm.memory-differs" },
    });
    const total = Number(await shell(started.agent, "awk '/MemTotal/ {print $2}' /proc/meminfo")) / 1024;
    expect(total).toBeGreaterThan(320);
    expect(total).toBeLessThan(384);
});

test("an instruction that the CPU lacks is illegal for the program, and the command line names it", async () => {
    const warn = vi.spyOn(console, "warn").mockImplementation(() => undefined);
    onTestFinished(() => warn.mockRestore());
    const { agent } = await start();
    // vaesenc ymm0, ymm0, ymm0
    const script = `import ctypes, mmap
code = mmap.mmap(-1, 4096, prot=7)
code.write(bytes.fromhex("c4e27ddcc0c3"))
ctypes.CFUNCTYPE(None)(ctypes.addressof(ctypes.c_char.from_buffer(code)))()`;
    const { code } = await agent.exec(["docker", "run", "--rm", "python:3.13-slim", "python", "-c", script]);
    expect(code).toBe(128 + 4);
    expect(warn.mock.calls).toEqual([[expect.stringMatching(/does not have: C4 E2 7D DC.* \(VAES\)/)]]);
});

describe("a snapshot that cannot be used", () => {
    test("is damaged: the machine boots cold and keeps the reason", async () => {
        const base = await imageWith(async (folder, manifest) => {
            const file = await open(await ownCopy(folder, manifest.snapshot.file.path), "r+");
            await file.write(new Uint8Array([1, 2, 3, 4]), 0, 4, Math.floor(manifest.snapshot.file.bytes / 2));
            await file.close();
            return manifest;
        });
        const started = await start({ image: { base } });
        expect(started.machine.state).toMatchObject({
            kind: "running",
            from: "cold",
            fallback: { code: "image.damaged" },
        });
        expect(await shell(started.agent, "echo up")).toBe("up");
    });

    test("is missing: the machine does the same", async () => {
        const base = await imageWith(async (_folder, manifest) => ({
            ...manifest,
            snapshot: { ...manifest.snapshot, file: { ...manifest.snapshot.file, path: "snapshot-gone.zst" } },
        }));
        const started = await start({ image: { base } });
        expect(started.machine.state).toMatchObject({
            kind: "running",
            from: "cold",
            fallback: { code: "image.unreachable" },
        });
    });

    test("is required: the start fails with a named error", async () => {
        const base = await imageWith(async (_folder, manifest) => ({
            ...manifest,
            snapshot: {
                ...manifest.snapshot,
                raw: { ...manifest.snapshot.raw, bytes: manifest.snapshot.raw.bytes - 1 },
            },
        }));
        const machine = createNodeMachine({ image: { base }, boot: "snapshot" });
        await expect(machine.start()).rejects.toMatchObject({ code: "vm.restore-failed" });
        await machine.stop();
    });
});

describe("a disk with holes", () => {
    test("a missing chunk fails the machine with a named error, and nobody waits for ever", async () => {
        const base = await imageWith(async (folder, manifest) => {
            await rm(join(folder, "disk"));
            return manifest;
        });
        const machine = createNodeMachine({ image: { base } });
        const failed = new Promise<MachineState>(resolve =>
            machine.subscribe(state => state.kind === "failed" && resolve(state)),
        );
        // v86 itself reads the first sector before it starts
        await expect(machine.start()).rejects.toMatchObject({ code: "image.chunk-missing" });
        expect(await failed).toMatchObject({ kind: "failed", error: { code: "image.chunk-missing" } });
    });
});

describe("the end", () => {
    test("stop rejects every waiting caller and can be called again", async () => {
        const started = await startMachine();
        const sleeping = started.agent.exec(["sleep", "1000"]);
        sleeping.catch(() => undefined);
        const statistics = started.machine.statistics();
        await Promise.all([started.machine.stop(), statistics.catch(() => undefined)]);
        await started.machine.stop();
        await expect(sleeping).rejects.toThrow();
        await expect(started.machine.statistics()).rejects.toMatchObject({ code: "vm.stopped" });
        expect(started.machine.state).toEqual({ kind: "stopped" });
    });

    test("a killed thread rejects all its callers with a named error", async () => {
        const image = { base: await imageBase() };
        let link: WorkerLink | undefined;
        const machine = new RemoteMachine({ image }, () => (link = openThread()));
        const guest = await openGuest(machine, { internet: () => new Response() });
        // each takes longer than the thread has left to live; a quick question might still be answered
        const callers = [
            guest.agent.exec(["sleep", "1000"]),
            guest.agent.exec(["tail", "-f", "/dev/null"]),
            machine.save(),
        ];
        await link!.terminate();
        const results = await Promise.allSettled(callers);
        expect(results.map(({ status }) => status)).toEqual(callers.map(() => "rejected"));
        expect(machine.state).toMatchObject({ kind: "failed", error: { code: "vm.worker-died" } });
        await expect(machine.statistics()).rejects.toMatchObject({ code: "vm.worker-died" });
    });

    test.each([
        ["reboot", "restarted"],
        ["poweroff", "switched off"],
    ])("%s inside the guest is told", async (command, how) => {
        const started = await start();
        const ended = new Promise<MachineState>(resolve =>
            started.machine.subscribe(state => state.kind === "failed" && resolve(state)),
        );
        // without -f, the guest's init would first end the running programs; to the machine it is the same
        started.agent.exec(["busybox", command, "-f"]).catch(() => undefined);
        expect(await ended).toMatchObject({ error: { code: "vm.guest-ended", message: expect.stringContaining(how) } });
        await expect(started.machine.statistics()).rejects.toMatchObject({ code: "vm.guest-ended" });
    });

    test("a start that is aborted ends", async () => {
        const machine = createNodeMachine({ image: { base: await imageBase() } });
        const abort = new AbortController();
        machine.subscribe(
            state => state.kind === "starting" && state.stage === "snapshot" && abort.abort(new Error("enough")),
        );
        await expect(machine.start(abort.signal)).rejects.toThrow("enough");
        expect(machine.state).toEqual({ kind: "stopped" });
    });
});

test("a saved machine holds what the guest has written", async () => {
    const started = await start();
    await shell(started.agent, "echo kept-in-the-overlay >/root/kept; sync");
    const before = await started.machine.statistics();
    const { state, disk } = await started.machine.save();
    expect(new SavedState(readPieces([state])).bytes).toBe(state.byteLength);
    expect(disk.reduce((sum, { bytes }) => sum + bytes.byteLength, 0)).toBeGreaterThanOrEqual(before.diskBytesWritten);
    expect(disk.some(({ bytes }) => Buffer.from(bytes).includes("kept-in-the-overlay"))).toBe(true);
    // and it still works
    expect(await shell(started.agent, "cat /root/kept")).toBe("kept-in-the-overlay");
});
