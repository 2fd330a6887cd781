/** With the real v86 and a program of one page, without an operating system. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setImmediate as nextTask } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from "vitest";
import { mergeModules } from "../../../../src/machine/v86/image/compiled-code";
import { OP, Reader, SECTION } from "../../../../src/machine/v86/image/wasm-format";
import { PageHasher } from "../../../../src/machine/v86/checkpoints/page-hasher";
import { writePatchedEmulator } from "../../../../src/machine/v86/node/patch-emulator";
import {
    FIRST_INDEX,
    readPages,
    writeModule,
    type RecordedPage,
} from "../../../../src/machine/v86/precompiled/code-module";
import { Installer, type CodeSource } from "../../../../src/machine/v86/precompiled/installer";
import { JitTables } from "../../../../src/machine/v86/precompiled/jit-tables";
import { Recorder } from "../../../../src/machine/v86/precompiled/recorder";
import { withIndex } from "../../../../src/machine/v86/precompiled/renumber";
import { withBranchHints } from "../../../../src/machine/v86/tuning/branch-hints";
import { functionImports, sectionsOf } from "../../../../src/machine/v86/tuning/module-parts";
import { withSharedLookups } from "../../../../src/machine/v86/tuning/shared-lookups";
import type { V86, V86Cpu } from "../../../../src/machine/v86/v86";
import { correctFreeIndexes } from "../../../../src/machine/v86/worker/free-indexes";

const DATA = 0x3000;
const [HERE, THERE] = [0x101000, 0x150000];
const ADDEND_AT = 0x22;

/** Adds `ecx + addend` to [esi] for each ecx from its first value down to 1, and stores bl at [edi] in each round. */
function program(addend: number): Uint8Array {
    const page = new Uint8Array(4096);
    page.set([
        ...[0x88, 0x1f], // mov [edi], bl
        ...[0xe8, 0x19, 0, 0, 0], // call 0x20
        ...[0x03, 0x06, 0x89, 0x06], // add eax, [esi]; mov [esi], eax
        ...[0xff, 0x46, 4], // inc dword [esi + 4]
        ...[0x49, 0x75, 0xef], // dec ecx; jnz 0
        0xf4, // hlt
    ]);
    page.set([0x8d, 0x41, addend, 0xc3], 0x20); // lea eax, [ecx + addend]; ret
    return page;
}

const sumOf = (rounds: number, addend: number) => ((rounds * (rounds + 1)) / 2 + rounds * addend) % 2 ** 32;

/** Enough for v86 to compile the page by itself. */
const ROUNDS = 400_000;

interface BareCpu extends V86Cpu {
    reg32: Int32Array;
    instruction_pointer: Int32Array;
    in_hlt: Uint8Array;
    write_blob(bytes: Uint8Array, address: number): void;
}

const folder = mkdtempSync(join(tmpdir(), "drydock-precompiled-"));
const emulators: V86[] = [];
let open: () => Promise<{ cpu: BareCpu; compilations: () => number }>;
let hasher: PageHasher;
let recorded: RecordedPage;

beforeAll(async () => {
    const patched = await writePatchedEmulator(folder);
    const { V86 } = (await import(pathToFileURL(patched.module).href)) as { V86: new (settings: object) => V86 };
    const wasm = await WebAssembly.compile(readFileSync(patched.wasm));
    // a Multiboot header, so that v86 starts in protected mode with flat segments
    const [magic, flags, at] = [0x1badb002, 0x10000, 0x100000];
    const kernel = new Int32Array(2048);
    kernel.set([magic, flags, -(magic + flags), at, at, 0, 0, at]);
    open = async () => {
        const emulator = new V86({
            wasm_fn: async (imports: WebAssembly.Imports) => (await WebAssembly.instantiate(wasm, imports)).exports,
            memory_size: 8 << 20,
            multiboot: { buffer: kernel.slice().buffer },
            autostart: false,
        });
        emulators.push(emulator);
        await new Promise(resolve => emulator.add_listener("emulator-loaded", resolve));
        const cpu = emulator.v86.cpu as BareCpu;
        cpu.set_jit_config(1, 1);
        const compile = vi.spyOn(cpu, "codegen_finalize");
        return { cpu, compilations: () => compile.mock.calls.length };
    };
    hasher = await PageHasher.create();
    const { cpu } = await open();
    const recorder = new Recorder(hasher);
    recorder.watch(cpu);
    cpu.write_blob(program(7), HERE);
    await run(cpu, HERE);
    expect(recorder.pages).toHaveLength(1);
    recorded = recorder.pages[0]!;
});
afterEach(async () => {
    vi.restoreAllMocks();
    await Promise.all(emulators.splice(0).map(emulator => emulator.destroy()));
});
afterAll(() => rmSync(folder, { recursive: true }));

