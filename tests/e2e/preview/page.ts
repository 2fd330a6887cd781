/** A page with nothing but a preview; the "guest" is a Node server to which the test's own server forwards requests. */
import type { Bytes } from "../../../src/shared/bytes/bytes";
import { DrydockError } from "../../../src/shared/errors";
import type { AskGuest, DialGuest } from "../../../src/sandbox/preview/ask";
import type { PreviewBridge } from "../../../src/sandbox/preview/bridge";
import { openPreview } from "../../../src/sandbox/preview/open";

declare global {
    interface Window {
        preview: PreviewBridge;
        readyOutcome: string;
        /** Set by a test that opens two pages, so that the guest sees which of them sent a request. */
        tab?: string;
    }
}

const http: AskGuest = async (port, request) => {
    const { pathname, search } = new URL(request.url);
    const body = request.body ? await request.arrayBuffer() : undefined;
    const answered = await fetch(`/guest/${port}${pathname}${search}`, {
        method: request.method,
        body,
        signal: request.signal,
        headers: {
            "X-Guest-Headers": JSON.stringify([...request.headers, ["X-Tab", window.tab ?? ""]]),
            "X-Guest-Host": new URL(request.url).host,
        },
    });
    const status = Number(answered.headers.get("X-Guest-Status"));
    if (status === 0) throw new DrydockError("agent.refused", `Nothing listens on port ${port}.`, "Start something.");
    const headers = new Headers(JSON.parse(answered.headers.get("X-Guest-Headers") ?? "[]") as [string, string][]);
    const bodiless = request.method === "HEAD" || [204, 304].includes(status);
    const response = new Response(bodiless ? null : answered.body, {
        status,
        statusText: answered.headers.get("X-Guest-Status-Text") ?? "",
    });
    // Like the agent's own responses, it keeps Set-Cookie, which a browser's Response drops.
    Object.defineProperty(response, "headers", { value: headers });
    return response;
};

/** The test's server makes the connection: one response carries its output, and a request each piece of input. */
const dial: DialGuest = async (port, signal) => {
    const { status, headers, body } = await fetch(`/dial/${port}`, { signal });
    if (status !== 200) throw new DrydockError("agent.refused", `Nothing listens on port ${port}.`, "Start something.");
    const input = async (method: string, body?: Bytes) =>
        void (await fetch(`/dialled/${headers.get("X-Connection")}`, { method, body }));
    return {
        readable: body as ReadableStream<Bytes>,
        writable: new WritableStream<Bytes>({ write: bytes => input("POST", bytes), close: () => input("DELETE") }),
    };
};

const config = (await (await fetch("config.json")).json()) as { previewOrigins: string[]; previewTabs?: boolean };
window.preview = openPreview({ origins: config.previewOrigins, tabs: config.previewTabs ?? true, http, dial });
window.preview.attach(document.querySelector("iframe")!);
window.preview.location.subscribe(place => {
    document.getElementById("address")!.textContent = place ? `${place.port} ${place.path} ${place.title}` : "";
});
window.preview.ready.then(
    () => (window.readyOutcome = "ready"),
    (thrown: unknown) => (window.readyOutcome = thrown instanceof DrydockError ? thrown.code : String(thrown)),
);

// For a tab that no test can run code in: the fragment is a path to preview.
if (location.hash) {
    await window.preview.ready;
    setInterval(() => void fetch("/guest/1/lesson-runs"), 100);
    window.preview.open(5000, decodeURIComponent(location.hash.slice(1)));
}
