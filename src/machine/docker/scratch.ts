/** Removes what a scratch run has created. It uses the Engine API, because each start of the CLI takes seconds in the VM. */
import { until } from "../../shared/async/abort";
import { DrydockError } from "../../shared/errors";
import { msg } from "../../shared/i18n/message";
import { toSummary } from "./containers";
import { toImageSummary, toNetwork, toVolume } from "./images";
import { isScratchName, scratchLabel } from "./own";
import * as replies from "./replies";
import type { Transport } from "./transport";

/** Milliseconds between two rounds, and for all rounds. */
const PAUSE = 100;
const LIMIT = 30_000;

/** Repeats until nothing is left: the engine may still be creating or removing something for a killed client. */
export async function removeScratch(transport: Transport, signal: AbortSignal): Promise<void> {
    await until(
        async () => {
            const paths = await leftovers(transport, signal);
            await Promise.all(paths.map(path => remove(transport, path, signal)));
            return paths.length === 0 || undefined;
        },
        { every: PAUSE, timeout: LIMIT, what: msg("The cleanup after a check"), signal },
    );
}

/** A volume that a container uses stays. */
export const removeVolume = (transport: Transport, name: string, signal: AbortSignal): Promise<void> =>
    remove(transport, `/volumes/${encodeURIComponent(name)}`, signal);

/** The paths to delete next. Containers go first, because they hold everything else. */
async function leftovers(transport: Transport, signal: AbortSignal): Promise<string[]> {
    const get = async (path: string) => (await transport.ask(path, { signal }))?.bytes ?? "";
    const containers = replies
        .parseReply(replies.containerList, await get("/containers/json?all=1"), "GET /containers/json")
        .map(toSummary)
        .filter(one => scratchLabel in one.labels || one.names.some(isScratchName));
    if (containers.length > 0) return containers.map(one => `/containers/${one.id}?force=1&v=1`);
    const networks = replies.parseReply(replies.networkList, await get("/networks"), "GET /networks").map(toNetwork);
    const volumes = replies.parseReply(replies.volumeList, await get("/volumes"), "GET /volumes").Volumes.map(toVolume);
    const images = replies.parseReply(replies.imageList, await get("/images/json"), "GET /images/json");
    return [
        ...networks.filter(one => isScratchName(one.name)).map(one => `/networks/${one.id}`),
        ...volumes.filter(one => isScratchName(one.name)).map(one => `/volumes/${encodeURIComponent(one.name)}`),
        // Without the label the image may be the student's, so only the tag goes. Its parents may be theirs in any case.
        ...images
            .map(toImageSummary)
            .flatMap(one => (scratchLabel in one.labels ? [one.id] : one.tags.filter(isScratchName)))
            .map(name => `/images/${name}?force=1&noprune=1`),
    ];
}

async function remove(transport: Transport, path: string, signal: AbortSignal): Promise<void> {
    try {
        await transport.ask(path, { method: "DELETE", signal, lookup: true });
    } catch (thrown) {
        // in use, or already being removed
        if (!(thrown instanceof DrydockError && thrown.code === "docker.refused")) throw thrown;
    }
}