/** Resolves to the sum. */
async function run(cpu: BareCpu, at: number, { rounds = ROUNDS, sum = DATA, store = DATA + 16, byte = 0 } = {}) {
    cpu.write_blob(new Uint8Array(8), sum);
    cpu.reg32.set([0, rounds, 0, byte, 0x8000, 0, sum, store]);
    cpu.instruction_pointer[0] = at;
    cpu.in_hlt[0] = 0;
    while (!cpu.in_hlt[0]) {
        cpu.main_loop();
        await nextTask();
    }
    const result = new DataView(cpu.read_blob(sum, 8).slice().buffer);
    expect(result.getUint32(4, true)).toBe(rounds);
    return result.getUint32(0, true);
}

/** A VM with the program at THERE, whose precompiled code is loaded. */
async function installed(load: CodeSource["load"] = () => WebAssembly.compile(writeModule([recorded], 40_000))) {
    const { cpu, compilations } = await open();
    const loading = vi.fn(load);
    const installer = new Installer(cpu, hasher, [{ keys: [recorded.key], load: loading }]);
    cpu.write_blob(program(7), THERE);
    expect(loading).not.toHaveBeenCalled();
    await run(cpu, THERE, { rounds: 1 });
    return { cpu, compilations, installer, loading };
}

const untilPages = (cpu: BareCpu, installer: Installer, pages: number) =>
    expect.poll(() => (cpu.main_loop(), installer.pages), { timeout: 30_000 }).toBe(pages);

describe("precompiled code", () => {
    test("runs the same content at another address, so v86 compiles nothing", async () => {
        const { cpu, compilations, installer } = await installed();
        await untilPages(cpu, installer, 1);
        expect(await run(cpu, THERE)).toBe(sumOf(ROUNDS, 7));
        expect(compilations()).toBe(0);
    });

    test("that is added later serves a page that has already run, unless an earlier source has it", async () => {
        const { cpu } = await open();
        const installer = new Installer(cpu, hasher, []);
        cpu.write_blob(program(7), THERE);
        await run(cpu, THERE, { rounds: 1 });
        const load = () => WebAssembly.compile(writeModule([recorded], 40_000));
        const later = vi.fn(load);
        installer.add([{ keys: [recorded.key], load }]);
        installer.add([{ keys: [recorded.key], load: later }]);
        await untilPages(cpu, installer, 1);
        expect(await run(cpu, THERE)).toBe(sumOf(ROUNDS, 7));
        expect(later).not.toHaveBeenCalled();
    });

    test("takes the slow path for data that crosses pages", async () => {
        const { cpu, compilations, installer } = await installed();
        await untilPages(cpu, installer, 1);
        expect(await run(cpu, THERE, { sum: DATA - 2 })).toBe(sumOf(ROUNDS, 7));
        expect(compilations()).toBe(0);
    });

    test("is not used for a page that differs in one byte", async () => {
        const { cpu, compilations, installer } = await installed();
        await untilPages(cpu, installer, 1);
        cpu.write_blob(program(8), HERE);
        expect(await run(cpu, HERE)).toBe(sumOf(ROUNDS, 8));
        expect([installer.pages, compilations()]).toEqual([1, 1]);
    });

    test("is dropped when its page is written, and a copy of the page gets it back", async () => {
        const { cpu, compilations, installer } = await installed();
        cpu.write_blob(program(7), HERE);
        await run(cpu, HERE, { rounds: 1 });
        await untilPages(cpu, installer, 2);
        cpu.write_blob(program(9), THERE);
        expect(installer.pages).toBe(0);
        await untilPages(cpu, installer, 1);
        // v86 must not take the freed index for this module
        expect(await run(cpu, THERE)).toBe(sumOf(ROUNDS, 9));
        expect(await run(cpu, HERE)).toBe(sumOf(ROUNDS, 7));
        expect(compilations()).toBe(1);
    });

    test("stops at once when it changes its own page", async () => {
        const { cpu, installer } = await installed();
        await untilPages(cpu, installer, 1);
        expect(await run(cpu, THERE, { rounds: 100, store: THERE + ADDEND_AT, byte: 50 })).toBe(sumOf(100, 50));
    });

    test.each([
        ["cannot be fetched", () => Promise.reject(new Error("offline"))],
        ["is no file of ours", () => WebAssembly.compile(mergeModules(new Map([[5, recorded.module]]))[0]!)],
        ["names an index of v86's own", () => WebAssembly.compile(writeModule([recorded], FIRST_INDEX - 100))],
    ])("that %s is asked for once, and v86 compiles as usual", async (_, load) => {
        const warn = vi.spyOn(console, "warn").mockImplementation(() => undefined);
        const { cpu, compilations, installer, loading } = await installed(load);
        await expect.poll(() => warn.mock.calls.length, { timeout: 30_000 }).toBe(1);
        cpu.write_blob(program(7), HERE);
        expect(await run(cpu, HERE)).toBe(sumOf(ROUNDS, 7));
        expect([installer.pages, compilations(), loading.mock.calls.length]).toEqual([0, 1, 1]);
    });

    test("keeps each page's mode and entries", () => {
        const { flags, entries } = recorded;
        expect(readPages(new WebAssembly.Module(writeModule([recorded, recorded], FIRST_INDEX)))).toEqual([
            { index: FIRST_INDEX, flags, entries },
            { index: FIRST_INDEX + 1, flags, entries },
        ]);
    });

    test("is not made from a module that has another index than the one given", () => {
        expect(() => withIndex(recorded.module, recorded.index + 1, FIRST_INDEX)).toThrow("without its index");
    });
});

