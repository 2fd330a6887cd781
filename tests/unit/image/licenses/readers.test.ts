import { expect, test } from "vitest";
import { readLock } from "../../../../src/image/builder/pins/lock";
import { debianPackages } from "../../../../src/image/licenses/dpkg";
import { biosOf, kernelOf } from "../../../../src/image/licenses/image/base";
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
    const pinned = (version: string) => ({ ...lock, debian: { ...lock.debian, kernelSource: { linux: version } } });
    expect(kernelOf(bzImage, pinned("6.12.1-2"))).toMatchObject({ kind: "debian", version: "6.12.1-2" });
    expect(kernelOf(bzImage, pinned("6.12.11-1"))).toMatchObject({ kind: "other", version: "6.12.1" });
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
