import { existsSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { importLessons } from "../../../../src/cli/commands/import";
import { sourceFolder } from "./imported";

describe("drydock import", () => {
    let folder: string;
    let printed: string[];

    beforeEach(() => {
        folder = join(mkdtempSync(join(tmpdir(), "drydock-import-")), "course");
        printed = [];
        vi.spyOn(console, "log").mockImplementation((text: string) => void printed.push(text));
    });
    afterEach(() => {
        vi.restoreAllMocks();
    });

    const run = (...argv: string[]) =>
        importLessons.run([...argv, "--images", "busybox:latest,nginx:1.29,debian:trixie-slim"]);
    const boats = () => run("killercoda", sourceFolder("harbour"), "--to", folder, "--part", "boats", "--json");

    test("writes the lessons, and says what it wrote and what to look at", async () => {
        expect(await boats()).toBe(0);
        const told = JSON.parse(printed.join("\n")) as {
            lessons: object[];
            notes: object[];
            problems: { note?: true }[];
        };
        expect(told.lessons[0]).toEqual({
            id: "boats/launch-the-first-boat",
            title: "Launch the first boat",
            folder: "01-boats/01-launch-the-first-boat",
        });
        expect(told.notes).toContainEqual({
            file: "structure.json",
            line: 2,
            code: "import.missing",
            message: 'There is no scenario in the folder "sunk".',
            advice: "Correct the path in structure.json, or add the folder with its index.json.",
        });
        expect(told.problems.filter(problem => !problem.note)).toEqual([]);
        expect(readFileSync(join(folder, "01-boats/01-launch-the-first-boat/start/site/index.html"), "utf8")).toContain(
            "Ahoy",
        );
    });

    test("prints the same for people", async () => {
        await run("labspace", sourceFolder("lighthouse"), "--to", folder);
        const text = printed.join("\n");
        expect(text).toContain("labspace/labspace.yaml:13: The text 04-fog.md is missing. [import.missing]");
        expect(text).toMatch(/\n1 lesson, \d+ things to look at, the linter has no problems\.$/);
    });

    test("ends with what was skipped and what needs Kubernetes", async () => {
        const source = join(folder, "../mixed");
        const pods = { title: "Pods", details: { steps: [{}] }, backend: { imageid: "kubernetes" } };
        for (const [name, index] of Object.entries({ empty: {}, pods })) {
            mkdirSync(join(source, name), { recursive: true });
            writeFileSync(join(source, name, "index.json"), JSON.stringify(index));
        }
        expect(await run("killercoda", source, "--to", folder)).toBe(0);
        expect(printed.slice(-3, -1)).toEqual([
            "\nSkipped:\n  empty/index.json",
            "\nThese got a Kubernetes cluster:\n  mixed/pods",
        ]);
    });

    test("does not import into a place that is taken, and leaves what is there", async () => {
        await boats();
        const file = join(folder, "01-boats/01-launch-the-first-boat/lesson.md");
        writeFileSync(file, readFileSync(file, "utf8").replace("Serve a page", "Serve my page"));
        await expect(boats()).rejects.toMatchObject({ code: "import.exists" });
        expect(readFileSync(file, "utf8")).toContain("Serve my page");
        expect(existsSync(join(folder, "02-boats"))).toBe(false);
    });

    test("a folder that is missing is an error with its name", async () => {
        await expect(run("killercoda", join(folder, "nowhere"), "--to", folder)).rejects.toMatchObject({
            code: "import.no-folder",
            message: `There is no folder ${folder}/nowhere.`,
        });
    });

    test.each([
        ["no format", []],
        ["an unknown format", ["katacoda", "a", "--to", "b"]],
        ["no source", ["killercoda", "--to", "b"]],
        ["no target", ["killercoda", "a"]],
        ["a part that is no id", ["killercoda", "a", "--to", "b", "--part", "My Part"]],
    ])("%s is an error of usage", async (_name, argv) => {
        await expect(importLessons.run(argv)).rejects.toMatchObject({ code: "cli.usage" });
    });
});
