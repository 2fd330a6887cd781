import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import * as bundleLock from "../../../../src/image/builder/pins/bundle-lock";
import { checkingDownloads } from "../../../../src/image/builder/pins/check-downloads";
import { parseSourceVersions, type Debian, type DebianPackage } from "../../../../src/image/builder/pins/debian";
import { pinnedPackages, readLock, readWishes, today } from "../../../../src/image/builder/pins/lock";
import { checkPins, readPins, renewPins } from "../../../../src/image/builder/pins/pins";

/** Stands in for vm-images/bundle.lock.json. */
const bundle: bundleLock.BundleLock = { format: 1, items: [] };
const { readBundleLock } = bundleLock;

let cache: string;

beforeEach(() => {
    cache = mkdtempSync(join(tmpdir(), "drydock-pins-"));
    vi.stubEnv("DRYDOCK_CACHE", cache);
    vi.spyOn(bundleLock, "readBundleLock").mockImplementation(async path => (path ? readBundleLock(path) : bundle));
});

afterEach(() => {
    bundle.items = [];
    vi.useRealTimers();
    vi.unstubAllEnvs();
    rmSync(cache, { recursive: true });
});

/** A mirror after the next point release: each package has one version, "99", and no dependencies. */
async function laterMirror(): Promise<Debian> {
    const { kernelSource, archiveNeeds, filesOnly, images } = await readWishes();
    const exact = [kernelSource, ...Object.keys(archiveNeeds), ...filesOnly.flatMap(image => images[image]!)];
    const found = (required: boolean): DebianPackage => ({ version: "99", bytes: 1, required });
    return {
        source: "deb nowhere trixie main",
        available: async () => new Map([["bash", found(true)], ...exact.map(name => [name, found(false)] as const)]),
        resolve: async names => Object.fromEntries(names.map(name => [name, "99"])),
        download: async () => undefined,
        sourceVersions: async () => ["99"],
        downloadSource: async () => undefined,
    };
}

test("without pins of its own a machine builds what the lock says", async () => {
    const { lock } = await readPins();
    expect(lock).toEqual(await readLock());
});

test("the mirror's current versions replace the lock on this machine, and the changes are reported", async () => {
    const changes = await renewPins(await laterMirror());
    const { lock, wishes } = await readPins();
    expect(lock.debian.guest).toEqual(Object.fromEntries(["bash", "apt", ...wishes.guest].map(name => [name, "99"])));
    expect(lock.debian.base).toEqual({ bash: "99", apt: "99" });
    expect(lock.debian.images.nginx).toEqual(Object.fromEntries(wishes.images.nginx!.map(name => [name, "99"])));
    for (const name of ["curl", "cowsay", "perl-modules-5.40"])
        expect(lock.debian.archive).toHaveProperty([name], "99");
    expect(lock.date).toBe(today());
    const { wheels, npm } = await readLock();
    expect(lock).toMatchObject({ wheels, npm });
    expect(changes.some(line => /^guest: docker\.io \S+ -> 99$/.test(line))).toBe(true);
});

test("a damaged file of pins counts as none", async () => {
    await renewPins(await laterMirror());
    const folder = join(cache, "pins");
    for (const name of readdirSync(folder)) writeFileSync(join(folder, name), "{");
    expect((await readPins()).lock).toEqual(await readLock());
});

/** A mirror that has every binary package of the lock, and these versions of BusyBox's source. */
async function mirrorWithSources(versions: string[]): Promise<Debian> {
    const pinned = Object.entries(pinnedPackages(await readLock()));
    return {
        ...(await laterMirror()),
        available: async () => new Map(pinned.map(([name, version]) => [name, { version, bytes: 1, required: false }])),
        sourceVersions: async () => versions,
    };
}

test("a dropped source version is reported like a dropped package, and is pinned again", async () => {
    const lock = await readLock();
    const pinned = lock.debian.busybox.busybox!;
    await checkPins(lock, await mirrorWithSources(["99", pinned]));
    await expect(checkPins(lock, await mirrorWithSources(["99"]))).rejects.toMatchObject({
        code: "image.version-gone",
        message: expect.stringContaining(`busybox (source) ${pinned} (the mirror has 99)`) as string,
    });
    await expect(checkPins(lock, await laterMirror())).rejects.toThrow(/and \d+ more/);
    await renewPins(await laterMirror());
    expect((await readPins()).lock.debian.busybox).toEqual({ busybox: "99" });
});

test("a build that only adds checks the pins that it downloads, and no others", async () => {
    const mirror = checkingDownloads(await laterMirror());
    await mirror.download({ bash: "99" }, cache);
    await mirror.downloadSource("busybox", "99", cache);
    const gone = { code: "image.version-gone", advice: expect.stringContaining("image build --all") as string };
    await expect(mirror.download({ bash: "5" }, cache)).rejects.toMatchObject(gone);
    await expect(mirror.downloadSource("busybox", "1", cache)).rejects.toMatchObject(gone);
});

test("the current source version comes before the superseded ones", () => {
    const sources = "Package: busybox\nVersion: 1\nExtra-Source-Only: yes\n\nPackage: busybox\nVersion: 2\n\n";
    expect(parseSourceVersions(sources)).toEqual(["2", "1"]);
});

test("a new source version alone leaves the date, on which every container image depends", async () => {
    vi.setSystemTime("2040-01-01");
    await renewPins(await laterMirror());
    vi.setSystemTime("2040-02-01");
    await renewPins({ ...(await laterMirror()), sourceVersions: async () => ["100"] });
    expect((await readPins()).lock).toMatchObject({ date: "2040-01-01", debian: { busybox: { busybox: "100" } } });
});

test("local pins stay in force when the bundle changes", async () => {
    const deb = (name: string, version: string): bundleLock.BundleItem => ({
        kind: "deb",
        name,
        packages: { [name]: { version, bytes: 1 } },
    });
    bundle.items = [deb("added-before", "1")];
    expect(await renewPins(await laterMirror())).toContain("archive: added-before 1 -> 99");
    const { date, debian } = (await readPins()).lock;
    expect(debian.archive).toHaveProperty("added-before", "99");

    const lodash = { name: "lodash", version: "0.1.0", integrity: "sha512-x", bytes: 1 };
    bundle.items.push({ kind: "npm", name: "lodash", packages: [lodash] });
    expect((await readPins()).lock).toMatchObject({ date, debian });

    bundle.items = [deb("added-after", "99")];
    const { lock } = await readPins();
    expect(lock.debian.guest).toEqual(debian.guest);
    expect(lock.debian.archive).toHaveProperty("added-after", "99");
    expect(lock.debian.archive).not.toHaveProperty("added-before");
});
