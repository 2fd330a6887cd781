/** When `grades` tests a submission again, and what it compares it with. The machine is faked. */
import { cpSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { grades } from "../../../../src/cli/commands/grades";
import { root } from "../../../../src/shared/node/project";
import { projectSources, rightFiles, writeFiles } from "../../../class/project-course";
import { reuseOwnCourse } from "../../authoring/cached-course";
import { temporaryFolder } from "../server/test-class";

reuseOwnCourse();

const { testProject, manifest } = vi.hoisted(() => ({
    testProject: vi.fn(),
    manifest: {} as { packs?: { name: string; id: string }[] },
}));
vi.mock("../../../../src/image/store/current-image", () => ({ currentImage: async () => ({ manifest }) }));
vi.mock("../../../../src/cli/build/on-demand", () => ({ buildPack: undefined }));
vi.mock("../../../../src/cli/set-up", () => ({ setUp: async () => undefined }));
vi.mock("../../../../src/classroom/verify/test-project", () => ({ testProject }));
vi.mock("../../../../src/cli/mirror", async original => ({ ...(await original()), openMirror: async () => undefined }));
beforeEach(() => {
    manifest.packs = [{ name: "core", id: "1" }];
    testProject.mockReset().mockResolvedValue({ items: { build: { status: "passed" } }, notes: [] });
});

function printed(): () => string {
    const spies = [vi.spyOn(console, "log").mockReturnValue(), vi.spyOn(console, "error").mockReturnValue()];
    onTestFinished(() => spies.forEach(spy => spy.mockRestore()));
    return () => spies.flatMap(spy => spy.mock.calls).join("\n");
}

test("a submission runs again when its files, the tests or the sources of images and packages change", async () => {
    printed();
    const [source, output, course] = [temporaryFolder(), temporaryFolder(), temporaryFolder()];
    writeFiles(join(source, "Ada"), rightFiles);
    writeFiles(course, projectSources);
    const runs = async (...flags: string[]): Promise<number> => {
        testProject.mockClear();
        await grades.run([source, "--course", course, "--lesson", "work/site", "--output", output, ...flags]);
        return testProject.mock.calls.length;
    };
    const edit = (name: string, from: string, to: string): void => {
        const path = `01-work/01-site/${name}`;
        writeFiles(course, { [path]: (projectSources as Record<string, string>)[path]!.replace(from, to) });
    };
    expect([await runs(), await runs()]).toEqual([1, 0]);
    expect([await runs("--mirror"), await runs("--mirror"), await runs()]).toEqual([1, 0, 1]);
    edit("lesson.md", "ordinary user", "unprivileged user");
    expect(await runs()).toBe(0);
    edit("hidden.yaml", "!= 0", "-gt 0");
    expect(await runs()).toBe(1);
    edit("checks.yaml", "contains: Hello", "contains: Hel");
    expect(await runs()).toBe(1);
    manifest.packs!.push({ name: "redis", id: "1" });
    expect(await runs()).toBe(0);
    manifest.packs![0]!.id = "2";
    expect(await runs()).toBe(1);
    writeFiles(join(source, "Ada"), { "site/index.html": "Hello again" });
    expect(await runs()).toBe(1);
});

test("one of Drydock's projects is said to be public, and its solution is recognised under any report", async () => {
    const output = printed();
    const source = temporaryFolder();
    for (const [name, folder] of Object.entries({ Ada: "solution", Ben: "start" }))
        cpSync(join(root, "lessons/10-projects/03-kv-store", folder), join(source, name), { recursive: true });
    writeFiles(source, { "Ada/REPORT.md": Array.from({ length: 5_000 }, (_, index) => `word${index}`).join(" ") });
    await grades.run([source, "--lesson", "projects/kv-store", "--output", temporaryFolder()]);
    expect(output()).toContain("projects/kv-store: The reference solution of this project is public");
    expect(output()).toContain(
        "Possible copies (1):\n  Ada: Work in projects/kv-store contains nearly all of the project's reference solution.",
    );
});
