import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { readLock, readWishes } from "../../../../src/image/builder/pins/lock";
import { recipes } from "../../../../src/image/builder/recipes/list";
import {
    alpineLikeImages,
    containerImages,
    debianRelease,
    refsOf,
    upstreamVersion,
    type ContainerImage,
} from "../../../../src/image/builder/stages/container-images";
import { root } from "../../../../src/shared/node/project";

const hub = join(root, "vm-images/hub");
const node: ContainerImage = {
    ref: "node:20-slim",
    folder: "node",
    versionOf: "nodejs",
    contents: "",
    preloaded: "nothing",
};

describe("versions", () => {
    test.each([
        ["20.19.2+dfsg-1+deb13u2", "20.19.2"],
        ["5:8.0.2-3+deb13u2", "8.0.2"],
        ["21.0.12.1+1-1~deb13u1", "21.0.12.1"],
        ["1:1.37.0-6+b9", "1.37.0"],
    ])("%s is %s", (debian, upstream) => expect(upstreamVersion(debian)).toBe(upstream));

    test("Debian's own is in base-files", () => {
        expect(debianRelease("13.8+deb13u7")).toBe("13.7");
        expect(debianRelease("13.8")).toBe("13.0");
    });
});

describe("tags", () => {
    test("the whole version is one, with the variant of the first", () => {
        expect(refsOf(node, "20.19.2")).toEqual(["node:20-slim", "node:20.19.2-slim"]);
        expect(refsOf({ ...node, ref: "nginx:latest", tags: ["1.26"] }, "1.26.3")).toEqual([
            "nginx:latest",
            "nginx:1.26",
            "nginx:1.26.3",
        ]);
        expect(refsOf({ ...node, ref: "node:20-alpine-like" }, "20.19.2")).toEqual([
            "node:20-alpine-like",
            "node:20.19.2-alpine-like",
        ]);
        expect(refsOf({ ...node, ref: "hello-world:latest" }, undefined)).toEqual(["hello-world:latest"]);
    });

    test.each(["22.1.0", "2.0", "200.1", undefined])("version %s is not node:20-slim", version =>
        expect(() => refsOf(node, version)).toThrow(/node:20-slim would hold version/),
    );
});

describe("the list", () => {
    test("every image has its packages, and a version that agrees with its tags", async () => {
        const [lock, wishes] = await Promise.all([readLock(), readWishes()]);
        expect(Object.keys(lock.debian.images).sort()).toEqual(Object.keys(wishes.images).sort());
        const pinned = {
            ...lock.debian.base,
            busybox: lock.debian.guest["busybox-static"],
            ...Object.assign({}, ...Object.values(lock.debian.images)),
        } as Record<string, string>;
        for (const image of containerImages) {
            if (image.versionOf === undefined) continue;
            expect(pinned[image.versionOf], image.ref).toBeDefined();
            const version = pinned[image.versionOf]!;
            refsOf(image, image.folder === "debian" ? debianRelease(version) : upstreamVersion(version));
        }
    });

    test("every image has a recipe, and every folder is an image's", async () => {
        const images = containerImages.map(image => image.folder);
        expect(Object.keys(recipes).sort()).toEqual(images.toSorted());
        expect((await readdir(hub)).filter(name => !images.includes(name))).toEqual(["common"]);
    });

    test("images with Alpine's commands are named so, and the image below each of them is on the base", async () => {
        const lock = await readLock();
        for (const { ref, tags, below, folder } of alpineLikeImages) {
            for (const tag of [ref, ...(tags ?? [])]) expect(tag).toMatch(/(^|[:-])alpine-like$/);
            expect(folder).toBe(`${below}-alpine-like`);
            expect(containerImages.find(image => image.folder === below)!.on, ref).toBeUndefined();
            expect(lock.debian.images[below!], ref).toBeDefined();
        }
    });

    test("the base comes before what is made of it", () => {
        const order = containerImages.map(image => image.folder);
        for (const folder of order.filter(folder => !["hello-world", "debian"].includes(folder)))
            expect(order.indexOf("debian"), folder).toBeLessThan(order.indexOf(folder));
        expect(containerImages.filter(image => image.preloaded === "image").map(image => image.ref)).toEqual([
            "hello-world:latest",
            "debian:trixie-slim",
            "busybox:latest",
            "python:3.13-slim",
        ]);
    });
});
