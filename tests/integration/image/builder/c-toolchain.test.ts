// @module-tag slow
/** Compiles with the pinned compiler and runs the results, which needs a host that runs x86-64 programs. */
import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { readPins } from "../../../../src/image/builder/pins/pins";
import { openAptIn } from "../../../../src/image/builder/plan";
import { silentReporter } from "../../../../src/image/builder/stage-runner/reporter";
import type { Stage } from "../../../../src/image/builder/stage-runner/stage";
import { busyboxStage } from "../../../../src/image/builder/stages/busybox";
import type { Inputs } from "../../../../src/image/builder/stages/inputs";
import { compileC, cToolchainStage, type CProgram } from "../../../../src/image/builder/toolchain/c";

vi.setConfig({ testTimeout: 900_000, hookTimeout: 900_000 });

const top = mkdtempSync(join(tmpdir(), "drydock c toolchain "));
let inputs: Inputs;
let toolchain: Stage;

beforeAll(async () => {
    const { lock, wishes } = await readPins();
    const workshop = { report: silentReporter, signal: new AbortController().signal };
    inputs = { workshop, lock, wishes, debian: () => openAptIn("apt.log", undefined, lock) };
    toolchain = await cToolchainStage(inputs);
    await toolchain.make();
});
afterAll(() => rmSync(top, { recursive: true }));

async function compile(name: string, text: string, program: Omit<CProgram, "sources" | "output">): Promise<string> {
    const [source, output] = [join(top, `${name}.c`), join(top, name)];
    writeFileSync(source, text);
    await compileC(toolchain, { ...program, sources: [source], output }, { log: join(top, "log") });
    return output;
}

const outputOf = (program: string, ...argv: string[]): string => execFileSync(program, argv, { encoding: "utf8" });

test("a static program has the guest's C library, and libgcc's arithmetic", async () => {
    const text = `#include <gnu/libc-version.h>
        #include <stdio.h>
        int main(int count, char **words) {
            return printf("%s %zu %lld", gnu_get_libc_version(), sizeof words, (1LL << 40) / (count + 2)) < 0;
        }`;
    const version = inputs.lock.debian.guest.libc6!.split("-")[0];
    expect(outputOf(await compile("static", text, { kind: "static" }))).toBe(`${version} 8 366503875925`);
});

test("a freestanding program has no C library", async () => {
    const text = 'void _start(void) { __asm__ volatile("syscall" : : "a"(60), "D"(42)); }';
    const program = await compile("bare", text, { kind: "freestanding" });
    expect(spawnSync(program).status).toBe(42);
    expect(readFileSync(program).length).toBeLessThan(2048);
});

test("a dynamic program uses the caller's headers and shared objects", async () => {
    const greet = '#include <stdio.h>\nint greet(void) { return puts("hello") < 0; }';
    const library = await compile("libgreet.so", greet, { kind: "shared" });
    const program = await compile("dynamic", "#include <greet/greet.h>\nint main(void) { return greet(); }", {
        kind: "dynamic",
        headers: new Map([["greet/greet.h", Buffer.from("int greet(void);")]]),
        libraries: new Map([["libgreet.so", readFileSync(library)]]),
    });
    const loader = join(top, "loader");
    writeFileSync(loader, readFileSync(join(toolchain.folder, "lib/ld-linux-x86-64.so.2")), { mode: 0o755 });
    expect(outputOf(loader, "--library-path", `${top}:${toolchain.folder}/lib`, program)).toBe("hello\n");
});

test("a warning fails with the compiler's message", async () => {
    await expect(compile("warns", "int main(void) { int idle; }", { kind: "static" })).rejects.toMatchObject({
        code: "image.program-failed",
        message: expect.stringContaining("unused variable 'idle'") as string,
    });
});

test("BusyBox runs, and has the applets of its list", async () => {
    const folder = await busyboxStage(inputs).make();
    const [busybox, applets] = [join(folder, "busybox"), readFileSync(join(folder, "applets"), "utf8")];
    expect(outputOf(busybox, "--list")).toBe(applets);
    expect(applets.split("\n").length).toBeGreaterThan(250);
    expect(outputOf(busybox, "sh", "-c", `echo 6 7 | "$0" awk '{ print $1 * $2 / 4 }'`, busybox)).toBe("10.5\n");
});
