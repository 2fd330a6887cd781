/** What the mirror must not do, and its cache. */
import { readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import type { ServerResponse } from "node:http";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { createHttpMirror } from "../../../../src/sandbox/internet/mirror/http-mirror";
import { withMirror } from "../../../../src/sandbox/internet/mirror/with-mirror";
import { createInternet } from "../../../../src/sandbox/internet/router";
import type { PullThrough } from "../../../../src/hosting/mirror/pull-through";
import { servedMirror } from "../../../../src/hosting/mirror/route";
import { FileStore } from "../../../../src/hosting/mirror/store";
import { KINDS } from "../../../../src/hosting/mirror/upstream";
import { startServer } from "../../../../src/hosting/server/server";
import { bundleOf, wheel } from "../../sandbox/internet/package-indexes/wheels";
import { mavenFiles, npmFiles, pypiFiles, scratch, startMirror, startUpstream, status } from "./upstream";

const PAGE = { headers: { "X-Drydock": "mirror" } };
const JAR = "g/a/1/a-1.jar";

async function serve(mirror: PullThrough | undefined): Promise<string> {
    const folder = scratch();
    writeFileSync(join(folder, "image.json"), '{"id":"abc"}');
    const server = await startServer({
        port: 0,
        host: "127.0.0.1",
        dist: folder,
        image: folder,
        ...servedMirror(mirror),
    });
    onTestFinished(() => server.close());
    return server.url;
}

describe("the server", () => {
    test("without --mirror there is no route, no field in config.json, and nothing between guest and bundle", async () => {
        const url = await serve(undefined);
        expect(await (await fetch(`${url}config.json`)).json()).not.toHaveProperty("mirror");
        expect(await (await fetch(`${url}mirror/maven/${JAR}`, PAGE)).text()).toBe("There is no such page.\n");
        const internet = createInternet(bundleOf({}));
        expect(withMirror(internet, undefined)).toBe(internet);
    });

    test("only a GET of Drydock's page is answered, and nothing of the guest's request goes upstream", async () => {
        const upstream = await startUpstream(mavenFiles({ [JAR]: "jar" }));
        const url = await serve((await startMirror({ maven: upstream })).mirror);
        expect(await (await fetch(`${url}config.json`)).json()).toHaveProperty("mirror", true);
        expect((await fetch(`${url}mirror/maven/${JAR}`)).status).toBe(403);
        for (const method of ["PUT", "POST", "DELETE"])
            expect((await fetch(`${url}mirror/maven/${JAR}`, { ...PAGE, method })).status).toBe(405);
        const internet = withMirror(createInternet(bundleOf({})), createHttpMirror(url));
        const address = `https://repo.example.org/maven2/${JAR}?secret`;
        expect((await internet(new Request(address, { method: "PUT", body: "mine" }))).status).toBe(424);
        expect(upstream.asked).toEqual([]);

        const headers = { Authorization: "secret", Cookie: "secret", "User-Agent": "secret" };
        const answer = await internet(new Request(address, { headers }));
        expect([answer.headers.get("Content-Length"), await answer.text()]).toEqual(["3", "jar"]);
        expect(JSON.stringify(upstream.asked)).not.toContain("secret");
    });

    test("students read why a file failed, but only the terminal names an address", async () => {
        const upstream = await startUpstream({ [`/${JAR}.sha1`]: status(500) });
        const { mirror, told } = await startMirror({ maven: upstream });
        const page = createHttpMirror(await serve(mirror));
        await expect(page.open(`maven/${JAR}`)).rejects.toHaveProperty(
            "message",
            "The mirror cannot reach its maven upstream. Try again later.",
        );
        expect(told).toEqual([expect.stringContaining(upstream.origin)]);
        for (const path of ["maven/g/a/2/a-2.jar", "npm/left/index.json", "../config.json"])
            await expect(page.open(path)).rejects.toMatchObject({ code: "internet.missing" });
    });
});

describe("other hosts", () => {
    test("no path leads out of an upstream's folder or to another host", async () => {
        const [upstream, other] = [await startUpstream(), await startUpstream()];
        const { read } = await startMirror(
            Object.fromEntries(KINDS.map(kind => [kind, { url: `${upstream.url}public/` }])),
        );
        const ways = ["../private", "a.b/../../private", "%2e%2e/private", "..\\private", "/private", "a.b?/c"];
        const ends = ["index.json", "1.0.0.tgz", "@v/list", "1/a.jar", "manifests/1", "dists/trixie/InRelease"];
        for (const kind of [...KINDS, "debian/debian", "constructor"])
            for (const way of [...ways, `${other.origin}/a`, other.origin.slice("http:/".length)])
                for (const end of ends)
                    await expect(read(`${kind}/${way}/${end}`)).rejects.toMatchObject({ code: "internet.missing" });
        expect([...upstream.asked, ...other.asked]).toEqual([]);
    });

    test("a redirect, a link in a list or a token's realm on another host is followed only if that host is allowed", async () => {
        const tool = wheel("tool", "1.0");
        const other = await startUpstream({ ...pypiFiles("tool", [tool]), "/jar": "jar" });
        const upstream = await startUpstream({
            ...pypiFiles("tool", [tool], other.origin),
            ...npmFiles("left", { "1.0.0": "one" }, other.origin),
            ...mavenFiles({ [JAR]: "jar" }),
            [`/${JAR}`]: status(302, { Location: `${other.url}jar` }),
            "/v2/a/manifests/1": status(401, { "WWW-Authenticate": `Bearer realm="${other.url}token"` }),
        });
        const mirrorWith = (origins: string[]) => {
            const one = { url: upstream.url, origins };
            return startMirror({ npm: one, maven: one, images: one, pypi: { ...one, url: `${one.url}simple/` } });
        };
        const strict = await mirrorWith([]);
        for (const path of [`pypi/tool/${tool.filename}`, `maven/${JAR}`, "images/a/manifests/1"])
            await expect(strict.read(path)).rejects.toMatchObject({ code: "mirror.other-host" });
        expect(await strict.read("npm/left/1.0.0.tgz")).toBe("one");
        expect(other.asked).toEqual([]);
        expect(strict.told[0]).toContain(other.origin);

        const { read } = await mirrorWith([other.origin]);
        expect(await read(`maven/${JAR}`)).toBe("jar");
        expect(await read(`pypi/tool/${tool.filename}`)).toMatch(/^PK/);
    });

    test("redirects end", async () => {
        const upstream = await startUpstream({ "/left": status(302, { Location: "/left" }) });
        const { read } = await startMirror({ npm: upstream });
        await expect(read("npm/left/index.json")).rejects.toMatchObject({ code: "mirror.unreachable" });
    });
});

test("the host's private scopes and modules are not even asked for, and what needs a login is absent", async () => {
    const upstream = await startUpstream({ "/locked": status(401), "/example.org/open/@v/list": "v1.0.0" });
    const { url } = upstream;
    const { read } = await startMirror({
        npm: { url, private: ["@ours"] },
        go: { url, private: ["*.corp.example", "example.org/o"] },
    });
    for (const path of [
        "npm/@ours/a/index.json",
        "npm/@Ours/a/1.0.0.tgz",
        "go/git.corp.example/a/@v/list",
        "go/example.org/!o/b/@v/v1.0.0.zip",
        "npm/locked/index.json",
    ])
        await expect(read(path)).rejects.toMatchObject({ code: "internet.missing" });
    expect(upstream.paths()).toEqual(["/locked"]);
    expect(await read("go/example.org/open/@v/list")).toBe("v1.0.0");
});

describe("the cache", () => {
    test("a room's requests share one download, which a later start still has", async () => {
        const upstream = await startUpstream(npmFiles("left", { "1.0.0": "one" }));
        const { read, folder } = await startMirror({ npm: upstream });
        await Promise.all(Array.from({ length: 30 }, () => read("npm/left/1.0.0.tgz")));
        expect(await (await startMirror({ npm: upstream }, { folder })).read("npm/left/1.0.0.tgz")).toBe("one");
        expect(upstream.paths()).toEqual(["/left", "/left/-/left-1.0.0.tgz"]);
        const another = await startMirror({ npm: await startUpstream() }, { folder });
        await expect(another.read("npm/left/1.0.0.tgz")).rejects.toMatchObject({ code: "internet.missing" });
    });

    test("a list is fetched again after five minutes, and the old one serves while the upstream is down", async () => {
        const upstream = await startUpstream({ "/a.b/@v/list": "v1" });
        let now = Date.now();
        const { read } = await startMirror({ go: upstream }, { now: () => now });
        const after = (minutes: number, served: (typeof upstream.files)[string]) => {
            now += minutes * 60_000;
            upstream.files["/a.b/@v/list"] = served;
            return read("go/a.b/@v/list");
        };
        expect([await after(0, "v1"), await after(4, "v2"), await after(2, "v2")]).toEqual(["v1", "v1", "v2"]);
        expect(await after(6, status(503))).toBe("v2");
        await expect(after(0, status(404))).rejects.toMatchObject({ code: "internet.missing" });
    });

    test("it stays within its limit: the least recently used files go, and one that is too large is refused", async () => {
        const path = (name: string) => `a.b/${name}/@v/v1.0.0.mod`;
        const upstream = await startUpstream({
            ...Object.fromEntries([..."abcd"].map(name => [`/${path(name)}`, name.repeat(300)])),
            [`/${path("large")}`]: "x".repeat(501),
        });
        let now = Date.now();
        const { read, folder } = await startMirror({ go: upstream }, { limit: 1000, now: () => (now += 1000) });
        const used = () => readdirSync(folder).reduce((sum, name) => sum + statSync(join(folder, name)).size, 0);
        for (const name of "abcadab") {
            expect(await read(`go/${path(name)}`)).toBe(name.repeat(300));
            expect(used()).toBeLessThanOrEqual(1000);
        }
        expect(upstream.paths()).toEqual([..."abcdb"].map(name => `/${path(name)}`));
        await expect(read(`go/${path("large")}`)).rejects.toMatchObject({ code: "mirror.too-large" });
        expect(used()).toBe(900);
        await startMirror({}, { folder, limit: 400 });
        expect(used()).toBe(300);
    });

    test("downloads that do not fit together take turns", async () => {
        const store = await FileStore.open(scratch(), 200);
        const download = async (letter: string) => {
            const body = Array.from({ length: 80 }, () => Buffer.from(letter));
            return readFileSync(await store.keep(letter, Infinity, async () => ({ body })), "utf8");
        };
        expect(await Promise.all([..."abc"].map(download))).toEqual([..."abc"].map(letter => letter.repeat(80)));
    });

    test("a file that is stated to be too large evicts nothing", async () => {
        const folder = scratch();
        const store = await FileStore.open(folder, 200);
        for (const key of "ab") await store.keep(key, Infinity, async () => ({ body: [Buffer.alloc(90)] }));
        const large = store.keep("c", Infinity, async () => ({
            body: [Buffer.alloc(90), Buffer.alloc(90)],
            bytes: 180,
        }));
        await expect(large).rejects.toMatchObject({ code: "mirror.too-large" });
        expect(readdirSync(folder)).toHaveLength(2);
    });

    test("no more than eight lists are read at a time, and each gets its turn", async () => {
        const names = Array.from({ length: 20 }, (_, at) => `p${at}`);
        const held: ServerResponse[] = [];
        const upstream = await startUpstream();
        for (const name of names) upstream.files[`/${name}`] = (_request, response) => void held.push(response);
        const { read } = await startMirror({ npm: upstream });
        const lists = Promise.all(names.map(name => read(`npm/${name}/index.json`)));
        for (const count of [8, 8, 4]) {
            await expect.poll(() => held.length, { interval: 20 }).toBe(count);
            for (const response of held.splice(0)) response.end("{}");
        }
        expect(await lists).toHaveLength(20);
    });

    test("a download that breaks off leaves nothing", async () => {
        const upstream = await startUpstream({
            "/a.b/@v/v1.0.0.mod": (_request, response) =>
                void response.writeHead(200, { "Content-Length": 100 }).write("half", () => response.destroy()),
        });
        const { read, folder } = await startMirror({ go: upstream });
        await expect(read("go/a.b/@v/v1.0.0.mod")).rejects.toMatchObject({ code: "mirror.unreachable" });
        expect(readdirSync(folder)).toEqual([]);
    });
});
