import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import * as bundleLock from "../../../../src/image/builder/pins/bundle-lock";
import { checkingDownloads } from "../../../../src/image/builder/pins/check-downloads";
import { versionGone } from "../../../../src/image/builder/pins/archive/download-error";
import { parsePackages } from "../../../../src/image/builder/pins/archive/stanzas";
import type { Debian, SuiteLists } from "../../../../src/image/builder/pins/debian";
import { readLock, readWishes, today } from "../../../../src/image/builder/pins/lock";
import { parseWish } from "../../../../src/image/builder/pins/other-suites";
import { readPins, renewPins as renewWith } from "../../../../src/image/builder/pins/pins";
import * as wheels from "../../../../src/image/builder/pins/wheels";
import { resolveDebItem } from "../../../../src/image/builder/pins/resolve-debian";

/** Stands in for vm-images/bundle.lock.json. */
const bundle: bundleLock.BundleLock = { format: 1, items: [] };
const { readBundleLock } = bundleLock;

let cache: string;

const renewPins = (debian: Debian) => renewWith(debian, { log: join(cache, "log") });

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

const HASH = "9".repeat(64);

const namesOf = (wishes: string[]): string[] => wishes.map(wish => parseWish(wish).name);

/** A mirror after the next point release: each package has one version, "99:1", and no dependencies. */
async function laterMirror(): Promise<Debian> {
    const { guest, base, archive, tools, kernel, archiveNeeds, images } = await readWishes();
    const wanted = [namesOf(guest), base, archive, tools, Object.entries(archiveNeeds), Object.values(images)];
    const stanza = (name: string, more = "") =>
        `Package: ${name}\nVersion: 99:1\nFilename: pool/${name}.deb\nSize: 1\nSHA256: ${HASH}\n${more}`;
    const listsOf = (stanzas: string[]): SuiteLists => ({
        packages: parsePackages(stanzas.join("\n")),
        sources: async () => [],
        fetch: async () => undefined,
    });
    const gone = () => Promise.reject(versionGone(["bash 5"]));
    return {
        files: gone,
        download: gone,
        lists: async () =>
            listsOf([
                stanza(kernel, "Depends: linux-image-9-amd64 (= 99:1)\n"),
                ...[...wanted.flat(3), "linux-image-9-amd64", "apt", "added-before"].map(name => stanza(name)),
                stanza("bash", "Essential: yes\n"),
            ]),
    };
}

test("without pins of its own a machine builds what the lock says", async () => {
    const { lock } = await readPins();
    expect(lock).toEqual(await readLock());
});

test("the mirror's current versions replace the lock on this machine, and the changes are reported", async () => {
    const changes = await renewPins(await laterMirror());
    const { lock, wishes } = await readPins();
    expect(lock.debian.guest).toEqual(
        Object.fromEntries(["bash", "apt", ...namesOf(wishes.guest)].map(name => [name, "99:1"])),
    );
    expect(lock.debian.base).toEqual({ bash: "99:1", apt: "99:1" });
    expect(lock.debian.images.nginx).toEqual(Object.fromEntries(wishes.images.nginx!.map(name => [name, "99:1"])));
    for (const name of ["curl", "cowsay", "perl-modules-5.40"])
        expect(lock.debian.archive).toHaveProperty([name], "99:1");
    expect(lock.date).toBe(today());
    const { wheels, npm } = await readLock();
    expect(lock).toMatchObject({ wheels, npm });
    expect(changes.some(line => /^guest: docker\.io \S+ -> 99:1$/.test(line))).toBe(true);
});

/** `laterMirror`, but for one package. */
async function mirrorWith(name: string, version: string): Promise<Debian> {
    const mirror = await laterMirror();
    async function lists(): Promise<SuiteLists> {
        const current = await mirror.lists();
        const packages = new Map(current.packages);
        if (packages.has(name)) packages.set(name, { ...packages.get(name)!, version });
        return { ...current, packages };
    }
    return { ...mirror, lists };
}

