/** Passes messages between a page and its sandbox's launcher. The agent's stream is counted, and never parsed. */
import * as v from "valibot";
import { toGatewaySchema } from "../../../machine/remote/protocol";
import { WINDOW } from "../../../machine/remote/resumable-stream";
import { delay } from "../../../shared/async/abort";
import type { Bytes } from "../../../shared/bytes/bytes";
import type { SandboxOffer } from "../../../shared/domain/sandbox-offer";
import type { Connection } from "../../gateway/connection";
import type { GuestNetwork } from "../../gateway/guest-network";
import type { Opened } from "../launcher/link";

/** Bytes a second in each direction. A message counts as `MESSAGE_COST` more, so at most 2,000 pass. */
const RATE = 8 << 20;
const MESSAGE_COST = 4 << 10;

const readySchema = v.object({ kind: v.literal("ready"), resumeAt: v.number(), reattached: v.boolean() });

const fromLauncherSchema = v.variant("kind", [
    v.object({ kind: v.literal("ack"), read: v.number() }),
    v.object({ kind: v.literal("expiring"), limit: v.picklist(["idle", "hidden", "total"]), seconds: v.number() }),
    v.object({ kind: v.literal("extended") }),
]);

/** The function counts a message's bytes, and returns the milliseconds to wait. A second's worth passes at once. */
function throttle(): (bytes: number) => number {
    let due = -Infinity;
    return bytes => {
        const now = performance.now();
        due = Math.max(due, now - 1_000) + ((MESSAGE_COST + bytes) / RATE) * 1_000;
        return due - now;
    };
}

export interface RelayOptions {
    network: GuestNetwork;
    offer: SandboxOffer;
    /** The page no longer wants the sandbox. */
    onStop(): void;
}

/** Ends by rejecting as the link does. */
export async function relay(connection: Connection, { link, reply }: Opened, options: RelayOptions): Promise<never> {
    const { network, offer } = options;
    const [up, down] = [throttle(), throttle()];
    connection.onMessage = (raw, bytes) => {
        if (link.backlog > 4 * WINDOW) return connection.drop();
        connection.pause(up(bytes));
        if (raw instanceof Uint8Array) return link.send(raw);
        const message = v.parse(toGatewaySchema, raw);
        if (message.kind === "network") network.receive(message.body);
        else if (message.kind === "stop") options.onStop();
        else link.send(message);
    };
    connection.send({ ...v.parse(readySchema, reply), offer });
    connection.lifetime.add(network.follow(body => connection.send({ kind: "network", body })));
    for (;;) {
        const message = await link.next();
        const isData = message instanceof Uint8Array;
        connection.send(isData ? (message as Bytes) : v.parse(fromLauncherSchema, message));
        const wait = down(isData ? message.length : 0);
        if (wait > 0) await delay(wait);
    }
}