test("each index of v86's table is handed out once, also after it has compiled a page", async () => {
    const { cpu } = await open();
    cpu.write_blob(program(7), HERE);
    const compile = vi.spyOn(cpu, "codegen_finalize");
    await run(cpu, HERE);
    correctFreeIndexes(cpu);
    const indexes = [...new JitTables(cpu).freeIndexes(), ...compile.mock.calls.map(([index]) => index)];
    expect(indexes.sort((one, other) => one - other)).toEqual(Array.from({ length: 4067 }, (_, at) => at + 1));
});

describe("tuning", () => {
    const merged = () => mergeModules(new Map([[5, recorded.module]]))[0]!;
    function bodiesOf(module: Uint8Array): Uint8Array[] {
        const reader = new Reader(sectionsOf(module).get(SECTION.code)!.content);
        return Array.from({ length: reader.unsigned() }, () => reader.take(reader.unsigned()));
    }

    test("shares one lookup for each kind of access: reading and writing a word, writing a byte", () => {
        const [before, after] = [bodiesOf(merged()), bodiesOf(withSharedLookups(merged()))];
        expect(after).toHaveLength(before.length + 3);
        expect(after[0]!.length).toBeLessThan(before[0]!.length - 100);
    });

    test("hints that the branches past slow paths are taken", () => {
        const hinted = withBranchHints(merged());
        const [section] = WebAssembly.Module.customSections(
            new WebAssembly.Module(hinted),
            "metadata.code.branch_hint",
        );
        const reader = new Reader(new Uint8Array(section!));
        const imports = functionImports(sectionsOf(hinted).get(SECTION.import)!.content);
        expect([reader.unsigned(), reader.unsigned()]).toEqual([1, imports.length]);
        const [body] = bodiesOf(hinted);
        const hints = Array.from({ length: reader.unsigned() }, () => [
            body![reader.unsigned()],
            reader.byte(),
            reader.byte(),
        ]);
        const [likely, unlikely] = [
            [OP.brIf, 1, 1],
            [OP.if, 1, 0],
        ];
        // five plain accesses; `inc` reads, and writes back by the slow path only if it has read by it
        expect(hints.toSorted((one, other) => other[0]! - one[0]!)).toEqual([
            ...Array<number[]>(6).fill(likely),
            unlikely,
        ]);
    });
});
