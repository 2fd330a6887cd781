/** How a frame of the runner begins. The page and the runner itself (for nested frames) both start frames this way. */
import type { Start } from "./protocol";

/** Without `allow-same-origin` the origin is opaque. The rest is as in the service worker's preview: see ../bridge.ts. */
export const RUNNER_SANDBOX = "allow-scripts allow-forms allow-modals allow-downloads";

/**
 * The frame's srcdoc. With any origin but an opaque one, the guest's scripts would have that origin's rights, so it
 * refuses. The first message comes from the parent, or from the page around the host document.
 */
export const BOOT = `<!doctype html><body><script>
if (origin !== "null") document.body.append("The preview refuses to run: its frame is not sandboxed.");
else addEventListener("message", function boot(event) {
    if (event.source !== parent && event.source !== parent.parent) return;
    removeEventListener("message", boot);
    new Function("start", "link", event.data.script)(event.data, event.ports[0]);
});
</script>`;

/** Hands `start` and `link` to a frame that is about to load `BOOT`. */
export function startOnLoad(frame: HTMLIFrameElement, start: Start, link: MessagePort, signal: AbortSignal): void {
    // An opaque origin has no name to address the message to.
    frame.addEventListener("load", () => frame.contentWindow?.postMessage(start, "*", [link]), { once: true, signal });
}
