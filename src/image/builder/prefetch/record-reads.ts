/** Runs a student's first commands in a VM that is thrown away, and notes which chunks of the disk it fetches. */
import { once } from "node:events";
import { appendFile, readFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { openShell } from "../../../machine/agent/shell";
import { createNodeMachine } from "../../../machine/emulator/node/start";
import { openGuest } from "../../../machine/guest/guest";
import { chunkPath } from "../../../machine/image/chunk-table";
import type { ImageManifest } from "../../../machine/image/image";
import { createInternet } from "../../../sandbox/internet/router";
import { openDisk } from "../../store/disk/image-disk";
import { createFileBundle } from "../../store/file-bundle";
import type { StageContext } from "../stage-runner/stage";
import { FIRST_COMMANDS, FLASK } from "./commands";

/** `folder`: of an image with the core. Resolves to chunk numbers, in the order of their first use. */
export async function recordReads(
    folder: string,
    manifest: Pick<ImageManifest, "disk">,
    context: StageContext,
): Promise<number[]> {
    const { table } = await openDisk(folder, manifest);
    const chunkAt = new Map<string, number>();
    for (let chunk = table.length - 1; chunk >= 0; chunk--) {
        const hash = table.hash(chunk);
        if (hash !== undefined) chunkAt.set(`/${chunkPath(hash)}`, chunk);
    }
    const read = new Set<number>();
    const server = createServer((request, response) => {
        const { pathname } = new URL(request.url!, "http://localhost");
        const chunk = chunkAt.get(pathname);
        if (chunk !== undefined) read.add(chunk);
        readFile(join(folder, pathname)).then(
            content => response.end(content),
            () => response.writeHead(404).end(),
        );
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    try {
        await runCommands(folder, `http://127.0.0.1:${(server.address() as AddressInfo).port}/`, context);
        return [...read];
    } finally {
        server.close().closeAllConnections();
    }
}

async function runCommands(folder: string, base: string, { log, signal, progress }: StageContext): Promise<void> {
    const machine = createNodeMachine({ image: { base }, boot: "snapshot" });
    try {
        const guest = await openGuest(machine, { internet: createInternet(createFileBundle(folder)), signal });
        await guest.engineReady(signal);
        for (const [name, text] of Object.entries(FLASK)) await guest.agent.files.write(`/tmp/flask/${name}`, text);
        // in a terminal, as a student types them: programs draw their progress there
        const shell = await openShell(guest.agent, { columns: 100, rows: 30 });
        shell.output.pipeTo(new WritableStream()).catch(() => undefined); // it ends with the guest
        for (const [done, command] of FIRST_COMMANDS.entries()) {
            progress(`running command ${done + 1} of ${FIRST_COMMANDS.length}`);
            const { code, output } = await shell.run(command, signal);
            // On a host under heavy load, a client may time out; what it has read until then still counts.
            if (code !== 0) await appendFile(log, `"${command}" exited with status ${code}:\n${output}\n`);
        }
        guest.close();
    } finally {
        await machine.stop();
    }
}
