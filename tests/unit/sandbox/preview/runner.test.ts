/** The page's side of the runner. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { inEnglish } from "../../../../src/shared/i18n/translate";
import { decodeText, encodeText } from "../../../../src/shared/bytes/bytes";
import { root } from "../../../../src/shared/node/project";
import { SANDBOX } from "../../../../src/sandbox/preview/bridge";
import { CookieJar } from "../../../../src/sandbox/preview/cookies";
import { RUNNER_SANDBOX } from "../../../../src/sandbox/preview/runner/boot";
import { STORAGE_QUOTA } from "../../../../src/sandbox/preview/runner/limits";
import { HOST_DOCUMENT } from "../../../../src/sandbox/preview/runner/preview";
import { loadDocument } from "../../../../src/sandbox/preview/runner/requests";
import { SessionHistory } from "../../../../src/sandbox/preview/runner/session-history";
import { WebStorage } from "../../../../src/sandbox/preview/runner/web-storage";
import { RUNNER_FILE, runnerHeaders } from "../../../../src/hosting/server/security/preview-policy";

test("the host document has no script, and the same policy as its header; the frame differs only by its origin", () => {
    const html = readFileSync(join(root, "static", HOST_DOCUMENT), "utf8");
    expect(HOST_DOCUMENT).toBe(RUNNER_FILE);
    expect(html).toContain(`content="${runnerHeaders["Content-Security-Policy"]}"`);
    expect(html).not.toMatch(/<script|\son\w+=/i);
    expect(RUNNER_SANDBOX).toBe(SANDBOX.replace(" allow-same-origin", ""));
});

describe("a navigation", () => {
    const load = (http: (request: Request) => Response | Promise<Response>, form?: string) =>
        loadDocument(
            {
                url: "http://127.0.0.1:5000/a#part",
                form: form === undefined ? undefined : { type: "text/plain", body: encodeText(form).buffer },
            },
            "",
            { http: async (_, request) => http(request), jar: new CookieJar(), userAgent: "Browser/1" },
            new AbortController().signal,
        );
    const redirect = (status: number, to: string) => new Response(null, { status, headers: { Location: to } });

    test.each([
        [301, "GET null "],
        [302, "GET null "],
        [303, "GET null "],
        [307, "POST text/plain sent"],
        [308, "POST text/plain sent"],
    ])("after status %i the next request is %s, and the fragment stays", async (status, second) => {
        const loaded = await load(
            async request =>
                request.url.endsWith("/a")
                    ? redirect(status, "//localhost:7000/b")
                    : new Response(`${request.method} ${request.headers.get("Content-Type")} ${await request.text()}`),
            "sent",
        );
        expect(loaded.url).toBe("http://localhost:7000/b#part");
        expect(loaded.kind === "content" && decodeText(loaded.content.bytes)).toBe(second);
    });

    test.each([
        ["Too many redirects", () => redirect(302, "/a")],
        ["This link leads out of the machine", () => redirect(302, "javascript:1")],
        [
            "The response from port 5000 is not valid",
            () => new Response("x", { headers: { "Content-Encoding": "gzip" } }),
        ],
        [
            "This response is too large for the preview",
            () => new Response(new ReadableStream({ pull: stream => stream.enqueue(new Uint8Array(8 << 20)) })),
        ],
    ])("ends in the page %j", async (title, http) => {
        const loaded = await load(http);
        expect(loaded).toMatchObject({ kind: "own", url: "http://localhost:5000/a#part" });
        expect(loaded.kind === "own" && inEnglish(loaded.page.title)).toBe(title);
    });

    test("is decompressed, and shown as HTML if it looks like it and names no type", async () => {
        const loaded = await load(
            () => new Response(gzipSync("<h1>Hi</h1>"), { headers: { "Content-Encoding": "gzip" } }),
        );
        expect(loaded).toMatchObject({ content: { type: "text/html", bytes: encodeText("<h1>Hi</h1>") } });
    });

    test("saves what cannot be shown, and leaves the document alone after status 204", async () => {
        const archive = new Response("x", { headers: { "Content-Type": "application/zip" } });
        expect(await load(() => archive)).toMatchObject({ content: { download: "a" } });
        expect((await load(() => new Response(null, { status: 204 }))).kind).toBe("nothing");
    });
});

test("history: a new entry drops those ahead, a form is forgotten when left, and the length is bounded", () => {
    const history = new SessionHistory();
    const add = (url: string, form?: { type: string; body: ArrayBuffer }) =>
        history.add({ url, state: null, document: {}, form }, false);
    add("a", { type: "", body: new ArrayBuffer(1) });
    add("b");
    history.moveTo(history.peek(-1)!);
    expect(history.current).toEqual({ url: "a", state: null, document: {} });
    add("c");
    expect([history.length, history.peek(1)]).toEqual([2, undefined]);
    for (let n = 0; n < 100; n++) add(String(n));
    expect([history.length, history.peek(-49)?.url]).toEqual([50, "50"]);
});

test("storage is kept by port, and a guest's page cannot exceed the quota", () => {
    const storage = new WebStorage();
    const apply = (...changes: [string, string | null][]) =>
        storage.apply(5000, { kind: "storage", area: "local", cleared: false, changes });
    const keys = (port: number) => storage.of(port).local.map(([key]) => key);
    const large = "x".repeat(STORAGE_QUOTA - 10);
    apply(["a", large], ["b", large]);
    expect([keys(5000), keys(7000)]).toEqual([["a"], []]);
    apply(["b", large], ["a", null]);
    expect(keys(5000)).toEqual(["b"]);
});
