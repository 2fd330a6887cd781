import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { gzipSync } from "node:zlib";
import { afterAll, beforeAll, expect, test } from "vitest";
import { decodeText, readAll } from "../../../../src/shared/bytes/bytes";
import { pointerTo } from "../../../../src/shared/bytes/split-file";
import { sendBundleFile } from "../../../../src/sandbox/internet/bundle-file";
import { createHttpBundle } from "../../../../src/sandbox/internet/http-bundle";

const sha256 = "0".repeat(64);
const part = { bytes: 5, sha256 };

let server: Server;
let base: string;

beforeAll(async () => {
    server = createServer((request, response) => {
        if (request.url === "/vm/plain") return void response.writeHead(200, { "Content-Length": 5 }).end("hello");
        if (request.url === "/vm/packed")
            return void response.writeHead(200, { "Content-Encoding": "gzip" }).end(gzipSync("hello hello hello"));
        if (request.url === "/vm/chunked") return void response.writeHead(200).end("no length");
        if (request.url === "/vm/a/split")
            return void response.end(pointerTo({ bytes: 10, sha256, parts: [part, part] }));
        if (request.url === `/vm/a/part-${sha256}`) return void response.end("twice");
        if (request.url === "/vm/silent") return; // never answers
        response.writeHead(request.url === "/vm/broken" ? 500 : 404).end();
    });
    await new Promise<void>(resolve => server.listen(0, "127.0.0.1", resolve));
    base = `http://127.0.0.1:${(server.address() as AddressInfo).port}/vm/`;
});
afterAll(() => {
    server.close();
    server.closeAllConnections();
});

test.each([
    ["plain", "hello"],
    ["packed", "hello hello hello"],
    ["chunked", "no length"],
    ["a/split", "twicetwice"],
])("a %s file, with the length of its content", async (path, content) => {
    const { bytes, body } = await createHttpBundle(base).open(path);
    expect([bytes, decodeText(await readAll(body))]).toEqual([content.length, content]);
});

test.each([
    ["missing", "internet.missing"],
    ["broken", "internet.unreachable"],
])("%s: %s", async (path, code) => {
    await expect(createHttpBundle(base).open(path)).rejects.toMatchObject({ code });
});

test("a server that is away, and a request that is given up", async () => {
    await expect(createHttpBundle("http://127.0.0.1:9/vm/").open("plain")).rejects.toMatchObject({
        code: "internet.unreachable",
    });
    const abort = new AbortController();
    const asked = createHttpBundle(base).open("silent", abort.signal);
    abort.abort();
    await expect(asked).rejects.toMatchObject({ name: "AbortError" });
});

test("the guest gets a range across the parts of a split file, from a host that ignores Range", async () => {
    const request = new Request("http://python.lab/file", { headers: { Range: "bytes=3-6" } });
    const response = await sendBundleFile(request, createHttpBundle(base), "a/split", {
        etag: "a",
        type: "text/plain",
    });
    expect([response.headers.get("Content-Range"), await response.text()]).toEqual(["bytes 3-6/10", "cetw"]);
});
