/** /packs/<name>: the status of a pack, and a request to build it next. */
import type { IncomingMessage } from "node:http";
import type { PackStatus } from "../../shared/domain/pack-status";

export interface ServedPacks {
    /** undefined: there is no such pack. */
    status(name: string): Promise<PackStatus | undefined>;
    /** Moves the pack to the front. Does nothing if it is built or being built. */
    want(name: string): Promise<void>;
}

export async function answerPack(
    { method, headers }: IncomingMessage,
    name: string,
    packs: ServedPacks | undefined,
): Promise<PackStatus | { refused: number; text: string }> {
    if (method !== "GET" && method !== "POST") return { refused: 405, text: "Only GET and POST are allowed." };
    // a form on another site can POST here too, but it cannot set this header
    if (method === "POST" && headers["x-drydock"] === undefined)
        return { refused: 403, text: "Only Drydock's page can ask for a pack." };
    if (!packs || !(await packs.status(name))) return { refused: 404, text: "This server builds no such pack." };
    if (method === "POST") await packs.want(name);
    return (await packs.status(name))!;
}
