import { describe, expect, test } from "vitest";
import { compressZstd, decompress } from "../../../../../src/image/builder/formats/compression";
import { applyLayer, layerBetween } from "../../../../../src/image/builder/tree/layers";
import { entriesOf, readTar, unpack, writeTar } from "../../../../../src/image/builder/tree/tar";
import { Tree } from "../../../../../src/image/builder/tree/tree";
import { sampleTree } from "./sample-tree";

describe("tar", () => {
    test("a tree survives being archived and compressed", async () => {
        const packed = await compressZstd(writeTar(entriesOf(sampleTree())), 3);
        const read = unpack(readTar(await decompress(packed)));
        expect(layerBetween(sampleTree(), read)).toEqual([]);
        expect(read.get("/usr/bin/su-too")).toBe(read.get("/usr/bin/su"));
    });

    test("a long name may have a slash at any place", () => {
        const tree = new Tree();
        for (let length = 95; length < 105; length++) tree.write(`/${"d".repeat(length)}/file`, "content");
        const archive = writeTar(entriesOf(tree));
        expect(layerBetween(tree, unpack(readTar(archive)))).toEqual([]);

        // GNU tar cuts the name in the header as it is
        const { offset } = readTar(archive).find(({ name }) => name === `${"d".repeat(98)}/file`)!;
        archive.write("/", offset - 512 + 98);
        archive[offset - 512 + 265] = "_".charCodeAt(0) - "/".charCodeAt(0); // in the owner's name, for the checksum
        expect(layerBetween(tree, unpack(readTar(archive)))).toEqual([]);
    });

    test("a cut or damaged archive is refused", () => {
        const archive = writeTar(entriesOf(sampleTree()));
        const { offset } = readTar(archive).find(({ path }) => path === "/usr/bin/su")!;
        expect(() => readTar(archive.subarray(0, offset + 100))).toThrow("damaged");
        archive[offset - 500]! ^= 1;
        expect(() => readTar(archive)).toThrow("damaged");
    });

    test("a folder that is a link already stays one", () => {
        const old = new Tree();
        old.write("/bin/ls", "ls");
        const tree = unpack(readTar(writeTar(entriesOf(old))), sampleTree());
        expect([tree.get("/bin")!.kind, tree.text("/usr/bin/ls")]).toEqual(["link", "ls"]);
    });
});

describe("layers", () => {
    test("one has what changed, the folders above it and whiteouts, and turns the lower tree into the upper", () => {
        const above = sampleTree();
        above.remove("/many", "/etc/empty", "/bin");
        above.write("/bin/sh", "now a folder");
        above.chmod("/usr/bin/ping", 0o700);
        const layer = readTar(writeTar(layerBetween(sampleTree(), above)));
        expect(layer.map(({ name }) => name).join(" ")).toBe(
            ".wh.many bin/ bin/sh etc/ etc/.wh.empty usr/ usr/bin/ usr/bin/ping",
        );
        expect(layerBetween(above, applyLayer(sampleTree(), layer))).toEqual([]);
    });

    test("an opaque folder hides lower files, but not those of its own layer", () => {
        const layer = new Tree();
        layer.write("/many/+own", "");
        layer.write("/many/.wh..wh..opq", "");
        expect(applyLayer(sampleTree(), entriesOf(layer)).list("/many")).toEqual(["+own"]);
    });
});