/** `laterMirror`, whose testing suite has these in version "100:1", with their further fields. undefined: it lacks one. */
async function mirrorWithTesting(fields: Record<string, string | undefined>): Promise<Debian> {
    const mirror = await laterMirror();
    async function lists(suite?: string): Promise<SuiteLists> {
        const current = await mirror.lists();
        if (suite === undefined) return current;
        const packages = new Map(current.packages);
        for (const [name, more] of Object.entries(fields)) {
            const stanza = `Package: ${name}\nVersion: 100:1\nFilename: pool/new/${name}.deb\nSize: 1\nSHA256: ${HASH}\n${more}`;
            if (more === undefined) packages.delete(name);
            else packages.set(name, parsePackages(stanza).get(name)!);
        }
        return { ...current, packages };
    }
    return { ...mirror, lists };
}

test("Docker comes from the testing suite, with only those dependencies that the stable one lacks", async () => {
    await renewPins(await mirrorWithTesting({ "docker.io": "Depends: runc, brand-new", runc: "", "brand-new": "" }));
    const { guest, files } = (await readPins()).lock.debian;
    expect(guest).toMatchObject({ "docker.io": "100:1", "brand-new": "100:1", runc: "99:1" });
    expect(files["docker.io=100:1"]).toBe(`${HASH} 1 pool/new/docker.io.deb`);
});

test.each([
    ["image.no-package", { "docker.io": undefined }],
    ["image.unresolvable", { "docker.io": "Depends: runc (>= 100:1)", runc: "" }],
])("a testing suite whose Docker does not fit changes no pin: %s", async (code, fields) => {
    await expect(renewPins(await mirrorWithTesting(fields))).rejects.toMatchObject({ code });
    expect((await readPins()).lock).toEqual(await readLock());
});

const outdated = { code: "image.mirror-outdated" };

test.each(["bash", "docker.io", "linux-image-9-amd64"])("a mirror with an older %s changes no pin", async name => {
    await expect(renewPins(await mirrorWith(name, "1"))).rejects.toMatchObject(outdated);
    expect((await readPins()).lock).toEqual(await readLock());
});

test("a mirror cannot undo this machine's own newer pins", async () => {
    await renewPins(await laterMirror());
    await expect(renewPins(await mirrorWith("bash", "98:1"))).rejects.toMatchObject(outdated);
    expect((await readPins()).lock.debian.base.bash).toBe("99:1");
});

test("a package is not added to the bundle from lists that are older than the base", async () => {
    const { base } = (await readLock()).debian;
    await expect(resolveDebItem(await mirrorWith("bash", "1"), base, "cowsay")).rejects.toMatchObject(outdated);
});

test("a damaged file of pins counts as none", async () => {
    await renewPins(await laterMirror());
    const folder = join(cache, "pins");
    for (const name of readdirSync(folder)) writeFileSync(join(folder, name), "{");
    expect((await readPins()).lock).toEqual(await readLock());
});

test("new pins have the files of the packages and of the metapackage's kernel", async () => {
    await renewPins(await laterMirror());
    const { debian } = (await readPins()).lock;
    expect(debian).toMatchObject({ kernel: { "linux-image-9-amd64": "99:1" } });
    expect(debian.files["bash=99:1"]).toBe(`${HASH} 1 pool/bash.deb`);
    expect(debian.files["linux-image-9-amd64=99:1"]).toBe(`${HASH} 1 pool/linux-image-9-amd64.deb`);
});

test("a lock of an earlier release, which pins no files, is still read", async () => {
    const lock = await readLock();
    const earlier = { ...lock.debian, kernel: undefined, tools: undefined, files: undefined };
    writeFileSync(join(cache, "lock.json"), JSON.stringify({ ...lock, debian: earlier }));
    expect((await readLock(join(cache, "lock.json"))).debian).toEqual({
        ...earlier,
        kernel: {},
        tools: {},
        files: {},
    });
});

