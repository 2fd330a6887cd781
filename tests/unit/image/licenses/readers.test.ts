import { expect, test } from "vitest";
import { readLock } from "../../../../src/image/builder/pins/lock";
import type { Component } from "../../../../src/image/licenses/components";
import { debianPackages } from "../../../../src/image/licenses/dpkg";
import { biosOf, runtimeSection } from "../../../../src/image/licenses/image/base";
import { debiansBusybox, HOST_LIBRARY } from "../../../../src/image/licenses/image/c-programs";
import { kernelOf, kernelSection } from "../../../../src/image/licenses/image/kernel";
import { licenseIn } from "../../../../src/image/licenses/image/indexes";

test("a package's sources are its own, in its own version, and those compiled into it", () => {
    const status = [
        "Package: a\nStatus: install ok installed\nVersion: 1-1",
        "Package: b\nSource: c (2-1)\nVersion: 2-1+b3\nBuilt-Using: d (= 1:3-1),\n e (= 4)\nStatic-Built-Using: f (= 5)",
        "Package: removed\nStatus: deinstall ok config-files\nVersion: 1",
    ].join("\n\n");
    expect(debianPackages(status).map(({ sources }) => sources.map(one => `${one.name} ${one.version}`))).toEqual([
        ["a 1-1"],
        ["c 2-1", "d 1:3-1", "e 4", "f 5"],
    ]);
});

test("a kernel that is not the pinned one is not given the pinned version", async () => {
    const bzImage = Buffer.alloc(1024);
    bzImage.writeUInt16LE(0x100, 0x20e);
    bzImage.write("6.12.1-v86 (drydock@drydock)", 0x300);
    const lock = await readLock();
    const pinned = (version: string) => ({ ...lock, debian: { ...lock.debian, kernel: { linux: version } } });
    expect(kernelOf(bzImage, pinned("6.12.1-2"))).toMatchObject({ kind: "debian", version: "6.12.1-2" });
    expect(kernelOf(bzImage, pinned("6.12.11-1"))).toMatchObject({ kind: "other", version: "6.12.1" });
});

const guest = debianPackages(
    [
        "Package: libc6\nSource: glibc\nVersion: 2.41-12",
        "Package: libgcc-s1\nSource: gcc-14\nVersion: 14.2.0-19",
        "Package: busybox-static\nSource: busybox (1:1.37.0-6)\nVersion: 1:1.37.0-6+b9\nBuilt-Using: glibc (= 2.41-11)",
    ].join("\n\n"),
);
const sourcesOf = (components: readonly (Component | undefined)[]): string[] =>
    components.flatMap(one =>
        one?.kind === "debian" ? one.sources.map(({ name, version }) => `${name} ${version}`) : [],
    );

test("the amd64 kernel's sources include its own signed package", async () => {
    const bzImage = Buffer.alloc(0x400);
    bzImage.writeUInt16LE(0x100, 0x20e);
    bzImage.write("6.12.9+deb13-cloud-amd64 (somebody@example.org) #1 SMP Debian 6.12.9-1 (2025-01-10)", 0x300);
    const [kernel] = kernelSection(bzImage, await readLock(), guest).components;
    expect(kernel?.name).toBe("linux-image-6.12.9+deb13-cloud-amd64");
    expect(sourcesOf([kernel])).toEqual(["linux 6.12.9-1", "linux-signed-amd64 6.12.9+1"]);
});

test("Debian's kernel is known by its own words, whatever is pinned, and brings its BusyBox along", async () => {
    const bzImage = Buffer.alloc(0x400);
    bzImage.writeUInt16LE(0x100, 0x20e);
    bzImage.write("6.1.0-9-686 (somebody@example.org) #1 SMP PREEMPT_DYNAMIC Debian 6.1.27-1 (2023-05-08)", 0x300);
    const { remark, components } = kernelSection(bzImage, await readLock(), guest);
    expect(remark).not.toContain("Compiled by Drydock");
    expect(components.map(({ name }) => name)).toEqual(["linux-image-6.1.0-9-686", "busybox-static"]);
    expect(sourcesOf(components)).toEqual([
        "linux 6.1.27-1",
        "linux-signed-i386 6.1.27+1",
        "busybox 1:1.37.0-6",
        "glibc 2.41-11",
    ]);
});

test("the C programs have the guest's libraries, or in an image of release 1.0.0 the building computer's", () => {
    const pinned = runtimeSection(Buffer.from("\0Linker: LLD 20.1.2\0"), guest);
    expect(sourcesOf(pinned.components)).toEqual(["glibc 2.41-12", "gcc-14 14.2.0-19"]);
    expect(runtimeSection(Buffer.from("GCC: (Debian 12.2.0-14) 12.2.0\0"), guest).components).toEqual([HOST_LIBRARY]);
});

test("Debian's two BusyBoxes are told from each other and from ours", () => {
    const banner = "BusyBox v1.37.0 (Debian 1:1.37.0-6+b9)\0";
    const read = (text: string) => debiansBusybox(Buffer.from(text), guest);
    expect(sourcesOf([read(banner)])).toEqual(["busybox 1:1.37.0-6", "glibc 2.41-11"]);
    expect(sourcesOf([read(`/lib/ld-linux.so.2\0${banner}`)])).toEqual(["busybox 1:1.37.0-6"]);
    expect(read("BusyBox v1.37.0 (2026-11-30 00:00:00 UTC)\0")).toBeUndefined();
});

test("the BIOS names its package's version", () => {
    expect(biosOf(Buffer.from("\0" + "1.16.3-debian-1.16.3-2\0"))).toMatchObject({
        kind: "debian",
        version: "1.16.3-2",
    });
    expect(biosOf(Buffer.from("rel-1.16.3"))).toMatchObject({ kind: "other" });
});

test.each([
    ["License: Copyright 2010\nClassifier: License :: OSI Approved :: BSD License", "BSD License"],
    ["License-Expression: MIT\nLicense: other", "MIT"],
    ["Name: a\n\nLicense: in the description", undefined],
])("the licence in %j is %s", (metadata, license) => {
    expect(licenseIn(metadata)).toBe(license);
});
