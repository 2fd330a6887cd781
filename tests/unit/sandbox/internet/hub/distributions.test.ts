import { describe, expect, test } from "vitest";
import { applyLayer } from "../../../../../src/image/builder/tree/layers";
import { readTar } from "../../../../../src/image/builder/tree/tar";
import { Tree } from "../../../../../src/image/builder/tree/tree";
import { for386, changesFor } from "../../../../../src/sandbox/internet/hub/distributions/changes";
import { distributionOf } from "../../../../../src/sandbox/internet/hub/distributions/distribution";
import { writeLayer } from "../../../../../src/sandbox/internet/hub/distributions/layer";

test.each([
    ["alpine:3", "Alpine"],
    ["alpine:3.19.1", "Alpine 3.19"],
    ["node:22-alpine", "Alpine"],
    ["node:18-alpine3.18", "Alpine 3.18"],
    ["debian:8.5", "Debian 8"],
    ["debian:stable-slim", "Debian 13"],
    ["debian:bookworm-20240110-slim", "Debian 12"],
    ["ubuntu:latest", "Ubuntu"],
    ["ubuntu:22.04", "Ubuntu 22.04"],
    ["eclipse-temurin:17-jre-jammy", "Ubuntu 22.04"],
    ["nginx:1.25.3", "Debian 12"],
    ["nginx:1", "Debian 13"],
    ["redis:8.2", ""],
    ["redis:7", "Debian 12"],
    ["node:22-trixie-slim", "Debian 13"],
    ["openjdk:11", "Debian 11"],
    ["openjdk:17-jdk-slim", "Debian 11"],
    ["openjdk:17", "Oracle Linux"],
    ["mysql:8.0", "Oracle Linux"],
    ["mysql:8.0-debian", "Debian 12"],
    ["constructor:constructor", ""],
])("%s is built on '%s'", (ref, expected) => {
    const [name = "", tag = ""] = ref.split(":");
    const found = distributionOf(name, tag);
    expect([found?.name, found?.release].join(" ").trim()).toBe(expected);
});

describe("changesFor", () => {
    test("changes nothing for the release that our images have", () => {
        expect(changesFor("debian", "13", "debian:trixie-slim")).toEqual([]);
    });

    test("leaves apt to a Debian variant that answers for an Alpine one", () => {
        const removesApt = { kind: "removed", path: "/usr/bin/apt-get" };
        expect(changesFor("python", "3.12-alpine", "python:3.13-alpine-like")).toContainEqual(removesApt);
        expect(changesFor("python", "3.12-alpine", "python:3.13-slim")).toEqual([]);
    });

    test("declares git missing only where the slim node answers for a full one", () => {
        const paths = (answered: string): string[] => changesFor("node", "22", answered).map(({ path }) => path);
        expect(paths("node:20-slim")).toContain("/usr/bin/git");
        expect(paths("node:20")).not.toContain("/usr/bin/git");
    });

    test("takes adduser from a slim node on Debian 13", () => {
        const removesAdduser = { kind: "removed", path: "/usr/sbin/adduser" };
        expect(changesFor("node", "24-trixie-slim", "node:20-slim")).toContainEqual(removesAdduser);
        expect(changesFor("node", "24-slim", "node:20-slim")).not.toContainEqual(removesAdduser);
    });

    test("does not replace the accounts of a server", () => {
        const paths = (name: string): string[] => changesFor(name, "alpine", "alpine-like").map(({ path }) => path);
        expect(paths("python")).toContain("/etc/passwd");
        expect(paths("nginx")).not.toContain("/etc/passwd");
    });
});

describe("writeLayer", () => {
    test("adds and removes what the changes say, and the later of two counts", () => {
        const tree = new Tree();
        tree.write("/usr/bin/bash", "");
        const layer = writeLayer(
            [
                { kind: "removed", path: "/usr/bin/bash" },
                { kind: "link", path: "/usr/bin/sh", target: "dash" },
                { kind: "link", path: "/usr/bin/sh", target: "ash" },
                { kind: "file", path: "/etc/shadow", text: "grün\n".repeat(100), mode: 0o640, gid: 42 },
                { kind: "folder", path: "/home/me", mode: 0o750, uid: 1000 },
            ],
            1_700_000_000,
        );
        applyLayer(tree, readTar(Buffer.from(layer)));
        expect(tree.list("/usr/bin")).toEqual(["sh"]);
        expect(tree.get("/usr/bin/sh")).toMatchObject({ kind: "link", target: "ash" });
        expect(tree.text("/etc/shadow")).toBe("grün\n".repeat(100));
        expect(tree.get("/etc/shadow")).toMatchObject({ mode: 0o640, uid: 0, gid: 42, mtime: 1_700_000_000 });
        expect(tree.get("/home")).toMatchObject({ kind: "folder", mode: 0o755, uid: 0 });
        expect(tree.get("/home/me")).toMatchObject({ kind: "folder", mode: 0o750, uid: 1000 });
    });

    test("refuses a path that the header cannot hold", () => {
        expect(() => writeLayer([{ kind: "removed", path: `/${"a".repeat(100)}` }], 0)).toThrow("too long");
    });
});

test("for an image of release 1.1, links lead to its 32-bit Java and libraries", () => {
    const changes = JSON.stringify(changesFor("eclipse-temurin", "21-jre", "openjdk:21").map(for386));
    expect(changes).toContain('"target":"/usr/lib/jvm/java-21-openjdk-i386"');
    expect(changes).toContain("/usr/lib/i386-linux-gnu/libproc2.so.0");
    expect(changes).not.toMatch(/amd64|x86_64/);
});
