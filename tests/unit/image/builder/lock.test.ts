import { describe, expect, test } from "vitest";
import { GO_VERSION } from "../../../../src/image/builder/pins/go-modules";
import { pinOf } from "../../../../src/image/builder/pins/archive/pinned-files";
import {
    differences,
    epochOf,
    pinnedPackages,
    readLock,
    readWishes,
    type ImageLock,
} from "../../../../src/image/builder/pins/lock";
import { parseWish } from "../../../../src/image/builder/pins/other-suites";
import { normalizedName } from "../../../../src/sandbox/internet/package-indexes/python-index";

const small = (changes: Partial<ImageLock["debian"]> = {}): ImageLock => ({
    format: 1,
    date: "2026-11-21",
    debian: {
        guest: { bash: "1" },
        base: {},
        images: {},
        archive: {},
        kernel: {},
        tools: {},
        files: {},
        ...changes,
    },
    wheels: [{ filename: "flask-3.1.3-py3-none-any.whl", sha256: "0".repeat(64) }],
    npm: [{ name: "ws", version: "8.0.0", integrity: "sha512-a" }],
    goModules: [],
    npmProgram: { name: "npm", version: "10.8.2", integrity: "sha512-b" },
});

describe("lock file", () => {
    test("the lock in the repository is valid and covers everything that is wanted", async () => {
        const [lock, wishes] = await Promise.all([readLock(), readWishes()]);
        for (const { name } of wishes.guest.map(parseWish)) expect(lock.debian.guest).toHaveProperty([name]);
        for (const [image, names] of Object.entries(wishes.images))
            for (const name of names)
                expect({ ...lock.debian.base, ...lock.debian.images[image] }).toHaveProperty([name]);
        const pinned = lock.wheels.map(wheel => normalizedName(wheel.filename.split("-")[0]!));
        for (const requirement of wishes.wheels.requirements) expect(pinned).toContain(normalizedName(requirement));
        for (const name of [...wishes.archive, ...Object.values(wishes.archiveNeeds).flat()])
            expect({ ...lock.debian.base, ...lock.debian.archive }).toHaveProperty([name]);
        const npm = new Set(lock.npm.map(({ name }) => name));
        for (const wish of wishes.npm) expect(npm).toContain(wish.replace(/(?<=.)@.*/, ""));
        const modules = lock.goModules.map(line => line.split(" ").slice(0, 2).join("@"));
        for (const wish of wishes.goModules) expect(modules).toContain(wish);
        // go.lab has what this Go can compile
        expect(wishes.images.golang).toContain(`golang-${GO_VERSION}-src`);
        expect(Number(epochOf(lock))).toBeGreaterThan(1_700_000_000);
    });

    test("the lock in the repository pins the file of each Debian package, so that a build needs no lists", async () => {
        const [lock, wishes] = await Promise.all([readLock(), readWishes()]);
        const pinsOf = (versions: Record<string, string>) => Object.entries(versions).map(entry => pinOf(...entry));
        expect(Object.keys(lock.debian.files).sort()).toEqual(pinsOf(pinnedPackages(lock)).sort());
        expect(Object.keys(lock.debian.tools)).toEqual(wishes.tools.toSorted());
        expect(Object.keys(lock.debian.kernel)).toEqual([expect.stringMatching(/^linux-image-\d.*-cloud-amd64$/)]);
    });

    test("changes are told", () => {
        const after = small({ guest: { bash: "2", curl: "8" } });
        after.wheels = [{ filename: "flask-3.2.0-py3-none-any.whl", sha256: "1".repeat(64) }];
        expect(differences(small({ images: { python: { pip: "1" } } }), after)).toEqual([
            "guest: bash 1 -> 2",
            "guest: curl (new) -> 8",
            "wheel: flask flask-3.1.3-py3-none-any.whl -> flask-3.2.0-py3-none-any.whl",
            "python: pip 1 -> (gone)",
        ]);
        expect(differences(small(), small())).toEqual([]);
        expect(differences(undefined, small())).toHaveLength(4);
        expect(differences({ ...small(), npm: [] }, small())).toEqual(["npm: ws@8.0.0 (new) -> 8.0.0"]);
    });

    test("a project's name in an index", () => {
        expect(normalizedName("Flask_RESTful")).toBe("flask-restful");
        expect(normalizedName("ruamel..yaml-_x")).toBe("ruamel-yaml-x");
    });
});
