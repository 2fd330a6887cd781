/** A preloaded image needs no request, so only the guest's engine knows whether it was used. */
import { within } from "../../shared/async/abort";
import type { Guest } from "../../machine/guest/guest";
import { isClusterCheckpoint } from "../../machine/image/bare-base";
import type { ImageManifest } from "../../machine/image/image";
import { currentTrace } from "./trace";

/**
 * $0: when the base was built, $@: image ids. Prints those that are unused. overlay2 rewrites a layer's file `committed`
 * whenever it puts a container or a build step on top, also one that has been removed since.
 */
const UNUSED = `for id; do
    top=$(docker image inspect -f '{{.GraphDriver.Data.UpperDir}}' "$id") || continue
    later=$(find "\${top%/diff}" -maxdepth 1 -name committed -newermt "$0") || continue
    [ -n "$later" ] || echo "$id"
done`;

/** Milliseconds. The images of a guest that stays silent count as used. */
const PATIENCE = 60_000;

export interface TracedStart {
    manifest: Pick<ImageManifest, "preloaded" | "builtAt">;
    native: boolean;
    /** The path of its prebuilt checkpoint. */
    prepared?: string | undefined;
}

/** While a trace is on, `close` first asks the engine, and the machine's `stop` waits for that. */
export function tracedGuest(guest: Guest, { manifest, native, prepared }: TracedStart): Guest {
    const trace = currentTrace();
    if (!trace) return guest;
    trace({ kind: "guest", native });
    // a cluster's base lacks some of these images, and its checkpoint depends on all the others
    if (isClusterCheckpoint(prepared ?? "")) return guest;

    const ask = async (): Promise<void> => {
        const command = ["sh", "-c", UNUSED, manifest.builtAt, ...manifest.preloaded.map(({ digest }) => digest)];
        const unused = await within(guest.agent.exec(command), PATIENCE, "The list of unused images").then(
            ({ stdout }) => stdout,
            () => "",
        );
        for (const { ref, digest } of manifest.preloaded)
            if (!unused.includes(digest)) trace({ kind: "preloaded", ref });
        guest.close();
    };
    let closed: Promise<void> | undefined;
    const close = (): Promise<void> => (closed ??= ask());
    const stop = guest.machine.stop.bind(guest.machine);
    guest.machine.stop = () => close().then(stop);
    return { ...guest, close: () => void close() };
}
