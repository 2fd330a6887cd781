import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import {
    currentPackPass,
    isValid,
    readPackPasses,
    recordPackPass,
    type PackPass,
} from "../../suites/selection/pack-passes";
import { findTestFiles } from "../../suites/selection/test-files";

describe("the comments of a test file", () => {
    const found = (source: string) => findTestFiles(["tests/machine/a.test.ts", "tests/machine/a.ts"], () => source);

    test("name the packs that it uses and tests", () => {
        expect(found("/** A. */\n// @packs redis nginx\n// @tests-packs php\n// @alone\n")).toEqual([
            {
                path: "tests/machine/a.test.ts",
                project: "machine",
                uses: ["redis", "nginx"],
                tests: ["php"],
                alone: true,
            },
        ]);
        expect(found("// @vitest-environment node\n")).toMatchObject([{ uses: [], tests: [], alone: false }]);
    });

    test("name the checkpoints that it starts from", () => {
        expect(found("// @prebuilt playground/swarm a/b\n")).toMatchObject([{ prebuilt: ["playground/swarm", "a/b"] }]);
    });

    test.each([
        ["// @packs redis reddis", 'tests/machine/a.test.ts: there is no pack "reddis"'],
        ["// @tests-packs", "names no pack"],
        ["// @test-packs redis", "@test-packs is unknown"],
    ])("%s is refused", (source, message) => expect(() => found(source)).toThrow(message));
});

describe("a recorded pass", () => {
    const PATH = "tests/machine/php.test.ts";
    function passWith(change: Record<string, string> = {}): PackPass {
        const all: Record<string, string> = {
            [PATH]: '// @tests-packs php\nimport "./table";\nimport "./harness";',
            "tests/machine/core.test.ts": 'import "./harness";',
            "tests/machine/table.ts": "",
            "tests/machine/harness.ts": "",
            core: "1",
            php: "2",
            redis: "3",
            ...change,
        };
        const [files, read] = [Object.keys(all), (path: string) => all[path]!];
        const testFiles = findTestFiles(files, read);
        return currentPackPass({ keys: new Map(Object.entries(all)), testFiles, files, read })(testFiles[0]!);
    }

    test.each([
        ["php", false],
        ["core", false],
        [PATH, false],
        ["tests/machine/table.ts", false],
        ["redis", true],
        ["tests/machine/harness.ts", true],
    ])("after a change of %s is valid: %s", (name, valid) => {
        expect(isValid(passWith(), passWith({ [name]: "// @tests-packs php\n" }))).toBe(valid);
    });

    test.each([
        ["src/vm.ts", false],
        ["src/worker.ts", false],
        ["tests/machine/harness.ts", false],
        ["tests/data/one.txt", false],
        ["package-lock.json", false],
        ["core", false],
        ["redis", false],
        ["php", true],
        ["src/page.ts", true],
    ])("of a cached test, after a change of %s is valid: %s", (name, valid) => {
        const cached: Record<string, string> = {
            [PATH]: '// @cached\n// @packs redis\nimport "./harness";\nread("tests/data");',
            "tests/machine/harness.ts": 'import "../../src/vm";',
            "src/vm.ts": 'new URL("./worker.ts", import.meta.url);',
            "src/worker.ts": "",
            "src/page.ts": "",
            "tests/data/one.txt": "",
            "package-lock.json": "",
        };
        expect(isValid(passWith(cached), passWith({ ...cached, [name]: `${cached[name]}\n` }))).toBe(valid);
    });

    test("adds up over runs, goes with a failure, and a broken file is not overwritten", () => {
        const folder = mkdtempSync(join(tmpdir(), "drydock-pack-passes-"));
        onTestFinished(() => rmSync(folder, { recursive: true }));
        const [file, pass] = [join(folder, "passes.json"), passWith()];
        expect(isValid(readPackPasses(file)[PATH], pass)).toBe(false);
        for (const path of ["c", "a", "b"]) recordPackPass(path, pass, file);
        recordPackPass("b", undefined, file);
        expect(Object.entries(readPackPasses(file))).toEqual([
            ["a", pass],
            ["c", pass],
        ]);
        writeFileSync(file, "<<<<<<< HEAD\n");
        expect(() => recordPackPass("a", pass, file)).toThrow("cannot be read");
        expect(readFileSync(file, "utf8")).toBe("<<<<<<< HEAD\n");
    });
});
