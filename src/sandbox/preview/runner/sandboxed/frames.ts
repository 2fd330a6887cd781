/** Iframes of the guest's page. Each gets a runner of its own, and the page navigates it: see ../navigable.ts. */
import { BOOT, startOnLoad } from "../boot";
import type { Navigation, Start } from "../protocol";
import { given, post } from "./context";
import { raw } from "./held-attributes";

const frames = new Map<HTMLIFrameElement, MessagePort>();

export function navigateFrame(frame: HTMLIFrameElement, navigation: Omit<Navigation, "kind">): void {
    let port = frames.get(frame);
    if (!port) {
        const { port1, port2 } = new MessageChannel();
        let starting = new AbortController();
        port1.onmessage = ({ data, ports }: MessageEvent<Omit<Start, "script">>) => {
            starting.abort();
            starting = new AbortController();
            startOnLoad(frame, { ...data, script: given.script }, ports[0]!, starting.signal);
            raw.set(frame, "srcdoc", BOOT);
        };
        post({ kind: "frame" }, [port2]);
        frames.set(frame, (port = port1));
    }
    port.postMessage({ kind: "navigate", ...navigation } satisfies Navigation);
}

/** Ends the requests and sockets of frames that have been removed. */
export function forgetRemovedFrames(): void {
    for (const [frame, port] of frames) {
        if (frame.isConnected) continue;
        port.postMessage({ kind: "gone" });
        frames.delete(frame);
    }
}
