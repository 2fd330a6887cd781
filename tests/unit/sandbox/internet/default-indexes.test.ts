/** What uv, Poetry, pnpm, Corepack and yarn 4 get from the hosts that they ask by default. */
import { gzipSync } from "node:zlib";
import { zipSync } from "fflate";
import { describe, expect, test } from "vitest";
import { entriesOf, writeTar } from "../../../../src/image/builder/tree/tar";
import { Tree } from "../../../../src/image/builder/tree/tree";
import { withDefaultIndexes } from "../../../../src/sandbox/internet/default-indexes/with-default-indexes";
import { notMirrored, type Mirror, type MirrorFile } from "../../../../src/sandbox/internet/mirror/mirror";
import { withMirror } from "../../../../src/sandbox/internet/mirror/with-mirror";
import { withOnline, type Passage } from "../../../../src/sandbox/internet/online";
import { createInternet } from "../../../../src/sandbox/internet/router";
import type { Bytes } from "../../../../src/shared/bytes/bytes";
import { Store } from "../../../../src/shared/state/store";
import { bundleOfFiles } from "./bundle-of-files";
import { npmIndexFiles } from "./package-indexes/npm-packages";
import { sha256 } from "./package-indexes/wheels";

const X86_64 = "cp313-cp313-manylinux2014_x86_64.whl";
const WINDOWS = "fast_sum-1.0-cp313-cp313-win_amd64.whl";
const METADATA = "Name: fast-sum\nSummary: adds\nRequires-Dist: six>=1\n\nRequires-Dist: in the README";
const PYTHON = "https://python.example";
const NPM = "https://registry.example";

function bundle() {
    const files = npmIndexFiles(({ name }) => Buffer.from(name));
    const wheel = (filename: string, bytes = Buffer.from(filename)) => {
        files.set(`internet/pip/${filename}`, bytes);
        files.set(`internet/pip/${filename}.metadata`, Buffer.from(METADATA));
        return { filename, sha256: sha256(bytes), bytes: bytes.length, metadataSha256: sha256(METADATA) };
    };
    const packages = {
        "fast-sum": [wheel(`fast_sum-1.0-1drydock-${X86_64}`), wheel(`fast_sum-1.0-${X86_64}`)],
        compiled: [wheel(`compiled-2.0-1drydock-${X86_64}`)],
        uv: [
            wheel(
                `uv-0.14.0-${X86_64}`,
                Buffer.from(zipSync({ "uv-0.14.0.data/scripts/uvx": Buffer.from("the uvx") })),
            ),
        ],
    };
    const otherPlatforms = { [WINDOWS]: "a".repeat(64), "fast-sum-1.0.tar.gz": "b".repeat(64) };
    files.set("internet/pip/index.json", Buffer.from(JSON.stringify({ packages, otherPlatforms })));
    files.set("internet/python/index.json", Buffer.from('{"packages":{}}'));
    return bundleOfFiles(files);
}

function mirrorOf(files: Record<string, string | Uint8Array>): Mirror {
    return {
        async open(path) {
            if (!Object.hasOwn(files, path)) throw notMirrored("The mirror has no such file.");
            const blob = new Blob([files[path] as string]);
            return { bytes: blob.size, body: blob.stream() as MirrorFile["body"] };
        },
    };
}

const getter = (mirror?: Mirror) => {
    const internet = withDefaultIndexes(withMirror(createInternet(bundle()), mirror));
    return (url: string, client = "uv/0.14.0") =>
        internet(
            new Request(url, { headers: { "User-Agent": client, Accept: "application/vnd.pypi.simple.v1+json" } }),
        );
};
const get = getter();

const filesIn = async (response: Response) =>
    ((await response.json()) as { files: { filename: string; url: string }[] }).files;

describe("Python", () => {
    test("a list has the published wheel and other computers' files, at addresses of the host that was asked", async () => {
        expect((await filesIn(await get(`${PYTHON}/simple/Fast_Sum/`))).map(({ url }) => url)).toEqual([
            `${PYTHON}/packages/cp313/f/fast-sum/fast_sum-1.0-${X86_64}`,
            `${PYTHON}/packages/cp313/f/fast-sum/${WINDOWS}`,
            `${PYTHON}/packages/source/f/fast-sum/fast-sum-1.0.tar.gz`,
        ]);
    });

    test("our own build stays in the list where it is the only one", async () => {
        const [file] = await filesIn(await get(`${PYTHON}/simple/compiled/`));
        expect(await (await get(file!.url)).text()).toBe(`compiled-2.0-1drydock-${X86_64}`);
    });

    test("a file is found by its name alone, and another computer's has metadata only", async () => {
        const at = "https://files.example/packages/0a/1b/2c";
        expect(await (await get(`${at}/fast_sum-1.0-${X86_64}`)).text()).toBe(`fast_sum-1.0-${X86_64}`);
        expect(await (await get(`${at}/${WINDOWS}.metadata`)).text()).toBe(METADATA);
        expect((await get(`${at}/fast-sum-1.0.tar.gz`)).statusText).toContain("only other files of that release");
        expect((await get(`${at}/fast_sum-0.9-${X86_64}`)).statusText).toContain(
            "which has fast-sum 1.0. Delete uv.lock",
        );
    });

    test("a missing package is explained in the status line", async () => {
        expect((await get(`${PYTHON}/simple/fats-sum/`)).statusText).toContain("Did you mean fast-sum?");
        expect((await get(`${PYTHON}/simple/pyspark/`)).statusText).toContain("apache/spark");
    });

    test("Poetry gets a release's dependencies and files", async () => {
        expect(await (await get(`${PYTHON}/pypi/fast-sum/1.0/json`)).json()).toMatchObject({
            info: { summary: "adds", requires_dist: ["six>=1"] },
            urls: [{ packagetype: "bdist_wheel" }, { digests: { sha256: "a".repeat(64) } }, { packagetype: "sdist" }],
        });
    });

    test("a mirror's files count", async () => {
        const filename = "other-3.0-py3-none-any.whl";
        const mirrored = getter(
            mirrorOf({
                "pypi/other/index.json": JSON.stringify([{ filename, sha256: "c".repeat(64) }]),
                [`pypi/other/${filename}`]: "mirrored",
            }),
        );
        const [file] = await filesIn(await mirrored(`${PYTHON}/simple/other/`));
        expect(await (await mirrored(file!.url)).text()).toBe("mirrored");
    });

    test.each([
        ['uv/0.14.0 {"subcommand":["sync"]}', 404],
        ["uv/1.0.0", 404],
        ['uv/0.14.0 {"subcommand":["python","list"]}', 200],
        ["uv/0.9.12", 200],
    ])("the list of Pythons for %s has the status %d", async (client, status) => {
        expect((await get("http://python.lab/uv/pythons.json", client)).status).toBe(status);
    });

    test("uv's installer gets its programs from the wheel", async () => {
        expect(await (await get("https://astral.sh/uv/programs/uvx?version=0.1")).text()).toBe("the uvx");
    });
});

