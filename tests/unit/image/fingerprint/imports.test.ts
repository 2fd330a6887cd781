import { expect, test } from "vitest";
import { resolveImport, scanImports } from "../../../../src/image/fingerprint/imports";

test.each([
    ['import {\n    a,\n    type B,\n} from "./a";', false],
    ["import './a';", false],
    ['export * from "./a";', false],
    ['await import(/* later */ "./a");', false],
    ['new Worker(new URL("./a", import.meta.url));', false],
    ['import type { A } from "./a";', true],
    ['export type { A } from "./a";', true],
    ['type A = typeof import("./a");', true],
    ['interface B { a: import("./a").A }', true],
])("finds the import in %j", (source, typeOnly) => {
    expect(scanImports(source)).toEqual([{ specifier: "./a", typeOnly }]);
});

test.each(['// import "./a";', 'const text = `\nimport "./a";`;', "import(`./${name}`);", "use(import.meta.url);"])(
    "finds none in %j",
    source => expect(scanImports(source)).toEqual([]),
);

test("reads a component's scripts and markup", () => {
    const source = `<script module>import "./a";</script>
        <script lang="ts" generics="T extends Set<string>">import "./b";</script>
        It's {#await import("./C.svelte")}loading{/await}`;
    expect(scanImports(source, "A.svelte").map(one => one.specifier)).toEqual(["./a", "./b", "./C.svelte"]);
});

test.each([
    ["./b?worker&url", "src/b.ts"],
    ["./c", "src/c/index.ts"],
    ["./missing", undefined],
    ["b", undefined],
])("resolves %s to %s", (specifier, file) => {
    expect(resolveImport("src/a.ts", specifier, path => ["src/b.ts", "src/c/index.ts"].includes(path))).toBe(file);
});
