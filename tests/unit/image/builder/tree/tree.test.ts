import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { addHostFiles } from "../../../../../src/image/builder/tree/host-files";
import { Tree } from "../../../../../src/image/builder/tree/tree";

const pathsOf = (tree: Tree) => [...tree.walk()].map(([path]) => path);

function mergedUsr() {
    const tree = new Tree();
    tree.mkdir("/usr/bin");
    tree.symlink("/bin", "usr/bin");
    return tree;
}

test("a path leads through links to folders, and a last link is followed only on request", () => {
    const tree = mergedUsr();
    tree.write("/bin/dash", "shell");
    tree.symlink("/bin/sh", "dash");
    expect(pathsOf(tree)).toEqual(["/bin", "/usr", "/usr/bin", "/usr/bin/dash", "/usr/bin/sh"]);
    expect(tree.get("/bin/sh")).toMatchObject({ kind: "link" });
    expect(tree.text("/bin/sh")).toBe("shell");
    expect(tree.resolve("/bin/sh")).toBe("/usr/bin/dash");
    expect(tree.resolve("/bin/../lib")).toBe("/usr/lib");
});

test("no link leads out of the tree, and a circle is an error", () => {
    const tree = new Tree();
    tree.symlink("/up", "../../../etc");
    tree.write("/up/passwd", "inside");
    expect(tree.text("/etc/passwd")).toBe("inside");
    tree.symlink("/circle", "circle");
    expect(() => tree.read("/circle")).toThrow("too many links");
});

test("names that differ only in case are two files", () => {
    const tree = new Tree();
    tree.write("/libxt_MARK.so", "target");
    tree.write("/libxt_mark.so", "match");
    expect(tree.list("/").map(name => tree.text(name))).toEqual(["target", "match"]);
});

test("a clone keeps hard links among its own files, and changes nothing in the original", () => {
    const tree = new Tree();
    tree.write("/a/one", "before");
    tree.hardLink("/b/two", "/a/one");
    const clone = tree.clone();
    clone.edit("/a/one", () => "after");
    clone.chown("/b", 7, 8, { recursive: true });
    expect(clone.get("/a/one")).toMatchObject({ uid: 7, gid: 8 });
    expect(clone.text("/b/two")).toBe("after");
    expect(tree.get("/b/two")).toMatchObject({ uid: 0, data: Buffer.from("before") });
});

test("patterns match within one name, or any depth with two stars, and take other signs literally", () => {
    const tree = mergedUsr();
    for (const path of ["/bin/[", "/bin/g++", "/bin/.hidden", "/usr/lib/a/b.pyc", "/usr/c.pyc", "/usr/cxpyc"])
        tree.write(path, "");
    expect(tree.glob("/bin/*")).toEqual(["/bin/.hidden", "/bin/[", "/bin/g++"]);
    expect(tree.glob("/bin/g++*")).toEqual(["/bin/g++"]);
    tree.remove("/usr/**/*.pyc", "/bin/*", "/missing/*");
    expect(pathsOf(tree)).toEqual(["/bin", "/usr", "/usr/bin", "/usr/cxpyc", "/usr/lib", "/usr/lib/a"]);
});

test("a file is no folder", () => {
    const tree = new Tree();
    tree.write("/file", "");
    expect(() => tree.write("/file/below", "")).toThrow("/file is not a folder");
});

test("a file of the project is executable by its first line, whatever the host says", async () => {
    const folder = mkdtempSync(join(tmpdir(), "drydock tree "));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    mkdirSync(join(folder, "bin"));
    writeFileSync(join(folder, "bin/script"), "#!/bin/sh\n", { mode: 0o600 });
    writeFileSync(join(folder, "text"), "words\n", { mode: 0o777 });
    const tree = mergedUsr();
    await addHostFiles(tree, folder, "/");
    expect([tree.get("/usr/bin/script")!.mode, tree.get("/text")!.mode]).toEqual([0o755, 0o644]);
});
