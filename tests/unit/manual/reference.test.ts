import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { textOf } from "../../manual/markdown";

test("the generated pages are current; `npm run reference` writes them", { timeout: 300_000 }, async () => {
    const folder = mkdtempSync(join(tmpdir(), "drydock-reference-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    // the pages must not depend on the computer
    vi.stubEnv("DRYDOCK_CACHE", join(folder, "cache"));
    vi.spyOn(process, "argv", "get").mockReturnValue([process.execPath, "write-reference.ts", folder]);
    await import("../../manual/write-reference");
    const names = readdirSync(folder).filter(name => name.endsWith(".md"));
    expect(names).toContain("commands.md");
    for (const name of names)
        expect(textOf(`docs/reference/${name}`), name).toBe(readFileSync(join(folder, name), "utf8"));
});
