import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { bundledImages } from "../../../../src/authoring/bundled-images";
import { writeResults } from "../../../../src/cli/commands/solve";
import { writeOutput } from "../../../../src/shared/node/caller-path";

let folder: string;
beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), "drydock-caller-"));
    vi.stubEnv("INIT_CWD", folder);
});
afterEach(async () => {
    vi.unstubAllEnvs();
    await rm(folder, { recursive: true });
});

test("writes to the folder in which the person typed `npm run`", async () => {
    expect(await writeOutput("course.drydock", "packed")).toBe(join(folder, "course.drydock"));
    expect(await readFile(join(folder, "course.drydock"), "utf8")).toBe("packed");
});

test("says which file it could not write", async () => {
    await expect(writeOutput("missing/course.drydock", "packed")).rejects.toMatchObject({
        code: "output.cannot-write",
        message: expect.stringContaining(join(folder, "missing/course.drydock")) as string,
    });
});

test("solve --output is a folder there, made if need be", async () => {
    const results = { version: 3, status: "pass", message: null, tests: [], points: { earned: 1, possible: 1 } };
    await writeResults("results/today", [
        { lesson: "images/flask", results: { ...results, milliseconds: 1 } as never },
    ]);
    const written = await readFile(join(folder, "results/today/images-flask.results.json"), "utf8");
    expect(JSON.parse(written)).toMatchObject(results);
});

test("lint --images is a file there", async () => {
    await writeFile(join(folder, "images.txt"), "busybox:latest nginx:1.29=arm64\n");
    expect(await bundledImages("images.txt")).toEqual([
        { ref: "busybox:latest", architecture: "amd64" },
        { ref: "nginx:1.29", architecture: "arm64" },
    ]);
});
