/**
 * Runs a student's first commands in a VM that is thrown away, and lists the chunks of the disk that it fetches, in the
 * order of their first use. It is a process of its own because the watched machine runs in the main thread and cannot be
 * shut down. Arguments: the folder of an image with the core, and the file for the list.
 */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { openShell } from "../../../machine/agent/shell";
import { createWatchedMachine } from "../../../machine/emulator/node/watched-machine";
import { openGuest } from "../../../machine/guest/guest";
import { chunkPath } from "../../../machine/image/chunk-table";
import { parseManifest } from "../../../machine/image/manifest";
import { createInternet } from "../../../sandbox/internet/router";
import { openDisk } from "../../store/disk/image-disk";
import { createFileBundle } from "../../store/file-bundle";
import { FIRST_COMMANDS, FLASK } from "./commands";

const [folder, list] = process.argv.slice(2);
if (!folder || !list) throw new Error("usage: main FOLDER LIST");

const base = pathToFileURL(`${folder}/`).href;
const { table } = await openDisk(folder, parseManifest(await readFile(join(folder, "image.json"), "utf8")));
const chunkAt = new Map<string, number>();
for (let chunk = table.length - 1; chunk >= 0; chunk--) {
    const hash = table.hash(chunk);
    if (hash !== undefined) chunkAt.set(new URL(chunkPath(hash), base).href, chunk);
}

const read = new Set<number>();
const machine = createWatchedMachine({ image: { base }, boot: "snapshot" }, url => {
    const chunk = chunkAt.get(url);
    if (chunk !== undefined) read.add(chunk);
});
const guest = await openGuest(machine, { internet: createInternet(createFileBundle(folder)) });
await guest.engineReady();
for (const [name, text] of Object.entries(FLASK)) await guest.agent.files.write(`/tmp/flask/${name}`, text);
// in a terminal, as a student types them: programs draw their progress there
const shell = await openShell(guest.agent, { columns: 100, rows: 30 });
shell.output.pipeTo(new WritableStream()).catch(() => undefined); // it ends with the guest
for (const [done, command] of FIRST_COMMANDS.entries()) {
    console.error(`running command ${done + 1} of ${FIRST_COMMANDS.length}, after ${read.size} chunks`);
    const { code, output } = await shell.run(command);
    // On a host under heavy load, a client may time out; what it has read until then still counts.
    if (code !== 0) console.error(`"${command}" exited with status ${code}: ${output.slice(-500).trim()}`);
}
await writeFile(list, JSON.stringify([...read]));
process.exit(0);
