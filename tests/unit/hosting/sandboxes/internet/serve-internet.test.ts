import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { REQUESTS, SESSION } from "../../../../../src/hosting/sandboxes/internet/limits";
import { readFrozen, writeFrozen } from "../../../../../src/image/headless/frozen/folder";
import { FrameReader } from "../../../../../src/machine/agent/frames";
import { digestOf } from "../../../../../src/sandbox/internet/hub/digest";
import type { Mirror } from "../../../../../src/sandbox/internet/mirror/mirror";
import { deferred } from "../../../../../src/shared/async/deferred";
import { decodeText, encodeText } from "../../../../../src/shared/bytes/bytes";
import { freezeRequests, newCourse } from "../../../authoring/frozen/course";
import { descriptor, imageOf, types } from "../../../sandbox/internet/hub/fixtures";
import { startMirror, startUpstream } from "../../mirror/upstream";
import { catalogue, connect, makeSources } from "./mock-agent";

const HUB = "http://hub.lab/v2/library";
const JAR = "http://mirror.lab/maven2/g/a/1/a-1.jar";

describe("a sandbox's internet", () => {
    test("has the catalogue's images, and lists the requests", async () => {
        const { raw, network } = await connect();
        const layer = await raw("GET", `${HUB}/nginx/blobs/${digestOf(catalogue.layer)}`);
        expect(digestOf(new Uint8Array(await layer.arrayBuffer()))).toBe(digestOf(catalogue.layer));
        await expect.poll(() => network.traffic.state).toMatchObject([{ end: "complete", bytesDown: 3_000_000 }]);
    });

    test("shares parsed indexes with other sandboxes, but not its settings", async () => {
        const sources = makeSources();
        const [one, other] = [await connect(sources), await connect(sources)];
        const urls = [`${HUB}/nginx/tags/list`, "http://debian.lab/"];
        const texts = await Promise.all(urls.map(one.text));
        for (const index of ["hub/catalogue.json", "debian/index.json"])
            rmSync(join(sources.imageFolder, "internet", index));
        expect(await Promise.all(urls.map(other.text))).toEqual(texts);
        one.network.standIns.set(true);
        const setting = "http://node.lab/-/sandbox/stand-ins";
        expect([await one.text(setting), await other.text(setting)]).toEqual(["true", "false"]);
    });

    test("explains what is missing without a word of 32 bits or the page", async () => {
        const { text } = await connect();
        expect(await text(`${HUB}/mongo/manifests/8`)).toContain("(the server's mirror is off or cannot supply it)");
        for (const url of [
            `${HUB}/mongo/manifests/8`,
            `${HUB}/mogno/manifests/8`,
            "https://microsoft.example/",
            "http://debian.lab/x",
        ])
            expect(await text(url)).not.toMatch(/32-bit|page|browser/);
    });

    test("gives the 386 image of a tag that release 1.1 froze, not an index whose amd64 image it lacks", async () => {
        const [image, other] = [imageOf([]), imageOf([encodeText("layer")])];
        const entry = (bytes: Uint8Array, architecture: string) => ({
            ...descriptor(types.image, bytes),
            platform: { os: "linux", architecture },
        });
        const manifests = [entry(other.manifest, "amd64"), entry(image.manifest, "386")];
        const upstream = await startUpstream({
            "/v2/library/tool/manifests/1": JSON.stringify({ schemaVersion: 2, manifests }),
            [`/v2/library/tool/manifests/${other.digest}`]: other.manifest,
            [`/v2/library/tool/blobs/${digestOf(other.config)}`]: other.config,
            [`/v2/library/tool/blobs/${digestOf(encodeText("layer"))}`]: "layer",
            [`/v2/library/tool/manifests/${image.digest}`]: image.manifest,
            [`/v2/library/tool/blobs/${digestOf(image.config)}`]: image.config,
        });
        const { mirror } = await startMirror({ images: upstream });
        const course = newCourse();
        const { name, catalogue, files } = await freezeRequests(course, mirror, [
            `${HUB}/tool/manifests/1`,
            `${HUB}/tool/manifests/${image.digest}`,
        ]);
        await writeFrozen(course, [{ name, catalogue, files }]);
        const frozen = await readFrozen(course);
        const { text, network } = await connect(
            makeSources({ mirror, frozenFor: async lesson => (lesson === "mine" ? [frozen] : []) }),
        );
        expect(await text(`${HUB}/tool/manifests/1`)).toContain("amd64");
        network.lesson = "mine";
        expect(await text(`${HUB}/tool/manifests/1`)).toBe(decodeText(image.manifest));
    });

    test.each(["signal", "end", "error", "garbage"])("ends quietly during a download: %s", async how => {
        const { agent, served, stop } = await connect();
        await (await agent.begin(`${HUB}/nginx/blobs/${digestOf(catalogue.layer)}`)).read();
        if (how === "signal") stop();
        else if (how === "end") agent.link.push(null);
        else if (how === "error") agent.link.destroy(new Error("broken"));
        else agent.send(encodeText("this is not a frame"));
        await served;
        expect(agent.link.destroyed).toBe(true);
    });
});

