/** Each kind of package, from the guest's request to a local upstream and back. */
import { readdirSync } from "node:fs";
import { strToU8, zipSync } from "fflate";
import { describe, expect, test } from "vitest";
import { readWishes } from "../../../../src/image/builder/pins/lock";
import { Store } from "../../../../src/shared/state/store";
import { withDefaultIndexes } from "../../../../src/sandbox/internet/default-indexes/with-default-indexes";
import { digestOf } from "../../../../src/sandbox/internet/hub/digest";
import type { Bundle } from "../../../../src/sandbox/internet/internet";
import type { Mirror } from "../../../../src/sandbox/internet/mirror/mirror";
import { withMirror } from "../../../../src/sandbox/internet/mirror/with-mirror";
import { createInternet } from "../../../../src/sandbox/internet/router";
import { Traffic } from "../../../../src/sandbox/internet/traffic";
import { bundleOfFiles } from "../../sandbox/internet/bundle-of-files";
import { descriptor, imageOf, makeBundle, types } from "../../sandbox/internet/hub/fixtures";
import { bundleOf, sha256, wheel } from "../../sandbox/internet/package-indexes/wheels";
import { DEB, debianFiles } from "./debian-files";
import { hash, mavenFiles, npmFiles, pypiFiles, startMirror, startUpstream, status, type Served } from "./upstream";

const PIP = { headers: { Accept: "application/vnd.pypi.simple.v1+json" } };

function guestOf(mirror: Mirror, bundle: Bundle = bundleOf({}), standIns = false, onServer = false) {
    const on = new Store(standIns);
    const internet = withMirror(createInternet(bundle, { standIns: on }), mirror, { onServer, standIns: on });
    const get = (url: string, init?: RequestInit) => internet(new Request(url, init));
    return { internet, get, text: async (url: string, init?: RequestInit) => (await get(url, init)).text() };
}

describe("npm", () => {
    test("the list has every version with its hash, and nothing of the upstream's address", async () => {
        const upstream = await startUpstream();
        Object.assign(upstream.files, npmFiles("@a/b", { "1.0.0": "one", "2.0.0": "two" }, upstream.origin));
        const guest = guestOf((await startMirror({ npm: upstream })).mirror);
        const list = await guest.text("http://node.lab/@a%2fb");
        expect(list).not.toContain("127.0.0.1");
        const { versions } = JSON.parse(list) as { versions: Record<string, { dist: { tarball: string } }> };
        expect(Object.keys(versions)).toEqual(["1.0.0", "2.0.0"]);
        expect(versions["1.0.0"]!.dist).toHaveProperty("integrity", `sha512-${hash("sha512", "one", "base64")}`);
        expect(await guest.text(versions["1.0.0"]!.dist.tarball)).toBe("one");
    });

    test.each([
        ["https://registry.example.org/left/-/left-1.0.0-rc.1.tgz", "plain"],
        ["https://cache.example.org/repository/npm/left/-/left-1.0.0-rc.1.tgz", "plain"],
        ["https://cache.example.org/api/@a/b/-/@a/b-1.0.0.tgz", "scoped"],
    ])("a lockfile made elsewhere gets %s from the upstream", async (url, content) => {
        const files = { ...npmFiles("left", { "1.0.0-rc.1": "plain" }), ...npmFiles("@a/b", { "1.0.0": "scoped" }) };
        const { mirror } = await startMirror({ npm: await startUpstream(files) });
        expect(await guestOf(mirror).text(url)).toBe(content);
    });

    test("install scripts are announced, whichever form of the list the upstream sends", async () => {
        const versions = {
            "1.0.0": { hasInstallScript: true },
            "2.0.0": { scripts: { postinstall: "node setup.js" } },
            "3.0.0": { scripts: { install: "node-gyp rebuild" } },
            "4.0.0": { scripts: { test: "node --test" } },
            "5.0.0": { scripts: "none" },
        };
        const { read } = await startMirror({ npm: await startUpstream({ "/addon": JSON.stringify({ versions }) }) });
        const list = JSON.parse(await read("npm/addon/index.json")) as { versions: Record<string, object> };
        const announced = Object.keys(versions).filter(number => "hasInstallScript" in list.versions[number]!);
        expect(announced).toEqual(["1.0.0", "2.0.0", "3.0.0"]);
    });

    test("with stand-ins on, a sqlite3 whose addon the node image lacks is withheld", async () => {
        const { mirror } = await startMirror({ npm: await startUpstream(npmFiles("sqlite3", { "6.0.0": "six" })) });
        const fetched = (standIns: boolean, node: string) =>
            guestOf(mirror, undefined, standIns).text("http://node.lab/sqlite3/-/sqlite3-6.0.0.tgz", {
                headers: { "User-Agent": `npm/10.8.2 node/v${node} linux x64` },
            });
        expect(await fetched(true, "20.19.2")).not.toBe("six");
        expect(await fetched(false, "20.19.2")).toBe("six");
        expect(await fetched(true, "24.1.0")).toBe("six");
    });

    test("the network panel learns who answered", async () => {
        const { mirror } = await startMirror({ npm: await startUpstream(npmFiles("left", { "1.0.0": "one" })) });
        const traffic = new Traffic();
        await (await traffic.watch(guestOf(mirror).internet)(new Request("http://node.lab/left"))).text();
        await expect.poll(() => traffic.state[0]?.answeredBy).toBe("mirror");
    });
});

