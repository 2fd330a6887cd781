import { createHash } from "node:crypto";
import { readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { connectAgent } from "../../../machine/agent/connect";
import { openShell } from "../../../machine/agent/shell";
import type { Agent } from "../../../machine/agent/agent";
import { until } from "../../../shared/async/abort";
import { DrydockError } from "../../../shared/errors";
import { openGuest } from "../../../machine/guest/guest";
import type { ImageManifest } from "../../../machine/image/image";
import type { EmulatedMachine } from "../../../machine/emulator/emulated-machine";
import { createNodeMachine } from "../../../machine/emulator/node/node-machine";
import type { ChangedBlock } from "../formats/chunks";
import { compressZstd } from "../formats/compression";
import { defineStage, type Stage } from "../stage-runner/stage";
import { writeDraft } from "./draft";
import { MEMORY, QUICK_LEVEL, type ImageParts } from "./image-parts";
import type { Inputs } from "./inputs";

/** For kernel and agent, and for the engine: 10 s each on an idle machine, far more where builds run side by side. */
const BOOT_TIMEOUT = 900_000;

/**
 * Boots the disk, waits for agent and engine, makes the memory small and saves it. Output: state.zst; state.json, which says
 * what that unpacks to; and the blocks that the guest wrote (blocks.bin: 8 bytes offset, 4 bytes length, content; little
 * endian).
 */
export function snapshotStage({ workshop }: Inputs, parts: ImageParts): Stage {
    return defineStage(workshop, {
        name: "snapshot",
        code: [import.meta.filename],
        inputs: [],
        needs: Object.values(parts),
        async run(context) {
            const { out, signal, progress } = context;
            const draft = join(out, "draft");
            const disk = join(parts.disk.folder, "disk.img");
            await writeDraft(draft, { ...parts, disk, options: ONE_PAGE }, context);
            progress("booting");
            const kernelLog: string[] = [];
            const machine = createNodeMachine({
                image: { base: pathToFileURL(`${draft}/`).href },
                memory: MEMORY,
                boot: "cold",
                onKernelLog: line => kernelLog.push(line),
            });
            try {
                await machine.start(signal);
                const agent = await connectWithin(machine, kernelLog, signal);
                progress("starting the engine");
                await engineUp(agent, signal);
                progress("preparing the memory");
                await shell(agent, SHRINK, signal);
                agent.close();
                await visit(machine, signal);
                progress("saving");
                const { state, disk } = await machine.save();
                const raw: RawState = { bytes: state.length, sha256: createHash("sha256").update(state).digest("hex") };
                await writeFile(join(out, "state.json"), JSON.stringify(raw));
                await writeFile(join(out, "state.zst"), await compressZstd(state, QUICK_LEVEL));
                await writeFile(join(out, "blocks.bin"), packBlocks(disk));
            } finally {
                await machine.stop();
                await writeFile(join(out, "kernel.log"), kernelLog.join("\n"));
            }
            await rm(draft, { recursive: true });
        },
    });
}

/**
 * Makes the memory small. After the start it holds 80 MB of programs' pages that nothing needs any more; the kernel
 * frees them all when asked, even mapped ones. Then the pages that a visit touches, up to the end of a first `docker
 * run`, are read in again and go into the snapshot: as chunks of the disk, the same pages would cost three times the
 * bytes, 330 requests and seconds of waiting. They are read page by page, without their neighbours on the disk: see
 * {@link ONE_PAGE}.
 */
const SHRINK = `
docker ps >/dev/null
docker images >/dev/null
sync
for turn in 1 2 3 4; do
    # "try again" is its way to say that there was less than asked for
    echo 400M >/sys/fs/cgroup/memory.reclaim || true
done 2>/dev/null
echo 3 >/proc/sys/vm/drop_caches
`;

/**
 * Added to the command line of the boot: the guest's init reads the disk page by page from then on. It has to be that
 * early because Linux settles how far a file is read ahead when it is opened, and engine and agent stay open.
 */
const ONE_PAGE = "read_ahead_kb=0";

/** Typed in a terminal, where none of it may remain. */
const VISIT = ["ls --color=auto / | cat", "docker images", "docker run --rm busybox true", "docker ps"];

/** 128 is Linux's own. */
const GROWN = `
echo 128 >/sys/block/sda/queue/read_ahead_kb
sync
`;

/** Does what a page and its student do first, which also brings in the pages of the agent and of the shell. */
async function visit(machine: EmulatedMachine, signal: AbortSignal): Promise<void> {
    const guest = await openGuest(machine, { internet: () => new Response(null, { status: 404 }), signal });
    try {
        await guest.engineReady(signal);
        const { agent } = guest;
        const file = "/workspace/.visit";
        const unwatch = agent.files.watch("/workspace", () => undefined);
        await agent.files.write(file, "", { signal });
        await agent.files.list("/workspace", { recursive: true, signal });
        await agent.files.read(file, { signal });
        await agent.files.remove(file);
        unwatch();
        await agent.usage();
        const terminal = await openShell(agent, { columns: 80, rows: 24 });
        const shown = terminal.output.pipeTo(new WritableStream());
        for (const command of ["unset HISTFILE", ...VISIT]) {
            const { code, output } = await terminal.run(command, signal);
            if (code !== 0)
                throw new DrydockError(
                    "image.guest-script",
                    `"${command}" in the guest ended with status ${code}: ${output}`,
                    "Look at VISIT in src/image/builder/stages/snapshot.ts.",
                );
        }
        terminal.close();
        await Promise.allSettled([shown, terminal.exit]);
        await guest.docker.containers.list({ signal });
        await shell(agent, GROWN, signal);
    } finally {
        guest.close();
    }
}

async function connectWithin(
    machine: EmulatedMachine,
    kernelLog: readonly string[],
    signal: AbortSignal,
): Promise<Agent> {
    try {
        return await connectAgent(machine.connect(), { signal, timeout: BOOT_TIMEOUT });
    } catch (thrown) {
        throw new DrydockError(
            "image.guest-silent",
            `The guest did not start. The end of its kernel log:\n${kernelLog.slice(-15).join("\n")}`,
            "Look for the cause in /sbin/drydock-init or the agent.",
            { cause: thrown },
        );
    }
}

async function engineUp(agent: Agent, signal: AbortSignal): Promise<void> {
    try {
        // the socket first: each start of the client would take a second from the engine
        const ask = ["sh", "-c", "test -S /run/docker.sock && docker version"];
        await until(async () => ((await agent.exec(ask, { signal })).code === 0 ? true : undefined), {
            every: 1000,
            timeout: BOOT_TIMEOUT,
            what: "The start of the Docker engine",
            signal,
        });
    } catch (thrown) {
        const tail = await agent.exec(["sh", "-c", "tail -n 20 /var/log/*.log"]);
        throw new DrydockError(
            "image.engine-silent",
            `The Docker engine did not start. The end of its logs:\n${tail.stdout}`,
            "Look for what stopped it.",
            { cause: thrown },
        );
    }
}

async function shell(agent: Agent, script: string, signal: AbortSignal): Promise<string> {
    const result = await agent.exec(["bash", "-ec", script], { signal });
    if (result.code !== 0)
        throw new DrydockError(
            "image.guest-script",
            `A script in the guest ended with status ${result.code}: ${result.stderr.trim()}`,
            "Look at the script in src/image/builder/stages/snapshot.ts.",
        );
    return result.stdout;
}

const BLOCK_HEADER = 12;

export function packBlocks(blocks: readonly ChangedBlock[]): Buffer {
    return Buffer.concat(
        blocks.flatMap(({ offset, bytes }) => {
            const header = Buffer.alloc(BLOCK_HEADER);
            header.writeBigUInt64LE(BigInt(offset), 0);
            header.writeUInt32LE(bytes.length, 8);
            return [header, bytes];
        }),
    );
}

export function unpackBlocks(packed: Buffer): ChangedBlock[] {
    const blocks: ChangedBlock[] = [];
    for (let at = 0; at < packed.length;) {
        const length = packed.readUInt32LE(at + 8);
        blocks.push({
            offset: Number(packed.readBigUInt64LE(at)),
            bytes: packed.subarray(at + BLOCK_HEADER, at + BLOCK_HEADER + length),
        });
        at += BLOCK_HEADER + length;
    }
    return blocks;
}

type RawState = ImageManifest["snapshot"]["raw"];

/** The content of a finished snapshot stage. `file`: the path of the compressed state. */
export async function readSnapshot({
    folder,
}: Stage): Promise<{ file: string; raw: RawState; blocks: ChangedBlock[] }> {
    return {
        file: join(folder, "state.zst"),
        raw: JSON.parse(await readFile(join(folder, "state.json"), "utf8")) as RawState,
        blocks: unpackBlocks(await readFile(join(folder, "blocks.bin"))),
    };
}
