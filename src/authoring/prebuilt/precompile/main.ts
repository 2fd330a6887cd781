/**
 * A separate process for a cluster's rehearsal, as for the base's: the watched machine cannot be shut down. Arguments:
 * a `ClusterRehearsal` as JSON, and the folder for the result.
 */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { openShell } from "../../../machine/agent/shell";
import { DrydockError, messageOf } from "../../../shared/errors";
import { terminalsOn } from "../../../machine/guest/cluster-access/on-host";
import { openGuest } from "../../../machine/guest/guest";
import { createFileBundle } from "../../../image/store/file-bundle";
import {
    createWatchedMachine,
    PageHasher,
    type RecordedPage,
    Recorder,
} from "../../../machine/emulator/node/precompile";
import { writeCode } from "../../../image/builder/precompile/write-code";
import { createInternet } from "../../../sandbox/internet/router";
import { startedFrom } from "../../../machine/machine";
import { FIRST_OWN_INDEX, OWN_CODE_INDEX } from "../../../machine/image/own-code";
import type { ClusterRehearsal } from "./start";

async function rehearse({ image, path, commands, host, memory }: ClusterRehearsal): Promise<RecordedPage[]> {
    const recorder = new Recorder(await PageHasher.create());
    const options = { image: { base: pathToFileURL(`${image}/`).href }, leastMemory: memory, prepared: path };
    const machine = createWatchedMachine(options, () => undefined, recorder);
    const guest = await openGuest(machine, { internet: createInternet(createFileBundle(image)) });
    await guest.engineReady();
    if (!startedFrom(machine, "prepared")) throw new Error("The VM did not start from the cluster's checkpoint.");
    const terminals = terminalsOn(guest.agent, host);
    const shell = await openShell(terminals, { columns: 100, rows: 30 });
    shell.output.pipeTo(new WritableStream()).catch(() => undefined); // it ends with the guest
    for (const command of commands) {
        console.error(`rehearsing: ${command.slice(0, 50)}`);
        const { code, output } = await shell.run(command, AbortSignal.timeout(COMMAND_MILLISECONDS));
        // on a host under heavy load a client may time out; what it has run until then still counts
        if (code !== 0) console.error(`"${command}" exited with status ${code}: ${output.slice(-500).trim()}`);
    }
    guest.close();
    await machine.stop();
    return recorder.pages;
}

/** Ten times what the slowest takes. `docker service create` waits for ever if a task keeps failing. */
const COMMAND_MILLISECONDS = 900_000;

const [given, out] = process.argv.slice(2);
if (!given || !out) throw new Error("usage: main REHEARSAL OUT");
try {
    const pages = await rehearse(JSON.parse(given) as ClusterRehearsal);
    console.error(`compressing the code of ${pages.length} pages`);
    await writeFile(join(out, OWN_CODE_INDEX), JSON.stringify(await writeCode(out, pages, FIRST_OWN_INDEX)));
    process.exit(0);
} catch (thrown) {
    console.error(thrown instanceof DrydockError ? `${thrown.message}\n${thrown.advice}` : messageOf(thrown));
    process.exit(1);
}
