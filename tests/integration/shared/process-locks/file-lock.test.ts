/** The lock of macOS, between real processes. On Linux, bsd-open.c supplies the one thing that differs. */
// @debian gcc libc6-dev
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { root } from "../../../../src/shared/node/project";

const top = mkdtempSync(join(tmpdir(), "drydock-file-lock-"));
const [library, locks] = [join(top, "bsd-open.so"), join(top, "locks")];

beforeAll(() => {
    mkdirSync(locks);
    execFileSync("gcc", ["-shared", "-fPIC", "-o", library, join(import.meta.dirname, "bsd-open.c")]);
});
afterAll(() => rmSync(top, { recursive: true }));

const SCRIPT = `
import { createInterface } from "node:readline";
import { isLocked, tryLock } from "${pathToFileURL(join(root, "src/shared/process-locks/process-lock.ts")).href}";
Object.defineProperty(process, "platform", { value: "darwin" });
process.env.TMPDIR = ${JSON.stringify(locks)};
let held;
for await (const line of createInterface({ input: process.stdin })) {
    if (line === "close") held.close();
    console.log(line === "take" ? (held = await tryLock("a/stage")) !== undefined : await isLocked("a/stage"));
}`;

function startProcess() {
    const child = spawn(process.execPath, ["--import", "tsx", "--input-type=module", "--eval", SCRIPT], {
        cwd: root,
        env: { ...process.env, LD_PRELOAD: library },
        stdio: ["pipe", "pipe", "inherit"],
    });
    onTestFinished(() => void child.kill());
    const lines = createInterface({ input: child.stdout });
    return {
        /** Whether it got the lock; for the other two, whether anybody has it then. */
        async ask(command: "take" | "look" | "close"): Promise<boolean> {
            child.stdin.write(`${command}\n`);
            return ((await once(lines, "line")) as [string])[0] === "true";
        },
        kill: () => (child.kill("SIGKILL"), once(child, "exit")),
    };
}

test("one process has the lock until it closes it or dies, and no file stays", { timeout: 60_000 }, async () => {
    const [first, second] = [startProcess(), startProcess()];
    expect(await second.ask("look")).toBe(false);
    expect(await first.ask("take")).toBe(true);
    expect([await second.ask("take"), await second.ask("look")]).toEqual([false, true]);
    expect(await first.ask("close")).toBe(false);

    expect([await second.ask("take"), await first.ask("take")]).toEqual([true, false]);
    await second.kill();
    expect([await first.ask("look"), await first.ask("take")]).toEqual([false, true]);
    await first.ask("close");
    expect(readdirSync(locks)).toEqual([]);
});
