// @module-tag slow
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import type { FileContent } from "../../../../src/course/format/file-tree";
import { importFiles } from "../../../unit/authoring/import/imported";

/** A scenario in `folder`, with the folder as its title. */
const at = (folder: string, text = "`ls`{{exec}}", more: object = {}): Record<string, string> => ({
    [join(folder, "index.json")]: JSON.stringify({
        title: folder || "root",
        details: { steps: [{ text: "a.md" }] },
        ...more,
    }),
    [join(folder, "a.md")]: text,
});
const repository = (files: Record<string, FileContent>) => importFiles("killercoda", new Map(Object.entries(files)));

describe("the scenarios of a repository", () => {
    test("go into a further part after 99", { timeout: 60_000 }, () => {
        const files = Array.from({ length: 101 }, (_item, index) => Object.entries(at(`s${index + 1}`, "Read.")));
        const { lessons, lint, parsed } = repository(Object.fromEntries(files.flat()));
        expect([lint, parsed.length]).toEqual(["", 101]);
        expect(lessons.slice(98).map(({ id, folder }) => [id, folder])).toEqual([
            ["course/s99", "01-course/99-s99"],
            ["course-2/s100", "02-course-2/01-s100"],
            ["course-2/s101", "02-course-2/02-s101"],
        ]);
    });
});