describe("PyPI", () => {
    const file = (filename: string) => ({ filename, bytes: Buffer.from(filename) });
    const listOf = async (guest: ReturnType<typeof guestOf>, name: string, python?: string) =>
        (
            JSON.parse(
                await guest.text(`http://python.lab/simple/${name}/`, {
                    headers: { ...PIP.headers, "User-Agent": `pip/25.1.1 ${JSON.stringify({ python })}` },
                }),
            ) as {
                files: { filename: string; url: string; yanked?: unknown }[];
            }
        ).files;

    test("the list has the bundle's files and the upstream's that can run here", async () => {
        const own = wheel("fast", "2.0");
        const files = [
            own,
            wheel("fast", "1.0"),
            file("fast-1.0.tar.gz"),
            file("fast-1.5-cp313-cp313-manylinux_2_17_x86_64.whl"),
            file("fast-1.5.tar.gz"),
            ...["manylinux2014_i686", "macosx_11_0_x86_64", "manylinux_2_17_aarch64"].map(tag =>
                file(`fast-3.0-cp313-cp313-${tag}.whl`),
            ),
            file("fast-3.0.tar.gz"),
        ];
        const upstream = await startUpstream({
            ...pypiFiles("fast", files),
            ...pypiFiles("old", [file("old-1.tar.gz")]),
        });
        const { mirror } = await startMirror({ pypi: { url: `${upstream.url}simple/` } });
        const guest = guestOf(mirror, bundleOf({ fast: [own] }));
        const listed = await listOf(guest, "fast");
        expect(listed.map(({ filename, yanked }) => [filename, yanked !== undefined])).toEqual([
            ["fast-2.0-py3-none-any.whl", false],
            ["fast-1.0-py3-none-any.whl", false],
            ["fast-1.0.tar.gz", false],
            ["fast-1.5-cp313-cp313-manylinux_2_17_x86_64.whl", false],
            ["fast-1.5.tar.gz", false],
            ["fast-3.0-cp313-cp313-manylinux2014_i686.whl", false], // for images for 386
            ["fast-3.0.tar.gz", true], // unpinned, pip stays with the bundle's wheel
        ]);
        expect(await guest.text(`http://python.lab${listed[2]!.url}`)).toBe("fast-1.0.tar.gz");
        expect((await listOf(guest, "old"))[0]).not.toHaveProperty("yanked");
        expect(await guest.text("http://python.lab/simple/old/")).toContain(
            `<a href="/mirror/old/old-1.tar.gz#sha256=${sha256("old-1.tar.gz")}">`,
        );
    });

    test("a lockfile gets every platform's wheels, but a version with none for the guest is yanked whole", async () => {
        const own = wheel("fast", "1.0");
        const files = ["manylinux_2_17_x86_64", "macosx_11_0_arm64", "win_amd64"]
            .map(tag => `fast-2.0-cp313-cp313-${tag}.whl`)
            .concat("fast-3.0-cp313-cp313-win_amd64.whl", "fast-3.0.tar.gz");
        const upstream = await startUpstream(pypiFiles("fast", files.map(file)));
        const { mirror } = await startMirror({ pypi: { url: `${upstream.url}simple/` } });
        const internet = withDefaultIndexes(guestOf(mirror, bundleOf({ fast: [own] })).internet);
        const asUv = (url: string) =>
            internet(new Request(url, { headers: { ...PIP.headers, "User-Agent": "uv/0.9" } }));
        const list = (await (await asUv("https://index.example/simple/fast/")).json()) as {
            files: Awaited<ReturnType<typeof listOf>>;
        };
        expect(list.files.map(({ filename }) => filename)).toEqual([own.filename, ...files]);
        expect(list.files.filter(({ yanked }) => yanked).map(({ filename }) => filename)).toEqual(files.slice(3));
        expect(await (await asUv(list.files[2]!.url)).text()).toBe(files[1]);
    });

    test("with stand-ins on, the catalogue's pip gets no release that would fail where a substitute works", async () => {
        const files = [...["3.2", "4.10", "6.0"].map(version => wheel("django", version)), file("django-4.3.tar.gz")];
        const upstream = await startUpstream({
            ...pypiFiles("django", files),
            ...pypiFiles("old", [file("old-1.tar.gz")]),
        });
        const { mirror } = await startMirror({ pypi: { url: `${upstream.url}simple/` } });
        const bundle = bundleOf({ django: [wheel("django", "5.2")] });
        const guest = guestOf(mirror, bundle, true);
        const python = `${(await readWishes()).wheels.python}.5`;
        expect(
            (await listOf(guest, "django", python)).map(({ filename, yanked }) => [filename, yanked !== undefined]),
        ).toEqual([
            ["django-5.2-py3-none-any.whl", false],
            ["django-4.10-py3-none-any.whl", false],
            ["django-6.0-py3-none-any.whl", true],
        ]);
        expect(await listOf(guest, "old", python)).toHaveLength(1);
        expect(await listOf(guest, "django", "3.8.10")).toHaveLength(5);
        expect(await listOf(guestOf(mirror, bundle), "django", python)).toHaveLength(5);
    });

    test("an index in JSON keeps its metadata files and marks; a file without a hash is left out", async () => {
        const { filename, bytes, metadata } = wheel("tool", "1.0");
        const marks = { "requires-python": ">=3.9", "core-metadata": { sha256: sha256(metadata) }, yanked: true };
        const files = [
            { filename, url: "/a.whl", hashes: { sha256: sha256(bytes) }, ...marks },
            { filename: "tool-0.9.tar.gz", url: "/b", hashes: {} },
        ];
        const upstream = await startUpstream({ "/tool/": JSON.stringify({ files }), "/a.whl.metadata": metadata });
        const guest = guestOf((await startMirror({ pypi: upstream })).mirror);
        expect(await listOf(guest, "tool")).toMatchObject([{ filename, ...marks }]);
        expect(await guest.text(`http://python.lab/mirror/tool/${filename}.metadata`)).toBe(metadata);
    });

    test("while the upstream is down, the bundle answers as it does without a mirror", async () => {
        const upstream = await startUpstream({ "/fast/": status(503), "/other/": status(503) });
        const guest = guestOf(
            (await startMirror({ pypi: upstream })).mirror,
            bundleOf({ fast: [wheel("fast", "2.0")] }),
        );
        expect(await listOf(guest, "fast")).toMatchObject([{ url: "/files/fast-2.0-py3-none-any.whl" }]);
        expect((await guest.get("http://python.lab/simple/other/")).statusText).toContain("cannot reach its pypi");
        expect(await guest.text("http://python.lab/simple/nothing/")).toContain('has no package "nothing"');
    });
});

