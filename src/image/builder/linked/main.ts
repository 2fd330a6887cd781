/**
 * Records a workload in a VM that is thrown away, and links what it ran. It is a process of its own because linking takes
 * a gigabyte and blocks its thread. Arguments: the workload's name, the folder of an image, and the folder to fill.
 */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { AHEAD_OF_TIME, link } from "../../../machine/cpu/linking/link";
import { createNodeMachine } from "../../../machine/emulator/node/node-machine";
import { openGuest } from "../../../machine/guest/guest";
import { createInternet } from "../../../sandbox/internet/router";
import { createFileBundle } from "../../store/file-bundle";
import { MODULE_RECORD } from "../packs/assemble";
import { addModule } from "./add-module";
import { runWorkload } from "./run-workload";
import { WORKLOADS } from "./workloads/list";

const [name, image, out] = process.argv.slice(2);
const workload = WORKLOADS.find(one => one.name === name);
if (!workload || !image || !out) throw new Error("usage: main WORKLOAD IMAGE OUT");
const { images, packs, cluster } = workload;

const machine = createNodeMachine({
    image: { base: pathToFileURL(`${image}/`).href },
    leastMemory: cluster?.memory || undefined,
    records: true,
});
const guest = await openGuest(machine, { internet: createInternet(createFileBundle(image)) });
// what the system's module has is then not recorded again
await machine.loadModules([]);
await guest.engineReady();
// On a host under heavy load, a client may time out; what has run until then still counts.
for (const failure of await runWorkload(guest.agent, workload, console.error)) console.error(failure);
const recording = await machine.takeRecording();
guest.close();
await machine.stop();

console.error(`linking ${recording.length} pages`);
const about = { name: workload.name, images, pack: packs[0]! };
await writeFile(join(out, MODULE_RECORD), JSON.stringify(await addModule(out, link(recording, AHEAD_OF_TIME)!, about)));
