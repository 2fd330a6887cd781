import { expect, test } from "vitest";
import { RECORDS } from "../../../../../src/hosting/sandboxes/internet/limits";
import { HUB_FOLDER } from "../../../../../src/hosting/sandboxes/internet/storage/disk";
import { digestOf } from "../../../../../src/sandbox/internet/hub/digest";
import { decodeText, encodeText, type Bytes } from "../../../../../src/shared/bytes/bytes";
import { errorOf, imageOf, noise, student } from "../../../sandbox/internet/hub/fixtures";
import { catalogue, connect, makeSources } from "./mock-agent";

const layer = noise(700_000);
const image = imageOf([layer]);
const LAYER = `http://hub.lab/v2/student/app/blobs/${digestOf(layer)}`;
const MANIFEST = "http://hub.lab/v2/student/app/manifests/1";
const NGINX = "http://hub.lab/v2/library/nginx/manifests/latest";
const UPLOADS = "/v2/student/app/blobs/uploads/";
const LIST = `${HUB_FOLDER}/records.jsonl`;

async function withPushedImage(sources = makeSources()) {
    const sandbox = await connect(sources);
    for (const blob of [layer, image.config, new Uint8Array(0)])
        expect((await sandbox.pushBlob("student/app", blob)).status).toBe(201);
    expect((await sandbox.pushManifest("student/app", "1", image.manifest)).status).toBe(201);
    return sandbox;
}

const digestIn = async (response: Response): Promise<string> => digestOf(new Uint8Array(await response.arrayBuffer()));
const withList = (text: string) => connect(makeSources(), new Map<string, Bytes>([[LIST, encodeText(text)]]));
const tags = (count: number): string =>
    Array.from({ length: count }, (_, n) =>
        JSON.stringify({ table: "tags", key: `a/b\n${n}`, row: { digest: image.digest } }),
    ).join("\n");

test("another gateway finds the images and accounts on the sandbox's disk, and removes unfinished uploads", async () => {
    const { agent, ask, stop } = await withPushedImage();
    const finished = [...agent.disk.keys()];
    await ask("PATCH", (await ask("POST", UPLOADS)).headers.get("Location")!, { body: layer });
    expect(agent.disk.size).toBeGreaterThan(finished.length);
    stop();
    const { raw, fetchToken } = await connect(makeSources(), agent.disk);
    expect(await digestIn(await raw("GET", MANIFEST))).toBe(image.digest);
    expect(await digestIn(await raw("GET", LAYER))).toBe(digestOf(layer));
    const part = await raw("GET", LAYER, { headers: { Range: "bytes=262000-599999" } });
    expect(await digestIn(part)).toBe(digestOf(layer.subarray(262_000, 600_000)));
    await expect(fetchToken("", { ...student, password: "another" })).rejects.toThrow("incorrect");
    expect([...agent.disk.keys()]).toEqual(finished);
});

test("pushed images and accounts are private to their sandbox", async () => {
    const sources = makeSources();
    await withPushedImage(sources);
    const { raw, text, fetchToken } = await connect(sources);
    expect(await text(MANIFEST)).toContain("student/app:1 is not in this sandbox");
    expect((await raw("GET", LAYER)).status).toBe(404);
    await fetchToken("", { ...student, password: "another" });
});

test("a full disk refuses a push and loses nothing", async () => {
    const { agent, raw, pushBlob, pushManifest } = await withPushedImage();
    agent.full = true;
    expect((await errorOf(await pushBlob("student/app", noise(600_000, 2)))).message).toContain("no room");
    const other = imageOf([layer], { annotations: {} });
    expect((await errorOf(await pushManifest("student/app", "1", other.manifest))).message).toContain("no room");
    expect(await digestIn(await raw("GET", MANIFEST))).toBe(image.digest);
});

test("a changed layer is not served, even if its record cannot be removed", async () => {
    const { agent, text } = await withPushedImage();
    for (const [path, bytes] of agent.disk) if (path.endsWith("/1")) bytes.fill(0);
    agent.full = true;
    expect(await text(LAYER)).toContain("is damaged");
    expect(await text(NGINX)).toBe(decodeText(catalogue.index));
});

test.each([
    ["is not JSON", "{"],
    ["has too many rows", tags(RECORDS.rows + 1)],
    ["has an endless name", tags(1).replace("a/b", "a".repeat(1000))],
    ["names a path", JSON.stringify({ table: "blobs", key: image.digest, row: { file: "../a", bytes: 1 } })],
])("a list of pushed images that %s is set aside, and pulls still work", async (_what, list) => {
    const { agent, text } = await withList(list);
    expect(await text(NGINX)).toBe(decodeText(catalogue.index));
    expect([...agent.disk.keys()]).toEqual([expect.stringContaining("/damaged-")]);
});

test("the gateway stops reading a file at its limit, even if the agent does not", async () => {
    const { text } = await withList(tags(1) + " ".repeat(RECORDS.bytes));
    expect(await text(NGINX)).toContain("cannot be accessed");
});

test("the list of pushed images has a limit", async () => {
    const { pushBlob } = await withList(tags(RECORDS.rows - 1));
    expect((await errorOf(await pushBlob("student/app", image.config))).message).toContain("is full");
});

test("abandoned uploads make way for new ones", async () => {
    const { ask } = await connect();
    const started: string[] = [];
    while (started.length < 33) started.push((await ask("POST", UPLOADS)).headers.get("Location")!);
    expect([(await ask("GET", started[0]!)).status, (await ask("GET", started[1]!)).status]).toEqual([404, 204]);
});