const MODULE = "module example.org/Big\n";
const moduleZip = (code: string) =>
    zipSync({ "example.org/Big@v1.0.0/go.mod": strToU8(MODULE), "example.org/Big@v1.0.0/a.go": strToU8(code) });

/** The hashes are those that `go mod download -json` prints for these files. */
const goFiles = (): Record<string, Served> => ({
    "/example.org/!big/@v/list": "v1.0.0\n",
    "/example.org/!big/@v/v1.0.0.mod": MODULE,
    "/example.org/!big/@v/v1.0.0.zip": moduleZip("package big\n"),
    "/sums/lookup/example.org/!big@v1.0.0":
        "7\nexample.org/Big v1.0.0 h1:nscBRPzW+v4o44EU11wT5aJC+T2RaI6u+38LaR5nRHE=\nexample.org/Big v1.0.0/go.mod h1:RTqEYaNG0+SkMYFHWucDoTb6mEtFh5u4SxzlEVqj0Vw=\n",
});
const goUpstream = (url: string) => ({ url, checksums: { name: "sums.example.org", url: `${url}sums/` } });

describe("Go", () => {
    test("a module's files pass when the checksum database has their hashes", async () => {
        const upstream = await startUpstream(goFiles());
        const guest = guestOf((await startMirror({ go: goUpstream(upstream.url) })).mirror);
        expect(await guest.text("http://go.lab/example.org/%21big/@v/list")).toBe("v1.0.0\n");
        expect(await guest.text("http://go.lab/example.org/!big/@v/v1.0.0.mod")).toBe(MODULE);
        expect(await guest.text("http://go.lab/example.org/!big/@v/v1.0.0.zip")).toMatch(/^PK/);
    });

    test("an upstream that is down is a 404 with the reason, so that go tries the other paths", async () => {
        const upstream = await startUpstream({ "/example.org/a/@v/list": status(500) });
        const answer = await guestOf((await startMirror({ go: upstream })).mirror).get(
            "http://go.lab/example.org/a/@v/list",
        );
        expect([answer.status, await answer.text()]).toEqual([404, expect.stringContaining("cannot reach its go")]);
    });
});

