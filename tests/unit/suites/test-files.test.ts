import { describe, expect, test } from "vitest";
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
                slow: true,
                debian: [],
                prebuilt: [],
            },
        ]);
        expect(found("// @vitest-environment node\n")).toMatchObject([{ uses: [], tests: [], alone: false }]);
    });

    test("take it out of the fixed set", () => expect(found("// @module-tag slow\n")).toMatchObject([{ slow: true }]));

    test("name the checkpoints that it starts from", () => {
        expect(found("// @prebuilt playground/swarm a/b\n")).toMatchObject([{ prebuilt: ["playground/swarm", "a/b"] }]);
    });

    test.each([
        ["// @packs redis reddis", 'tests/machine/a.test.ts: there is no pack "reddis"'],
        ["// @slow", "@slow is unknown"],
        ["// @tests-packs", "names no pack"],
        ["// @test-packs redis", "@test-packs is unknown"],
    ])("%s is refused", (source, message) => expect(() => found(source)).toThrow(message));
});
