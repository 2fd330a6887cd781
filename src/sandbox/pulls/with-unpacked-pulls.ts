/**
 * Unpacking a layer costs an emulated CPU about 45 instructions a byte. So the page unpacks a real image while the engine
 * waits for its manifest, and the engine then finds that it has the layers already.
 */
import type { Guest } from "../../machine/guest/guest";
import type { Bytes } from "../../shared/bytes/bytes";
import { msg } from "../../shared/i18n/message";
import { translate } from "../../shared/i18n/translate";
import type { Internet } from "../internet/internet";
import { untold, type ToldManifest } from "../internet/request-events";
import type { ImageUnpacker } from "./image-unpacker";

/** The engine and its BuildKit. Other programs only look at an image, or have a store of their own. */
const ENGINE = /^(docker|buildkit)\//;

const UNPACKED = msg("Docker says that this image's layers exist already, because they were unpacked outside the VM.");

/**
 * `guest`: the one whose requests these are. `withCatalogue`: whether the catalogue's images count too. Lessons show their
 * pulls, and clusters make hard links to their files.
 */
export function withUnpackedPulls(
    internet: Internet,
    guest: () => Promise<Guest>,
    withCatalogue: () => boolean,
): Internet {
    let unpacker: Promise<ImageUnpacker> | undefined;

    async function openBlob(manifest: Request, digest: string, signal: AbortSignal): Promise<ReadableStream<Bytes>> {
        const init = { headers: manifest.headers, signal };
        const first = await internet(new Request(new URL(`../blobs/${digest}`, manifest.url), init));
        const moved = first.headers.get("Location");
        const { ok, status, body } = moved === null ? first : await internet(new Request(moved, init));
        if (!ok || !body) throw new Error(`the registry responded to ${digest} with status ${status}`);
        return body;
    }

    return async (request, tell = untold) => {
        const seen: { isReal?: boolean; manifest?: ToldManifest | undefined } = {};
        const response = await internet(request, told => {
            if (told.kind === "mirrored" || told.kind === "frozen") seen.isReal = true;
            if (told.kind === "registry" && told.act.verb === "manifest") seen.manifest = told.act.manifest;
            tell(told);
        });
        const { isReal = withCatalogue(), manifest } = seen;
        if (!isReal || manifest?.kind !== "image" || !ENGINE.test(request.headers.get("User-Agent") ?? ""))
            return response;
        const { agent, machine } = await guest();
        const { staging } = machine;
        if (!staging) return response;
        unpacker ??= import("./image-unpacker").then(({ ImageUnpacker }) => new ImageUnpacker(agent, staging));

        // only the body waits, since the agent has a timeout for the headers
        const bytes = new Uint8Array(await response.arrayBuffer());
        const cancelled = new AbortController();
        const image = {
            ...manifest,
            openBlob: (digest: string, signal: AbortSignal) => openBlob(request, digest, signal),
        };
        const body = new ReadableStream<Bytes>({
            async pull(controller) {
                const added = await (
                    await unpacker!
                ).unpack(image, AbortSignal.any([request.signal, cancelled.signal]));
                if (added > 0) await agent.connections.note(translate(UNPACKED));
                controller.enqueue(bytes);
                controller.close();
            },
            cancel: () => cancelled.abort(),
        });
        return new Response(body, response);
    };
}
