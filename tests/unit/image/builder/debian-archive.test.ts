import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { compareVersions } from "../../../../src/image/builder/formats/deb-relations";
import { versionGone } from "../../../../src/image/builder/pins/archive/download-error";
import { Resolver } from "../../../../src/image/builder/pins/archive/resolve";
import { parsePackages, parseSources } from "../../../../src/image/builder/pins/archive/stanzas";
import { findMirrors, type MirrorSettings } from "../../../../src/image/builder/pins/mirrors";

test("versions are in Debian's order", () => {
    const ordered = [
        "1~~",
        "1~rc1",
        "1",
        "1-1~deb13u1",
        "1-1",
        "1-1+b2",
        "1-1+b10",
        "1a",
        "1+dfsg",
        "1.2",
        "1.10",
        "1:0.1",
    ];
    for (const [at, older] of ordered.entries())
        for (const newer of ordered.slice(at + 1))
            expect([older, newer, compareVersions(older, newer) < 0, compareVersions(newer, older) > 0]).toEqual([
                older,
                newer,
                true,
                true,
            ]);
    expect(compareVersions("0:1.01-0", "1.1")).toBe(0);
});

describe("the lists", () => {
    test("give the newest version of each package, and say which are required", () => {
        const packages = parsePackages(
            [
                "Package: libc6\nVersion: 2.41-12\nFilename: pool/libc6.deb\nInstalled-Size: 9\nSize: 3\nSHA256: ab",
                "Package: libc6\nVersion: 2.41-9",
                "Package: bash\nEssential: yes\nVersion: 5",
                "Package: mount\nDescription: no\n Version: inside a description\nVersion: 2\nPriority: required\n",
            ].join("\n\n"),
        );
        expect([...packages]).toMatchObject([
            [
                "libc6",
                { version: "2.41-12", required: false, file: { path: "pool/libc6.deb", bytes: 3, sha256: "ab" } },
            ],
            ["bash", { version: "5", required: true }],
            ["mount", { version: "2", required: true }],
        ]);
    });

    test("give the current source version before the superseded ones", () => {
        const sources = [
            "Package: busybox\nVersion: 3\nExtra-Source-Only: yes",
            "Package: busybox-extra\nVersion: 4",
            "Package: busybox\nVersion: 2\nChecksums-Sha256:\n ab 1 b.dsc\n cd 2 b.tar\nDirectory: pool/b\n",
        ];
        expect(parseSources(sources.join("\n\n"), "busybox")).toMatchObject([
            { version: "2", files: [{ path: "pool/b/b.dsc" }, { path: "pool/b/b.tar", bytes: 2, sha256: "cd" }] },
            { version: "3" },
        ]);
    });

    test("many missing versions are counted, not listed without end", () => {
        expect(versionGone(Array.from({ length: 40 }, String)).message).toMatch(/40 of the pinned.*and 28 more$/s);
    });
});

describe("dependencies", () => {
    const resolver = new Resolver(
        parsePackages(
            Object.entries({
                libc: "",
                app: "Pre-Depends: libc (>= 2)\nDepends: mawk | gawk,\n python:any\nRecommends: mailer",
                python: "",
                gawk: "Provides: awk",
                mawk: "Provides: awk\nPriority: required",
                script: "Depends: awk",
                purist: "Conflicts: mawk",
                mailer: "Provides: mta (= 3), sendmail",
                fussy: "Depends: libc (>> 2) | awk (>= 1) | mta (<= 3)",
                broken: "Depends: python, absent",
                patient: "Depends: broken | libc",
            })
                .map(([name, fields]) => `Package: ${name}\nVersion: 2\n${fields}`.trim())
                .join("\n\n"),
        ),
    );

    test.each([
        ["the first alternative, and nothing that is only recommended", "app", "app libc mawk python"],
        ["an alternative that is wanted anyway", "app gawk", "app gawk libc python"],
        ["the provider with the highest priority", "script", "mawk script"],
        ["no alternative that another package conflicts with", "app purist", "app gawk libc purist python"],
        ["no alternative in the wrong version, or provided without one", "fussy", "fussy mailer"],
        ["nothing of an alternative that cannot be installed", "patient", "libc patient"],
        ["the only provider of a virtual package", "sendmail", "mailer"],
    ])("bring along %s", (_what, wanted, installed) => {
        expect(Object.keys(resolver.resolve(wanted.split(" "))).join(" ")).toBe(installed);
    });

    test.each([
        ["broken", "broken needs absent, and the mirror has no such package"],
        ["mawk purist", "purist conflicts with mawk"],
        ["awk", "no package awk"],
    ])("of %s cannot be met", (wanted, why) => {
        expect(() => resolver.resolve(wanted.split(" "))).toThrow(why);
    });
});

describe("the mirror", () => {
    beforeEach(() => void vi.stubEnv("DRYDOCK_DEBIAN_MIRROR", undefined));
    afterEach(() => void vi.unstubAllEnvs());

    const at = (name: string): string => `http://${name}.invalid/debian`;
    const host: MirrorSettings = {
        aptSources: async () => `${at("vendor")}/ stable\n${at("apt")}/ trixie\n${at("apt")}/ trixie-updates\n`,
        defaultMirror: async () => at("default"),
    };
    const find = (changes: Partial<MirrorSettings>, days?: string[]): Promise<string[]> =>
        findMirrors({ log: "" }, days, { ...host, ...changes });

    test("is DRYDOCK_DEBIAN_MIRROR alone, with each day for {date}", async () => {
        vi.stubEnv("DRYDOCK_DEBIAN_MIRROR", `${at("snapshot")}/{date}/`);
        expect(await find({}, ["2026-11-30", "2027-01-04"])).toEqual([
            `${at("snapshot")}/20261130T000000Z`,
            `${at("snapshot")}/20270104T000000Z`,
        ]);
    });

    test("is apt's own before a vendor's repository, and then no default is used", async () => {
        expect(await find({})).toEqual([at("apt"), at("vendor")]);
    });

    const withoutApt = async () => "";
    const ubuntu = async () => `http://ubuntu.invalid/ubuntu/ noble-updates\n${at("vendor")}/ stable\n`;
    const offline = new Error("pip is offline");

    test("is Debian's default without apt, and on Ubuntu even with a vendor's repository that ends in /debian", async () => {
        expect(await find({ aptSources: withoutApt })).toEqual([at("default")]);
        expect(await find({ aptSources: ubuntu })).toEqual([at("vendor"), at("default")]);
    });

    test("has to be set only if the default cannot be fetched and apt names none", async () => {
        const defaultMirror = () => Promise.reject(offline);
        expect(await find({ aptSources: ubuntu, defaultMirror })).toEqual([at("vendor")]);
        await expect(find({ aptSources: withoutApt, defaultMirror })).rejects.toMatchObject({
            code: "image.no-mirror",
            advice: expect.stringContaining("\n  export DRYDOCK_DEBIAN_MIRROR=") as string,
            cause: offline,
        });
    });
});
