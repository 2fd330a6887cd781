import {
    existsSync,
    mkdirSync,
    mkdtempSync,
    readdirSync,
    readFileSync,
    rmSync,
    statSync,
    symlinkSync,
    writeFileSync,
} from "node:fs";
import { createServer, type RequestListener, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { LARGEST_FILE, partPath, pointerTo } from "../../../../src/shared/bytes/split-file";
import { canAddPacks } from "../../../../src/cli/build/builder";
import { fixedImage } from "../../../../src/cli/build/fixed-image";
import { configuredSite, followSite } from "../../../../src/cli/build/site-image";
import { start } from "../../../../src/cli/commands/start";
import * as page from "../../../../src/hosting/server/page";
import * as tools from "../../../../src/image/builder/stage-runner/host-packages";
import * as abort from "../../../../src/shared/async/abort";
import { deferred } from "../../../../src/shared/async/deferred";
import * as signals from "../../../../src/shared/node/interrupted";
import { ensurePacks } from "../../../../src/cli/set-up";
import { currentImage, makeCurrent } from "../../../../src/image/store/current-image";
import { fingerprintOf } from "../../../../src/shared/node/file-hash";
import { storedImages } from "../../../../src/image/store/stored-images";
import { startServer } from "../../../../src/hosting/server/server";
import type { SiteFile } from "../../../../src/hosting/site/site-file";
import { openSource } from "../../../../src/hosting/site/image-use/source";
import { takeImage } from "../../../../src/hosting/site/image-use/take-image";
import type { ImageFile, ImageManifest } from "../../../../src/machine/image/image";
import { PATCHED_EMULATOR } from "../../../../src/machine/image/known-emulator";
import { reuseOwnCourse } from "../../authoring/cached-course";
import { manifest as anyManifest } from "../../machine/emulator/fake-manifest";

reuseOwnCourse();

const [FIRST, SECOND] = ["a".repeat(20), "b".repeat(20)];
const PACKAGE = "internet/debian/pool/g++_1~2 #3%.deb";
const HALVES = ["the first half, ", "the second half"].map(text => Buffer.from(text));
const SECOND_HALF = partPath("vm/snapshot.zst", fingerprintOf(HALVES[1]!));

const realEmulator = { ...PATCHED_EMULATOR };
afterAll(() => void Object.assign(PATCHED_EMULATOR, realEmulator));
Object.assign(PATCHED_EMULATOR, {
    module: fingerprintOf(Buffer.from("module")).sha256,
    wasm: fingerprintOf(Buffer.from("wasm")).sha256,
});

let top: string;
let server: Server | undefined;

beforeEach(() => {
    top = mkdtempSync(join(tmpdir(), "drydock-take-"));
    vi.stubEnv("DRYDOCK_CACHE", join(top, "cache"));
    // the pauses before a file is asked for again
    vi.spyOn(abort, "delay").mockResolvedValue();
});

afterEach(() => {
    server?.closeAllConnections();
    server?.close();
    vi.unstubAllEnvs();
    vi.restoreAllMocks();
    rmSync(top, { recursive: true });
});

interface Changes {
    packageAt?: string;
    manifest?: (manifest: ImageManifest) => void;
    list?: (site: SiteFile) => void;
}

/** A site whose snapshot is stored in two parts. Returns its folder. */
function publish(id: string, changes: Changes = {}): string {
    const folder = mkdtempSync(join(top, "site-"));
    const files: SiteFile["files"] = {};
    const put = (path: string, content: Uint8Array): void => {
        mkdirSync(dirname(join(folder, path)), { recursive: true });
        writeFileSync(join(folder, path), content);
        files[path] = fingerprintOf(content);
    };
    const file = (path: string, text = path): ImageFile => {
        put(`vm/${path}`, Buffer.from(text));
        return { path, ...fingerprintOf(Buffer.from(text)) };
    };
    const whole = fingerprintOf(Buffer.concat(HALVES));
    const parts = HALVES.map(half => partPath("vm/snapshot.zst", fingerprintOf(half)));
    parts.forEach((path, index) => put(path, HALVES[index]!));
    put("vm/snapshot.zst", pointerTo({ ...whole, parts: HALVES.map(fingerprintOf) }));
    files["vm/snapshot.zst"]!.parts = parts;
    const usual = anyManifest();
    const index = file("internet/index.json");
    const manifest: ImageManifest = {
        ...usual,
        id,
        emulator: { version: "1", module: file("module"), wasm: file("wasm") },
        bios: file("bios"),
        vgaBios: file("vga"),
        kernel: file("kernel", `the kernel of ${id}`),
        disk: { ...usual.disk, table: file("table", "t".repeat(8 * 16)) },
        snapshot: { ...usual.snapshot, file: { path: "snapshot.zst", ...whole } },
        internet: { python: index, debian: index, node: index, go: index, hub: index },
        packs: [{ name: "core", id: "1", bytes: 1 }],
        modules: [
            {
                name: "system",
                file: file("linked"),
                frames: [6],
                bytes: 9,
                cpu: "1",
                images: [],
                pack: "core",
                triggers: [],
            },
        ],
    };
    changes.manifest?.(manifest);
    file(changes.packageAt ?? PACKAGE, PACKAGE);
    file("bases/old.json");
    file("image.json", JSON.stringify(manifest));
    file("bases/main.json", JSON.stringify(manifest));
    put("index.html", Buffer.from("the page"));
    const site = { format: 1, id: "1", version: "1", image: id, packs: [], courses: [], files, earlier: {} };
    changes.list?.(site as SiteFile);
    writeFileSync(join(folder, "site.json"), JSON.stringify(site));
    return folder;
}

const take = (named: string, silence?: number) =>
    takeImage(openSource(named, silence), { signal: new AbortController().signal, report: { note: () => undefined } });

/** Serves `folder` below /course/. `first` may answer a request instead, and says so. */
async function host(folder: string, first?: (...both: Parameters<RequestListener>) => unknown) {
    const asked: string[] = [];
    server = createServer((request, response) => {
        const path = decodeURIComponent(request.url!).replace(/^\/course\//, "");
        asked.push(path);
        if (first?.(request, response)) return;
        if (existsSync(join(folder, path))) response.end(readFileSync(join(folder, path)));
        else response.writeHead(404).end();
    });
    await new Promise<void>(resolve => server!.listen(0, "127.0.0.1", resolve));
    return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/course`, asked };
}

test.each(["", "/", "/index.html#/images/flask", "a folder"])("takes the image alone, joined, from %j", async end => {
    const site = publish(FIRST);
    const { image } = await take(end === "a folder" ? site : (await host(site)).url + end);
    expect(await currentImage()).toMatchObject({ id: FIRST, folder: image.folder });
    expect(readFileSync(join(image.folder, "snapshot.zst"), "utf8")).toBe("the first half, the second half");
    expect(readFileSync(join(image.folder, PACKAGE), "utf8")).toBe(PACKAGE);
    expect(readFileSync(join(image.folder, image.manifest.modules![0]!.file.path), "utf8")).toBe("linked");
    for (const path of ["bases", "index.html", "snapshot.zst.parts", SECOND_HALF.slice(3)])
        expect(existsSync(join(image.folder, path)), path).toBe(false);
});

test("takes the manifests of clusters' own bases, and no copy of image.json", async () => {
    const { image } = await take(publish(FIRST, { manifest: manifest => void (manifest.bareBase = { ...manifest }) }));
    expect(readdirSync(join(image.folder, "bases"))).toEqual(["old.json"]);
});

test("takes the image of Drydock's own server, whose large files are whole", async () => {
    const { image } = await take(publish(FIRST));
    writeFileSync(join(image.folder, "large"), Buffer.alloc(LARGEST_FILE + 1));
    const dist = mkdtempSync(join(top, "dist-"));
    const running = await startServer({ port: 0, host: "127.0.0.1", dist, image: image.folder });
    vi.stubEnv("DRYDOCK_CACHE", join(top, "another cache"));
    const taken = await take(running.url).finally(() => running.close());
    expect(statSync(join(taken.image.folder, "large")).size).toBe(LARGEST_FILE + 1);
});

test("resumes after a failure, within a split file too", async () => {
    let isBroken = true;
    const { url, asked } = await host(
        publish(FIRST),
        (request, response) => isBroken && request.url!.endsWith(SECOND_HALF) && response.writeHead(503).end(),
    );
    await expect(take(url)).rejects.toThrow(`${SECOND_HALF} from ${url}/: status 503`);
    expect(await storedImages()).toEqual([]);
    const staged = readdirSync(join(top, `cache/images/${FIRST}.download.part`)).filter(name => name !== "image.json");
    expect(staged).toContain("module");
    [isBroken, asked.length] = [false, 0];
    await take(url);
    expect(asked.filter(path => staged.includes(path.slice("vm/".length)))).toEqual([]);
    expect(asked.filter(path => path.startsWith("vm/part-"))).toEqual([SECOND_HALF]);
});

test("asks again for a file whose response stalls", async () => {
    let stalls = 1;
    const { url } = await host(
        publish(FIRST),
        (request, response) => request.url!.endsWith("/kernel") && stalls-- > 0 && (response.write("the"), true),
    );
    expect((await take(url, 2_000)).image.id).toBe(FIRST);
});

test.each([
    ["se@cret", "se%40cret"],
    ["100%sure", "100%sure"],
])("sends the address's password %s, and does not store it", async (password, typed) => {
    const { url } = await host(
        publish(FIRST),
        (request, response) =>
            request.headers.authorization !== `Basic ${btoa(`ada:${password}`)}` && response.writeHead(401).end(),
    );
    const { image } = await take(url.replace("//", `//ada:${typed}@`));
    expect(JSON.parse(readFileSync(join(image.folder, ".origin.json"), "utf8"))).toEqual({
        format: 1,
        site: `${url}/`,
    });
});

test.each(["se/cret", "se#cret", "se?c@ret"])("does not show the password %s of a malformed address", password => {
    expect(() => openSource(`https://ada:${password}@site.test/docker/`)).toThrow(
        /^https:\/\/site\.test\/docker\/ is not an address\.$/,
    );
});

test("fetches only what no image in the cache has, and repairs an image that is there", async () => {
    await take(publish(FIRST));
    const { url, asked } = await host(publish(SECOND));
    const { image } = await take(url);
    expect(new Set(asked)).toEqual(new Set(["site.json", "vm/image.json", "vm/kernel", "vm/snapshot.zst"]));
    writeFileSync(join(image.folder, "kernel"), "rotten");
    await take(url);
    expect(readFileSync(join(image.folder, "kernel"), "utf8")).toBe(`the kernel of ${SECOND}`);
});

describe("refuses, by name, and leaves the current image alone:", () => {
    async function refuses(site: string, code: string, named: string): Promise<void> {
        const failure = (await take(site).catch((thrown: unknown) => thrown)) as Error;
        expect(failure).toMatchObject({ code });
        expect(failure.message).toContain(named);
        expect((await currentImage()).id).toBe(FIRST);
        expect((await storedImages()).map(({ id }) => id)).toEqual([FIRST]);
    }

    beforeEach(() => take(publish(FIRST)).then(() => undefined));

    test.each([
        ["changed", `the kernel of ${"c".repeat(20)}`],
        ["short", "the"],
        ["long", "the kernel".repeat(100)],
    ])("a %s file", async (_kind, content) => {
        const site = publish(SECOND);
        writeFileSync(join(site, "vm/kernel"), content);
        await refuses(site, "image.file-damaged", "vm/kernel");
    });

    test("a missing file", async () => {
        const site = publish(SECOND);
        rmSync(join(site, "vm/kernel"));
        await refuses(site, "image.file-missing", "vm/kernel");
    });

    test("a file that the manifest needs and the list lacks", () =>
        refuses(publish(SECOND, { list: site => delete site.files["vm/bios"] }), "image.site-unusable", "vm/bios"));

    test("a file that only the bare base needs and the list lacks", () => {
        const addBareBase = (manifest: ImageManifest) =>
            void (manifest.bareBase = { ...manifest, bios: { ...manifest.bios!, path: "bare-bios" } });
        return refuses(publish(SECOND, { manifest: addBareBase }), "image.site-unusable", "vm/bare-bios");
    });

    test.each(["vm/../../out", "vm/a\\..\\..\\out", "vm/C:out", "/vm/out"])("the path %s", path =>
        refuses(
            publish(SECOND, { list: site => (site.files[path] = site.files["vm/bios"]!) }),
            "image.site-unusable",
            JSON.stringify(path).slice(1, -1),
        ),
    );

    test("a link out of the folder", async () => {
        const site = publish(SECOND);
        writeFileSync(join(top, "outside"), `the kernel of ${SECOND}`);
        rmSync(join(site, "vm/kernel"));
        symlinkSync(join(top, "outside"), join(site, "vm/kernel"));
        await refuses(site, "image.unsafe-path", "vm/kernel");
    });

    test("an id that is a path", () => refuses(publish("../out"), "image.site-unusable", "../out"));

    test("another image under an id of the cache", () =>
        refuses(publish(FIRST, { manifest: one => (one.commandLine = "other") }), "image.site-unusable", FIRST));

    test("an unknown emulator", () =>
        refuses(publish(SECOND, { manifest: one => (one.emulator.module = one.bios!) }), "image.other-version", top));

    test("a newer site", () =>
        refuses(publish(SECOND, { list: site => Object.assign(site, { format: 2 }) }), "site.newer", "format 2"));

    test("a folder that is no site", () => refuses(top, "image.file-missing", "site.json"));
});

test("a damaged part is named", async () => {
    const site = publish(FIRST);
    writeFileSync(join(site, SECOND_HALF), "the SECOND half");
    await expect(take(site)).rejects.toThrow(SECOND_HALF);
});

test("nothing is built for a taken image, and a missing pack is named", async () => {
    const site = publish(FIRST);
    const { image } = await take(site);
    expect((await fixedImage())?.id).toBe(FIRST);
    expect(await canAddPacks(image)).toBe(false);
    await ensurePacks(["core"]);
    await expect(ensurePacks(["core", "redis"])).rejects.toMatchObject({
        code: "pack.missing",
        message: `The VM image from ${site} lacks the pack redis.`,
    });
});

test("a package that the site stores without + gets its name back", async () => {
    const { image } = await take(publish(FIRST, { packageAt: "internet/debian/pool/g__2B__2B_1~2 #3%.deb" }));
    expect(readFileSync(join(image.folder, PACKAGE), "utf8")).toBe(PACKAGE);
});

describe("the site that a setting names", () => {
    let printed: string;
    beforeEach(() => {
        printed = "";
        vi.spyOn(process.stderr, "write").mockReturnValue(true);
        vi.spyOn(console, "error").mockImplementation(text => void (printed += `${text}\n`));
    });

    test("comes from DRYDOCK_SITE, or else from package.json, whose folder it is relative to", () => {
        const named = (site: string | undefined, variable: string): string | undefined => {
            writeFileSync(join(top, "package.json"), JSON.stringify({ config: { site } }));
            vi.stubEnv("DRYDOCK_SITE", variable);
            return configuredSite(top)?.name;
        };
        expect(named("https://example.org/a", "")).toBe("https://example.org/a/");
        expect(named("https://example.org/a", "https://example.org/b")).toBe("https://example.org/b/");
        expect(named("our site", "")).toBe(join(top, "our site"));
        expect([named("our site", "none"), named("", ""), named(undefined, "")]).toEqual(Array(3).fill(undefined));
    });

    test("gives its image once, and its next one when it has changed", async () => {
        const folder = publish(FIRST);
        const { url, asked } = await host(folder);
        await followSite(openSource(url));
        expect((await fixedImage())?.id).toBe(FIRST);
        asked.length = 0;
        await followSite(openSource(url));
        expect(asked).toEqual(["site.json"]);
        rmSync(folder, { recursive: true });
        symlinkSync(publish(SECOND), folder);
        await followSite(openSource(url));
        expect((await fixedImage())?.id).toBe(SECOND);
    });

    test("is what `start` serves, without Go or pip and without a build", async () => {
        vi.stubEnv("DRYDOCK_SITE", (await host(publish(FIRST))).url);
        const [address, end] = [deferred<string>(), deferred<void>()];
        const requireTools = vi.spyOn(tools, "requireTools");
        vi.spyOn(page, "ensurePage").mockResolvedValue(mkdtempSync(join(top, "dist-")));
        vi.spyOn(signals, "interrupted").mockReturnValue(end.promise);
        vi.spyOn(console, "log").mockImplementation(line =>
            address.resolve((JSON.parse(line as string) as { url: string }).url),
        );
        const running = start.run(["--port", "0", "--json"]);
        try {
            const url = await Promise.race([address.promise, running]);
            expect(await (await fetch(`${url}vm/image.json`)).json()).toMatchObject({ id: FIRST });
            expect((await fetch(`${url}packs/redis`)).status).toBe(404);
        } finally {
            end.resolve();
        }
        expect(await running).toBe(0);
        expect(requireTools).not.toHaveBeenCalled();
    });

    test("may be silent once its image is here, also after another has become current", async () => {
        let isSilent = false;
        const { url } = await host(publish(FIRST), () => isSilent);
        await followSite(openSource(url));
        await makeCurrent("built-here");
        isSilent = true;
        vi.spyOn(AbortSignal, "timeout").mockReturnValueOnce(AbortSignal.timeout(100));
        await followSite(openSource(url));
        expect((await fixedImage())?.id).toBe(FIRST);
        expect(printed).toContain(`${url}/ does not respond.\nDrydock uses the VM image that it took earlier.`);
    });

    test("does not replace a working image with a damaged one", async () => {
        await take(publish(FIRST));
        const site = publish(SECOND);
        writeFileSync(join(site, "vm/kernel"), "damaged");
        await followSite(openSource(site));
        expect([(await fixedImage())?.id, printed]).toEqual([FIRST, expect.stringContaining("vm/kernel")]);
    });

    test("is named, with the way to build instead, if it cannot be reached the first time", async () => {
        const { url } = await host(top, (_, response) => response.writeHead(503).end());
        vi.stubEnv("DRYDOCK_SITE", url);
        await expect(followSite(configuredSite()!)).rejects.toMatchObject({
            code: "image.unreachable",
            message: `Could not read site.json from ${url}/: status 503.`,
            advice: expect.stringMatching(/DRYDOCK_SITE names this site.*"none"/) as string,
        });
    });
});