test("a build that only adds is told what to do on the server when a version is gone", async () => {
    const mirror = checkingDownloads(await laterMirror());
    const gone = { code: "image.version-gone", advice: expect.stringContaining("image build --all") as string };
    await expect(mirror.files({ bash: "5" })).rejects.toMatchObject(gone);
    await expect(mirror.download({ bash: "5" }, cache)).rejects.toMatchObject(gone);
});

test("a new kernel alone leaves the date, on which every container image depends", async () => {
    vi.setSystemTime("2040-01-01");
    await renewPins(await laterMirror());
    vi.setSystemTime("2040-02-01");
    await renewPins(await mirrorWith("linux-image-9-amd64", "100:1"));
    expect((await readPins()).lock).toMatchObject({
        date: "2040-01-01",
        debian: { kernel: { "linux-image-9-amd64": "100:1" } },
    });
});

test("what release 1.1 pinned for a 32-bit guest is replaced by the same versions for amd64", async () => {
    const wheel = (platform: string) => ({ filename: `fast-1.2-cp313-cp313-${platform}.whl`, sha256: HASH, bytes: 1 });
    const addon = (cpu: string) => ({
        name: `addon-${cpu}`,
        version: "1.0.0",
        integrity: "sha512-x",
        bytes: 1,
        otherPlatform: { os: ["linux"], cpu: [cpu] },
    });
    bundle.items = [
        { kind: "wheel", name: "fast", wheels: [wheel("manylinux2014_i686")] },
        {
            kind: "deb",
            name: "added-before",
            packages: { "added-before": { version: "1", bytes: 1, file: `${HASH} 1 pool/a_1_i386.deb` } },
        },
        { kind: "npm", name: "addon", packages: [addon("x64"), addon("arm64")] },
    ];
    const { lock } = await readPins();
    expect(lock.debian.files).not.toHaveProperty(["added-before=1"]);
    expect(lock.npm.slice(-2).map(({ otherPlatform }) => otherPlatform?.cpu)).toEqual([undefined, ["arm64"]]);
    await expect(wheels.fetchWheels(lock.wheels, "3.13", cache, { log: "" })).rejects.toMatchObject({
        code: "image.version-gone",
    });

    const resolve = vi.spyOn(wheels, "resolveSizedWheels").mockResolvedValueOnce([wheel("manylinux2014_x86_64")]);
    await renewPins(await laterMirror());
    expect(resolve.mock.calls[0]![0].requirements).toEqual(["--no-deps", "fast==1.2"]);
    expect((await readPins()).lock.wheels.at(-1)!.filename).toBe(wheel("manylinux2014_x86_64").filename);
});

test("local pins stay in force when the bundle changes", async () => {
    const deb = (name: string, version: string): bundleLock.BundleItem => ({
        kind: "deb",
        name,
        packages: { [name]: { version, bytes: 1 } },
    });
    bundle.items = [deb("added-before", "1")];
    expect(await renewPins(await laterMirror())).toContain("archive: added-before 1 -> 99:1");
    const { date, debian } = (await readPins()).lock;
    expect(debian.archive).toHaveProperty("added-before", "99:1");
    expect(debian.files["added-before=99:1"]).toBe(`${HASH} 1 pool/added-before.deb`);

    const lodash = { name: "lodash", version: "0.1.0", integrity: "sha512-x", bytes: 1 };
    bundle.items.push({ kind: "npm", name: "lodash", packages: [lodash] });
    expect((await readPins()).lock).toMatchObject({ date, debian });

    bundle.items = [deb("added-after", "99:1")];
    const { lock } = await readPins();
    expect(lock.debian.guest).toEqual(debian.guest);
    expect(lock.debian.archive).toHaveProperty("added-after", "99:1");
    expect(lock.debian.archive).not.toHaveProperty("added-before");
});
