import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { agentSilent } from "../../../src/machine/agent/failures";

const source = join(import.meta.dirname, "../../../src");

/** The layers that `solve`, `exec` and the like run too. */
const shared = [
    "shared",
    "machine",
    "sandbox/internet",
    "sandbox/network-faults",
    "course/workspace",
    "course/checks",
    "course/runner",
];

/** Parts of them that only the page uses: what its browser stores, and the lesson that it shows. */
const onlyInThePage = [
    "shared/storage/",
    "course/runner/lesson-runner.ts",
    "course/workspace/create-workspace.ts",
    "sandbox/internet/hub/storage/database.ts",
    "sandbox/internet/older-vm.ts",
];

describe("advice at a command line", () => {
    test("never asks for a button or a reload, which only a page has", () => {
        const files = shared.flatMap(layer =>
            readdirSync(join(source, layer), { recursive: true, encoding: "utf8" })
                .filter(name => name.endsWith(".ts"))
                .map(name => join(layer, name)),
        );
        const wrong = files
            .filter(file => !onlyInThePage.some(part => file.startsWith(part)))
            .flatMap(file => {
                const text = readFileSync(join(source, file), "utf8").replace(/page:\s*(msg\(\s*)?"[^"]*"/g, "");
                return [...text.matchAll(/"[^"\n]*(?:reload the page|restart the machine)[^"\n]*"/gi)].map(
                    ([advice]) => `${file}: ${advice} belongs into adviceFor({ page, commandLine })`,
                );
            });
        expect(wrong).toEqual([]);
    });

    test("says what helps there", () => expect(agentSilent("it sleeps").advice).toMatch(/^Run the command again: /));
});