describe("JavaScript", () => {
    const listOf = (name: string, versions: string[]) =>
        JSON.stringify({
            "dist-tags": { latest: versions.at(-1) },
            versions: Object.fromEntries(
                versions.map(version => [version, { version, dist: { tarball: `http://node.lab/${name}/-/a.tgz` } }]),
            ),
        });

    test("a list has dates, and tarballs on the registry that was asked", async () => {
        const tarball = `${NPM}/@lab/words/-/words-2.3.0.tgz`;
        expect(await (await get(`${NPM}/@lab%2fwords`)).json()).toMatchObject({
            versions: { "2.3.0": { dist: { tarball } } },
            time: { "2.3.0": expect.stringMatching(/^1970/) as unknown },
        });
        expect(await (await get(tarball, "pnpm/10")).text()).toBe("@lab/words");
    });

    test("a missing package or version is explained in the status line", async () => {
        expect((await get(`${NPM}/gret`)).statusText).toContain("Did you mean greet?");
        for (const path of ["greet/0.1.0", "greet/-/greet-0.1.0.tgz"])
            expect((await get(`${NPM}/${path}`, "pnpm/10")).statusText).toContain("which has greet 1.0.0, 1.10.0.");
    });

    test("other hosts, and registries of images, are not taken for npm's", async () => {
        for (const url of ["https://api.example/greet", `${NPM}/v2/`])
            expect((await get(url)).statusText).toContain("has no internet");
    });

    test.each([
        ["pnpm/10", "greet", false],
        ["pnpm/10", "absent", true],
        ["npm/10", "greet", true],
    ])("online, %s gets %s from the real registry: %s", async (client, name, isReal) => {
        const passage: Passage = async ({ url }) => ({
            url,
            status: 200,
            headers: [],
            body: new Blob(["real"]).stream() as ReadableStream<Bytes>,
        });
        const online = withOnline(createInternet(bundle()), { on: new Store(true), passage });
        const request = new Request(`https://registry.example.com/${name}`, { headers: { "User-Agent": client } });
        expect((await (await online(request)).text()) === "real").toBe(isReal);
    });

    test("behind a mirror, the latest pnpm is the last that runs on the node image", async () => {
        const mirrored = getter(mirrorOf({ "npm/pnpm/index.json": listOf("pnpm", ["10.2.0", "10.10.0", "12.0.0"]) }));
        const latest = async (host: string, client: string) => (await mirrored(`${host}/pnpm/latest`, client)).json();
        for (const host of [NPM, "http://node.lab"])
            expect(await latest(host, "node")).toMatchObject({ version: "10.10.0" });
        expect(await latest(NPM, "npm/11 node/v24 linux x64")).toMatchObject({ version: "12.0.0" });
    });

    test("yarn's releases come from its package", async () => {
        const tree = new Tree();
        tree.write("/package/bin/yarn", "x".repeat(600));
        tree.write("/package/bin/yarn.js", "the program");
        const mirrored = getter(
            mirrorOf({
                "npm/@yarnpkg/cli-dist/index.json": listOf("@yarnpkg/cli-dist", ["4.9.0", "4.10.0"]),
                "npm/@yarnpkg/cli-dist/4.10.0.tgz": gzipSync(writeTar(entriesOf(tree))),
            }),
        );
        const at = (version: string) => mirrored(`https://yarn.example/${version}/packages/yarnpkg-cli/bin/yarn.js`);
        expect(await (await mirrored("https://yarn.example/tags")).json()).toMatchObject({
            latest: { stable: "4.10.0" },
        });
        for (const version of ["4.10.0", "master"]) expect(await (await at(version)).text()).toBe("the program");
        expect((await at("4.0.0")).statusText).toContain("which has yarn 4.9.0, 4.10.0");
    });
});

test("an absent image of another registry gets advice that can work", async () => {
    const { statusText } = await get("https://images.example/v2/tools/migrate/manifests/1");
    expect(statusText).toContain("drydock bundle add image images.example/tools/migrate:1");
    expect(statusText).not.toContain("docker search");
});
