/**
 * Runs common commands in a VM that is thrown away, and keeps two things: which chunks of the disk they read, and the
 * code that the emulator compiled for them.
 */
import { readFile, stat } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { openShell } from "../../../machine/agent/shell";
import { openGuest } from "../../../machine/guest/guest";
import { createFileBundle } from "../../store/file-bundle";
import { createInternet } from "../../../sandbox/internet/router";
import { HASH_BYTES } from "../formats/chunks";
import { BY_PACK, FILES, FIRST, LATER } from "./commands";
import {
    createWatchedMachine,
    PageHasher,
    type RecordedPage,
    Recorder,
} from "../../../machine/emulator/node/precompile";

export interface Reads {
    /** Chunk numbers in order of first use. */
    chunks: number[];
    /** Compressed bytes that each command fetched in addition to those before it. */
    bytes: { command: string; chunks: number; bytes: number }[];
}

/** `folder`: of an image that has these packs. */
export async function rehearse(
    folder: string,
    tablePath: string,
    packs: readonly string[],
    say: (text: string) => void,
): Promise<{ reads: Reads; pages: RecordedPage[] }> {
    const table = await readFile(join(folder, tablePath));
    const chunkOf = new Map<string, number>();
    for (let chunk = table.length / HASH_BYTES - 1; chunk >= 0; chunk--)
        chunkOf.set(table.toString("hex", chunk * HASH_BYTES, (chunk + 1) * HASH_BYTES), chunk);

    const seen = new Map<number, string>();
    const kernelLog: string[] = [];
    const recorder = new Recorder(await PageHasher.create());
    const machine = createWatchedMachine(
        {
            image: { base: pathToFileURL(`${folder}/`).href },
            boot: "snapshot",
            onKernelLog: line => kernelLog.push(line),
        },
        url => {
            const chunk = chunkOf.get(/\/([0-9a-f]+)\.zst$/.exec(url)?.[1] ?? "");
            if (chunk !== undefined && !seen.has(chunk)) seen.set(chunk, url);
        },
        recorder,
    );
    const sizeOf = async (from: number): Promise<number> => {
        let bytes = 0;
        for (const url of [...seen.values()].slice(from)) bytes += (await stat(fileURLToPath(url))).size;
        return bytes;
    };
    const reads: Reads = { chunks: [], bytes: [] };
    try {
        const guest = await openGuest(machine, { internet: createInternet(createFileBundle(folder)) });
        await guest.engineReady();
        for (const [place, files] of Object.entries(FILES))
            for (const [name, text] of Object.entries(files)) await guest.agent.files.write(`${place}/${name}`, text);
        // in a terminal, as a student types them: programs draw their progress there
        const shell = await openShell(guest.agent, { columns: 100, rows: 30 });
        shell.output.pipeTo(new WritableStream()).catch(() => undefined); // it ends with the guest
        const type = async (command: string): Promise<void> => {
            say(`rehearsing: ${command.slice(0, 50)}`);
            const { code, output } = await shell.run(command);
            // On a host under heavy load, a client may time out; what it has run and read until then still counts.
            if (code !== 0) say(`"${command}" exited with status ${code}: ${output.slice(-500).trim()}`);
        };
        for (const command of FIRST) {
            const before = seen.size;
            await type(command);
            reads.bytes.push({ command, chunks: seen.size - before, bytes: await sizeOf(before) });
        }
        reads.chunks = [...seen.keys()];
        for (const command of [...LATER, ...packs.flatMap(name => BY_PACK[name] ?? [])]) await type(command);
        guest.close();
    } catch (thrown) {
        say(`The end of the kernel's log:\n${kernelLog.slice(-80).join("\n")}`);
        throw thrown;
    } finally {
        await machine.stop();
    }
    return { reads, pages: recorder.pages };
}
