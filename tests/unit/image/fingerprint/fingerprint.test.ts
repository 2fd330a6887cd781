import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { CodeGraph, hashOfFiles } from "../../../../src/image/fingerprint/code-graph";
import { describeModule } from "../../../../src/image/fingerprint/module";

const differ = (one: string, other: string) =>
    (["errors", "sentences"] as const).filter(
        ignored => describeModule(one, ignored).hash !== describeModule(other, ignored).hash,
    );

test.each([
    ["f(1);", "/** Why. */\nf(\n    1, // one\n);"],
    ["const a = b;", 'import type { T } from "./t";\ninterface U {}\nconst a: T = b as U;'],
    ["f('a');", 'f("a");'],
    ['import { a } from "./a"; a();', 'import { a } from "../moved/a"; a();'],
    ['new DrydockError("code", "One.", `Do ${a}.`);', 'new DrydockError("code", "Two.", "Wait.");'],
    ['context.progress("compiling");', 'context.progress("linking");'],
])("%s and %s are the same code", (one, other) => expect(differ(one, other)).toEqual([]));

test.each([
    ['fail("The container has exited.");', 'fail("The container is not running.");'],
    ["fail(`${name} has no such port`);", "fail(`The port of ${name} is closed.`);"],
])("%s and %s differ only in a sentence", (one, other) => expect(differ(one, other)).toEqual(["errors"]));

test.each([
    ["f(1n);", "f(2n);"],
    ["f(/a/);", "f(/a/i);"],
    ["f(null);", "f({ type: 1 });"],
    ['new DrydockError("one", "");', 'new DrydockError("two", "");'],
    ["fail(`${name} has no such port`);", "fail(`${other} has no such port`);"],
    ['run("docker network ls");', 'run("docker volume ls");'],
    ['run("docker ps -a");', 'run("docker ps -a -q");'],
    ['run("test -e a && cat a");', 'run("test -f a && cat a");'],
    ['text.includes("is not running");', 'text.includes("is not paused");'],
    ['text === "It is not running.";', 'text === "It is not paused.";'],
])("%s and %s are different code", (one, other) => expect(differ(one, other)).toEqual(["errors", "sentences"]));

function graphOf(files: Record<string, string>) {
    const folder = mkdtempSync(join(tmpdir(), "drydock-code-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    for (const [path, text] of Object.entries(files)) {
        mkdirSync(dirname(join(folder, path)), { recursive: true });
        writeFileSync(join(folder, path), text);
    }
    return new CodeGraph(() => "errors", folder);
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
    expect(closure.get("a.ts")!.packages).toEqual(["@scope/name"]);
});

test("the hash of a closure follows an imported file, wherever that is", () => {
    const hash = (folder: string, text: string) =>
        hashOfFiles(
            graphOf({ "a.ts": `import "./${folder}/b";`, [`${folder}/b.ts`]: text })
                .closure(["a.ts"])
                .values(),
        );
    expect(hash("one", "f();")).toBe(hash("two", "f();"));
    expect(hash("one", "f();")).not.toBe(hash("one", "g();"));
});
