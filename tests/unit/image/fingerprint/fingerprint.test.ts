import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { CodeGraph, hashOfFiles } from "../../../../src/image/fingerprint/code-graph";

function graphOf(files: Record<string, string>, version = "1.0.0") {
    const folder = mkdtempSync(join(tmpdir(), "drydock-code-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    writeFileSync(join(folder, "package.json"), JSON.stringify({ dependencies: { "@scope/name": version } }));
    for (const [path, text] of Object.entries(files)) {
        mkdirSync(dirname(join(folder, path)), { recursive: true });
        writeFileSync(join(folder, path), text);
    }
    return new CodeGraph(folder);
}

test("a closure has modules, workers and data, but no types and nothing behind a skipped file", () => {
    const graph = graphOf({
        "a.ts": `import type { T } from "./types"; import "node:fs"; import "@scope/name/deep"; import "./skipped";
            export * from "./deep/b"; await import("./lazy");`,
        "deep/b.ts": 'import "../a"; import "./data.json"; new Worker(new URL("./worker.mjs", import.meta.url));',
        "skipped.ts": 'import "./behind";',
        ...Object.fromEntries(
            ["types.ts", "lazy.ts", "behind.ts", "deep/worker.mjs", "deep/data.json"].map(at => [at, ""]),
        ),
    });
    const closure = graph.closure(["a.ts"], path => path === "skipped.ts");
    expect([...closure.keys()].sort()).toEqual(["a.ts", "deep/b.ts", "deep/data.json", "deep/worker.mjs", "lazy.ts"]);
});

const hashOf = (files: Record<string, string>, version?: string) =>
    hashOfFiles(graphOf(files, version).closure(["a.ts"]).values());

test.each([
    ["f(1);", "/** Why. */\nf(\n    1, // one\n);"],
    ["const a = b;", 'import type { T } from "./t";\ninterface U {}\nconst a: T = b as U;'],
    ["f('a');", 'f("a");'],
])("%s and %s are the same code", (one, other) => expect(hashOf({ "a.ts": one })).toBe(hashOf({ "a.ts": other })));

test.each([
    ["f(1n);", "f(2n);"],
    ["f(/a/);", "f(/a/i);"],
    ['run("docker ps -a");', 'run("docker ps -a -q");'],
    ["run(`a\n b`);", "run(`a\n  b`);"],
    ['write("The container has exited.");', 'write("The container is not running.");'],
    ["progress(compile());", "progress(link());"],
])("%s and %s are different code", (one, other) => {
    expect(hashOf({ "a.ts": one })).not.toBe(hashOf({ "a.ts": other }));
});

test("the hash follows an imported file, and the version of an imported package", () => {
    const files = { "a.ts": 'import "./b";', "b.ts": 'import "@scope/name/deep";' };
    expect(hashOf({ ...files, "b.ts": "g();" })).not.toBe(hashOf(files));
    expect(hashOf(files, "1.0.1")).not.toBe(hashOf(files));
});