describe("Maven", () => {
    test("any host's /maven2/ is answered, with checksums and without snapshots", async () => {
        const upstream = await startUpstream(mavenFiles({ "g/a/1/a-1.jar": "jar", "g/a/2-SNAPSHOT/a.jar": "own" }));
        const guest = guestOf((await startMirror({ maven: upstream })).mirror);
        expect(await guest.text("https://repo.example.org/maven2/g/a/1/a-1.jar")).toBe("jar");
        expect(await guest.text("http://mirror.lab/maven2/g/a/1/a-1.jar.sha1")).toBe(hash("sha1", "jar"));
        expect((await guest.get("http://mirror.lab/maven2/g/a/2-SNAPSHOT/a.jar")).status).toBe(404);
    });
});

describe("Debian", () => {
    test.each(["gz", "xz"])("the archive passes unchanged, as far as its %s lists name the files", async packing => {
        const upstream = await startUpstream(debianFiles({ packing }));
        const guest = guestOf((await startMirror({ debian: { url: `${upstream.url}debian/` } })).mirror);
        for (const [path, content] of Object.entries(upstream.files)) {
            const answer = await guest.get(`http://ftp.debian.example${path.replace("+", "%2b")}`);
            if (content === "unlisted") expect(answer.status).toBe(404);
            else expect(Buffer.from(await answer.arrayBuffer()), path).toEqual(Buffer.from(content as string));
        }
    });

    test("the security archive has an upstream of its own", async () => {
        const files = Object.entries(debianFiles({ packing: "xz" }));
        const main = await startUpstream();
        const security = await startUpstream(
            Object.fromEntries(files.map(([path, file]) => [path.replace("trixie", "trixie-security"), file])),
        );
        const { mirror } = await startMirror({ debian: main, "debian-security": { url: `${security.url}debian/` } });
        expect(await guestOf(mirror).text(`http://mirror.lab/debian-security/${DEB}`)).toBe("deb");
        expect(main.asked).toEqual([]);
    });

    test("a small list that expands without end is refused", async () => {
        const upstream = await startUpstream(debianFiles({ padding: "x".repeat(2 << 20) }));
        const { read } = await startMirror({ debian: { url: `${upstream.url}debian/` } });
        await expect(read(`debian/debian/${DEB}`)).rejects.toThrow("too large");
    });

    test.each(["i386", "amd64"])("apt gets packages for %s", async port => {
        const upstream = await startUpstream(debianFiles({ port }));
        const { mirror } = await startMirror({ debian: { url: `${upstream.url}debian/` } });
        expect(await guestOf(mirror).text(`http://mirror.lab/debian/${DEB.replace("i386", port)}`)).toBe("deb");
    });

    test("debian.lab and other vendors' repositories are not answered with Debian's", async () => {
        const upstream = await startUpstream(debianFiles());
        const guest = guestOf((await startMirror({ debian: { url: `${upstream.url}debian/` } })).mirror);
        for (const host of ["debian.lab", "apt.example.org"])
            expect((await guest.get(`http://${host}/debian/dists/trixie/InRelease`)).ok).toBe(false);
        expect(upstream.asked).toEqual([]);
    });

    test("a repository that is not Debian's own is not passed on", async () => {
        const upstream = await startUpstream(debianFiles({ origin: "Our department" }));
        const { read } = await startMirror({ debian: { url: `${upstream.url}debian/` } });
        for (const path of Object.keys(upstream.files))
            await expect(read(`debian${path}`)).rejects.toMatchObject({ code: "internet.missing" });
    });
});

