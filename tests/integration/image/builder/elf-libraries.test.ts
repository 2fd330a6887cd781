// @debian gcc-multilib
/** The shared libraries that the builder writes or changes must work with the real loader. */
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { dataLibrary } from "../../../../src/image/builder/formats/data-library";
import { ElfFile } from "../../../../src/image/builder/formats/elf-file";
import { relink } from "../../../../src/image/builder/node/relink";

let scratch: string;
beforeEach(() => void (scratch = mkdtempSync(join(tmpdir(), "drydock-elf-test-"))));
afterEach(() => rmSync(scratch, { recursive: true }));

function compile(output: string, source: string, ...flags: string[]): Buffer {
    writeFileSync(join(scratch, "source.c"), source);
    execFileSync("gcc", ["-m32", "-O1", "-o", output, "source.c", ...flags], { cwd: scratch });
    return readFileSync(join(scratch, output));
}

const runProgram = (): string =>
    execFileSync(join(scratch, "program"), { encoding: "utf8", env: { LD_LIBRARY_PATH: scratch } });

test("a program finds the aligned data of a library that has nothing else", () => {
    const data = Buffer.from(`${"x".repeat(5000)}end\0`);
    writeFileSync(join(scratch, "libdata.so.1"), dataLibrary("libdata.so.1", "table", data));
    const source = `#include <stdio.h>
        extern const char table[];
        int main(void) { printf("%s %d", table + 5000, (int)table % 16); }`;
    compile("program", source, "libdata.so.1");
    expect(runProgram()).toBe("end 0");
});

describe("relinking", () => {
    // The operands of the instruction in `decoy` look like a call to the PLT entry of `part`.
    const LIBRARY = `#include <stdio.h>
        int factor = 6, values[] = {0, 7}, *second = &values[1];
        int part(void) { return factor; }
        int replaced(void) __asm__("_ZN4node15SnapshotBuilder23GetEmbeddedSnapshotDataEv");
        int replaced(void) { return 0; }
        void show(void) { printf("%d %d", part() * *second, replaced()); }
        __asm__(".text; .globl decoy; .type decoy, @function; decoy: .byte 0x81; call part@PLT; ret; .size decoy, . - decoy");`;
    const PROGRAM = `#include <link.h>
        #include <string.h>
        unsigned libnode_got;
        void show(void);
        int part(void) { return 0; }
        int replaced(void) __asm__("_ZN4node15SnapshotBuilder23GetEmbeddedSnapshotDataEv");
        int replaced(void) { return 1; }
        static void find_got(void) {
            for (struct link_map *library = _r_debug.r_map; library; library = library->l_next)
                if (strstr(library->l_name, "/libnode.so"))
                    for (Elf32_Dyn *entry = library->l_ld; entry->d_tag; entry++)
                        if (entry->d_tag == DT_PLTGOT) libnode_got = entry->d_un.d_ptr;
        }
        __attribute__((section(".preinit_array"), used)) static void (*first)(void) = find_got;
        int main(void) { show(); }`;
    const library = (binding: string): Buffer =>
        compile("libnode.so", LIBRARY, "-shared", "-fPIC", "-fcf-protection=none", `-Wl,-z,${binding}`);

    test("binds a library to its own symbols, except the one that the program replaces", () => {
        const bytes = library("now");
        const program = compile("program", PROGRAM, "-no-pie", "-rdynamic", "libnode.so");
        expect(runProgram()).toBe("0 1");

        const elf = new ElfFile(bytes);
        const decoy = () => bytes.toString("hex", elf.offsetOf(elf.addressOf("decoy"))).slice(0, 14);
        const before = decoy();
        expect(relink(bytes, new ElfFile(program).addressOf("libnode_got"))).toMatchObject({ calls: 1 });
        writeFileSync(join(scratch, "libnode.so"), bytes);
        expect(runProgram()).toBe("42 1");
        expect(decoy()).toBe(before);
    });

    test("refuses a library with lazy binding", () => {
        expect(() => relink(library("lazy"), 0)).toThrow(/lazy binding/);
    });
});
