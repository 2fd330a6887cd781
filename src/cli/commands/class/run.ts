/** Runs a class until it is interrupted. The portable folder bundles this, so it imports no build or authoring code. */
import { startClass } from "../../../classroom/server/start";
import { interrupted } from "../../../shared/node/interrupted";
import type { ServerOptions } from "../../../hosting/server/server";
import { announcement, instructorLink, verificationNotes } from "./announcement";
import type { ClassSettings } from "./options";
import { withPrefetch } from "../../../hosting/prefetch/route";

/** `served`: the page, the image and the courses. */
export async function runClass(
    { listen, json, prefetch, ...settings }: ClassSettings,
    served: ServerOptions,
): Promise<void> {
    const running = await startClass({
        ...settings,
        server: { ...withPrefetch(served, prefetch), ...listen },
        tell: text => (settings.log ? settings.log("notice", { text }) : console.error(text)),
    });
    const stopped = interrupted();
    const { url, addresses, joinCode, id } = running;
    const { data } = settings;
    if (json) console.log(JSON.stringify({ url, addresses, joinCode, board: instructorLink(running), id, data }));
    else
        console.log(
            announcement(
                running,
                data,
                process.stdout.isTTY && process.stdout.hasColors(),
                verificationNotes(settings),
            ),
        );
    await stopped;
    await running.close();
}