/** Responds only after `release`. */
function slowMirror() {
    const released = deferred<void>();
    const opened: string[] = [];
    const mirror: Mirror = {
        async open(path) {
            opened.push(path);
            await released.promise;
            return { bytes: 3, body: new Blob(["jar"]).stream() };
        },
    };
    return { sources: makeSources({ mirror }), opened, release: () => released.resolve() };
}

describe("an untrusted agent", () => {
    test("oversized URLs and headers are refused, and not recorded", async () => {
        const { raw, network } = await connect();
        const withHeader = (length: number) => raw("GET", JAR, { headers: { Long: "a".repeat(length) } });
        expect((await raw("GET", JAR + "a".repeat(REQUESTS.url))).status).toBe(414);
        expect((await withHeader(REQUESTS.headers)).status).toBe(431);
        expect(await (await withHeader(100_000)).text()).toContain("a line without end");
        await withHeader(1);
        await expect.poll(() => network.traffic.state).toMatchObject([{ url: JAR, status: 424 }]);
    });

    test("a body that would be read into memory is limited, whatever length it declares", async () => {
        const { raw, pushBlob, pushManifest } = await connect();
        const padded = (length: number) => imageOf([], { annotations: { a: "a".repeat(length) } });
        await pushBlob("student/app", padded(0).config);
        expect((await pushManifest("student/app", "1", padded(60_000).manifest)).status).toBe(201);
        expect((await pushManifest("student/app", "1", padded(70_000).manifest)).status).toBe(400);
        const declared = { body: "x", headers: { "Content-Length": "70000" } };
        expect((await raw("PUT", "/v2/student/app/manifests/1", declared)).status).toBe(413);
        expect(await (await raw("POST", "/token", { body: "a".repeat(3000) })).text()).toContain("too long");
        const audit = await raw("POST", "http://node.lab/-/npm/v1/security/advisories/bulk", { body: "a".repeat(1e5) });
        expect(audit.status).toBe(200);
    });

    test("requests beyond the active ones wait, and a neighbour's do not", async () => {
        const { sources, opened, release } = slowMirror();
        const { text } = await connect(sources);
        const all = Promise.all(Array.from({ length: 100 }, () => text(JAR)));
        await expect.poll(() => opened.length).toBeGreaterThanOrEqual(REQUESTS.active);
        expect(await (await connect(sources)).text("http://debian.lab/")).toContain("tool");
        expect(opened).toHaveLength(REQUESTS.active);
        release();
        expect(new Set(await all)).toEqual(new Set(["jar"]));
    });

    test("cancelled requests give their slots back", async () => {
        const { sources, opened, release } = slowMirror();
        const { agent, text, raw } = await connect(sources);
        const streams = await Promise.all(Array.from({ length: 2 * REQUESTS.active }, () => agent.begin(JAR)));
        await expect.poll(() => opened.length).toBe(REQUESTS.active);
        for (const stream of streams) stream.reset();
        await raw("GET", JAR + "a".repeat(REQUESTS.url)); // needs no slot, and follows the resets
        release();
        expect(await text(JAR)).toBe("jar");
        expect(opened).toHaveLength(REQUESTS.active + 1);
    });

    test("a pile of cancelled requests cuts the session", async () => {
        const { agent, served, raw } = await connect(slowMirror().sources);
        const pile = async (): Promise<void> => {
            for (let sent = 0; sent < 2 * REQUESTS.waiting; sent += 100) {
                const streams = await Promise.all(Array.from({ length: 100 }, () => agent.begin(JAR)));
                await raw("GET", JAR + "a".repeat(REQUESTS.url));
                for (const stream of streams) stream.reset();
            }
        };
        await expect(Promise.race([served, pile()])).rejects.toMatchObject({ code: "sandboxes.limit" });
    });

    test("too many unread bytes cut the session", async () => {
        const { agent, served } = await connect(slowMirror().sources);
        const body = new Uint8Array(250_000);
        for (let sent = 0; sent < SESSION.unread * 1.1; sent += body.byteLength)
            await (await agent.begin(JAR)).write(body);
        await expect(served).rejects.toMatchObject({ code: "sandboxes.limit" });
    });

    test.each([{ headers: [1] }, { headers: [["a\n", "b"]] }, { method: "G T" }, { op: "exec" }, { url: "nowhere" }])(
        "a request with %j gets an error, and the session continues",
        async fields => {
            const { agent, text } = await connect();
            expect(await new FrameReader(await agent.begin(JAR, fields)).json()).toHaveProperty("error");
            expect(await text("http://debian.lab/")).toContain("tool");
        },
    );

    test("no path leads to a file that the catalogue does not list", async () => {
        const sources = makeSources();
        writeFileSync(join(sources.imageFolder, "internet/own"), "private");
        const { text } = await connect(sources);
        for (const base of ["http://debian.lab/debian/", `${HUB}/nginx/blobs/`, `${HUB}/nginx/blobs/sha256:`])
            for (const up of ["../", "..%2f", "%252e%252e%252f"])
                for (const depth of [1, 2, 3])
                    expect(await text(`${base}${up.repeat(depth)}own`)).not.toContain("private");
    });

    test("a version full of wildcards is matched without backtracking", async () => {
        const { text } = await connect();
        expect(await text(`http://debian.lab/lacking?names=tool=${"*".repeat(200)}x`)).toContain(
            "Leave the version out",
        );
    });
});