const layer = strToU8("layer");
const image = imageOf([layer]);
const indexFor = (architecture: string) =>
    JSON.stringify({
        manifests: [{ ...descriptor(types.image, image.manifest), platform: { os: "linux", architecture } }],
    });

const imageFiles = (name = "library/tool", tag = "1"): Record<string, Served> => ({
    [`/v2/${name}/manifests/${tag}`]: indexFor("386"),
    [`/v2/${name}/manifests/wide`]: indexFor("amd64"),
    [`/v2/${name}/manifests/arm`]: indexFor("arm64"),
    [`/v2/${name}/manifests/${image.digest}`]: image.manifest,
    [`/v2/${name}/blobs/${digestOf(image.config)}`]: image.config,
    [`/v2/${name}/blobs/${digestOf(layer)}`]: layer,
});

describe("images", () => {
    const hub = makeBundle();
    const bundle: Bundle = { open: path => hub.bundle.open(path.replace(/^internet\//, "")) };
    const guestWith = async (files: Record<string, Served>, standIns = false) => {
        const upstream = await startUpstream(files);
        return { upstream, ...guestOf((await startMirror({ images: upstream })).mirror, bundle, standIns) };
    };

    test("an image for linux/386 is pulled under its own digests", async () => {
        const guest = await guestWith(imageFiles());
        const { headers } = await guest.get("http://hub.lab/v2/library/tool/manifests/1", { method: "HEAD" });
        expect(headers.get("Docker-Content-Digest")).toBe(`sha256:${sha256(indexFor("386"))}`);
        expect(headers.get("Content-Type")).toBe(types.index);
        const manifest = await guest.get(`http://hub.lab/v2/library/tool/manifests/${image.digest}`);
        expect(new Uint8Array(await manifest.arrayBuffer())).toEqual(image.manifest);
        expect(await guest.text(`http://hub.lab/v2/library/tool/blobs/${digestOf(layer)}`)).toBe("layer");
    });

    test.each(["http://hub.lab", "https://registry-1.docker.io"])("%s has those for other platforms", async origin => {
        const guest = await guestWith(imageFiles());
        expect(await guest.text(`${origin}/v2/library/tool/manifests/arm`)).toBe(indexFor("arm64"));
    });

    test("a push is not told that Docker Hub has a layer which only the mirror has", async () => {
        const guest = await guestWith(imageFiles());
        const path = `/v2/library/tool/blobs/${digestOf(layer)}`;
        expect((await guest.get(`http://hub.lab${path}`, { method: "HEAD" })).ok).toBe(true);
        expect((await guest.get(`https://registry-1.docker.io${path}`, { method: "HEAD" })).ok).toBe(false);
    });

    test("an image for linux/amd64 is pulled too", async () => {
        const guest = await guestWith(imageFiles());
        expect(await guest.text("http://hub.lab/v2/library/tool/manifests/wide")).toBe(indexFor("amd64"));
    });

    test("in a sandbox, the catalogue and stand-ins that are turned on come before the mirror", async () => {
        const upstream = await startUpstream({
            ...imageFiles("library/nginx", "1.26"),
            ...imageFiles("library/nginx", "1.20"),
        });
        const { mirror } = await startMirror({ images: upstream });
        const pulled = (tag: string, standIns: boolean) =>
            guestOf(mirror, bundle, standIns, true).text(`http://hub.lab/v2/library/nginx/manifests/${tag}`);
        expect(await pulled("1.26", false)).toBe(Buffer.from(hub.index).toString());
        expect(await pulled("1.20", true)).toContain(digestOf(hub.layer));
        expect(upstream.asked).toEqual([]);
        expect(await pulled("1.20", false)).toBe(indexFor("386"));
    });

    test("the hub's own image and a stand-in win over the mirror's, but no stand-in where exact versions are wanted", async () => {
        const guest = await guestWith(
            { ...imageFiles("library/nginx", "1.26"), ...imageFiles("library/nginx", "1.20") },
            true,
        );
        const pulled = (tag: string) => guest.text(`http://hub.lab/v2/library/nginx/manifests/${tag}`);
        expect(await pulled("1.26")).toBe(Buffer.from(hub.index).toString());
        expect(await pulled("1.20")).toContain(digestOf(hub.layer));
        expect(guest.upstream.asked).toEqual([]);
        const { mirror } = await startMirror({ images: guest.upstream });
        const exact = withMirror(createInternet(bundle, { standIns: new Store(true) }), mirror);
        const response = await exact(new Request("http://hub.lab/v2/library/nginx/manifests/1.20"));
        expect(await response.text()).toBe(indexFor("386"));
    });

    test("a registry's token is anonymous, and does not follow a redirect to another host", async () => {
        const storage = await startUpstream({ "/layer": layer });
        const upstream = await startUpstream({ "/token?scope=pull": '{"token":"abc"}' });
        const challenge = status(401, { "WWW-Authenticate": `Bearer realm="${upstream.url}token",scope="pull"` });
        upstream.files[`/v2/a/b/blobs/${digestOf(layer)}`] = (request, response) =>
            (request.headers.authorization === "Bearer abc"
                ? status(307, { Location: `${storage.url}layer` })
                : challenge)(request, response);
        const { read } = await startMirror({ images: { url: upstream.url, origins: [storage.origin] } });
        expect(await read(`images/a/b/blobs/${digestOf(layer)}`)).toBe("layer");
        const sent = [...upstream.asked, ...storage.asked].map(({ headers }) => headers.authorization);
        expect(sent).toEqual([undefined, undefined, "Bearer abc", undefined]);
    });
});

describe("every kind", () => {
    const tool = wheel("tool", "1.0");
    const blob = `library/tool/blobs/${digestOf(layer)}`;
    const manifest = `library/tool/manifests/${image.digest}`;
    const list = "debian/dists/trixie/main/binary-i386/Packages.gz";
    const everything = async () => {
        const upstream = await startUpstream({
            ...npmFiles("left", { "1.0.0": "one" }),
            ...pypiFiles("tool", [tool]),
            ...goFiles(),
            ...mavenFiles({ "g/a/1/a-1.jar": "jar" }),
            ...debianFiles(),
            ...imageFiles(),
        });
        const { url } = upstream;
        const upstreams = {
            npm: { url },
            pypi: { url: `${url}simple/` },
            go: goUpstream(url),
            maven: { url },
            debian: { url: `${url}debian/` },
            images: { url },
        };
        return { upstream, ...(await startMirror(upstreams)) };
    };

    test.each([
        ["npm/left/1.0.0.tgz", "/left/-/left-1.0.0.tgz"],
        [`pypi/tool/${tool.filename}`, `/f/${tool.filename}`],
        ["go/example.org/!big/@v/v1.0.0.mod", "/example.org/!big/@v/v1.0.0.mod"],
        ["go/example.org/!big/@v/v1.0.0.zip", "/example.org/!big/@v/v1.0.0.zip"],
        ["maven/g/a/1/a-1.jar", "/g/a/1/a-1.jar"],
        [`debian/debian/${DEB}`, `/debian/${DEB}`],
        [`debian/${list}`, `/${list}`],
        [`images/${blob}`, `/v2/${blob}`],
        [`images/${manifest}`, `/v2/${manifest}`],
    ])("%s with another hash is neither served nor kept", async (path, served) => {
        const { upstream, read, folder } = await everything();
        const right = upstream.files[served] as string;
        upstream.files[served] = moduleZip("package changed\n");
        await expect(read(path)).rejects.toMatchObject({ code: "mirror.wrong-hash" });
        expect(readdirSync(folder).filter(name => name.endsWith(".part"))).toEqual([]);
        upstream.files[served] = right;
        expect(await read(path)).toBe(Buffer.from(right).toString());
    });

    test("the files that a mirror gave, as a bundle, answer the same requests without it", async () => {
        const { mirror } = await everything();
        const files = new Map<string, Uint8Array>();
        const recording: Mirror = {
            async open(path) {
                files.set(path, new Uint8Array(await new Response((await mirror.open(path)).body).arrayBuffer()));
                return mirror.open(path);
            },
        };
        const session = async (source: Mirror) => {
            const answers: string[] = [];
            for (const url of [
                "http://node.lab/left",
                "http://node.lab/left/-/left-1.0.0.tgz",
                "http://python.lab/simple/tool/",
                "http://go.lab/example.org/!big/@v/v1.0.0.zip",
                "http://mirror.lab/maven2/g/a/1/a-1.jar",
                `http://mirror.lab/debian/${DEB}`,
                "http://hub.lab/v2/library/tool/manifests/1",
            ]) {
                const answer = await guestOf(source).get(url);
                expect(answer.status, url).toBe(200);
                answers.push(await answer.text());
            }
            return answers;
        };
        const recorded = await session(recording);
        expect(await session(bundleOfFiles(files))).toEqual(recorded);
    });
});
