import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { link } from "../../../src/cli/commands/link";
import { unpackFiles } from "../../../src/course/links/inline-files";
import { readLink } from "../../../src/course/links/link";

function folderWith(files: Record<string, string | Uint8Array>) {
    const folder = mkdtempSync(join(tmpdir(), "drydock-link-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    for (const [path, content] of Object.entries(files)) {
        mkdirSync(dirname(join(folder, path)), { recursive: true });
        writeFileSync(join(folder, path), content, { mode: path.startsWith("bin/") ? 0o755 : 0o644 });
    }
    return folder;
}

async function printed(...argv: string[]) {
    const log = vi.spyOn(console, "log").mockImplementation(() => undefined);
    vi.spyOn(console, "error").mockImplementation(() => undefined);
    onTestFinished(() => void vi.restoreAllMocks());
    await link.run(argv);
    return new URL(String(log.mock.lastCall![0]));
}

test("a folder's link opens its files, with their modes, and nothing of git or npm", async () => {
    const folder = folderWith({
        "compose.yaml": "services: {}\n",
        "bin/tool": new Uint8Array([0, 255]),
        ".git/config": "a token",
        "node_modules/a/index.js": "",
    });
    const url = await printed(folder, "--site", "https://example.org/lab/#/old", "--run", "docker compose up && ls");
    expect(url.origin + url.pathname).toBe("https://example.org/lab/");
    const { content, command } = readLink(url.hash);
    expect(command).toBe("docker compose up && ls");
    const { files } = await unpackFiles((content as { files: string }).files);
    expect(files.map(({ path, bytes, executable }) => [path, bytes.length, executable]).sort()).toEqual([
        ["bin/tool", 2, true],
        ["compose.yaml", 13, false],
    ]);
});

test("an address becomes a link to that source", async () => {
    const url = "https://example.org/a.drydock";
    expect(readLink((await printed(url, "--cluster", "swarm")).hash)).toMatchObject({
        content: { url },
        cluster: "swarm",
    });
});

test("a course's folder is refused, since the link would show its solutions", async () => {
    await expect(printed(folderWith({ "01-a/part.yaml": "id: a" }))).rejects.toMatchObject({ code: "link.course" });
});

test.each([
    [["/no/such/folder"], "link.no-folder"],
    [[".", "--site", "javascript:alert(1)"], "cli.usage"],
    [[".", "--cluster", "hosts"], "cli.usage"],
    [["https://user:secret@example.org/a.zip"], "link.bad-source"],
])("%j is refused", async (argv, code) => {
    await expect(printed(...argv)).rejects.toMatchObject({ code });
});
