// @debian gcc-multilib
/** A small library with libjvm's traits, prelinked and then run by the real loader. */
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { JVM_ADDRESS, prelink } from "../../../../src/image/builder/java/prelink";

const ABSOLUTE = `#include <stdio.h>
    int factor = 6;
    static const char *words[] = {"six", "seven"};
    int other(void);
    void show(int word) { printf("%s %d\\n", words[word], factor * other()); }`;

const INDEPENDENT = `#include <stdio.h>
    static volatile int seven = 7;
    __attribute__((visibility("hidden"))) int other(void) { printf("%d ", seven); return seven; }`;

/** The functions of HotSpot that thread-lookup.ts looks for. Its get_thread emits one byte, a nop. */
const ASSEMBLER = `__attribute__((tls_model("initial-exec"), used)) static __thread int thread;
    void set_thread(int value) { thread = value; }
    __asm__(".text; .type _ZN6Thread7currentEv, @function; _ZN6Thread7currentEv:"
        "mov %gs:0, %eax; add thread@gotntpoff(%ebx), %eax; ret; .size _ZN6Thread7currentEv, . - _ZN6Thread7currentEv");
    void emit(char **end, int byte) __asm__("_ZN9Assembler6prefixENS_6PrefixE");
    void emit(char **end, int byte) { *(*end)++ = byte; }
    void get_thread(char **end, int reg) __asm__("_ZN14MacroAssembler10get_threadE8Register");
    void get_thread(char **end, int reg) { __asm__(".fill 200, 1, 0x90"); emit(end, 0x90); }`;

const PROGRAM = `#include <stdio.h>
    #include <string.h>
    #include <sys/mman.h>
    void show(int), set_thread(int);
    void get_thread(char **end, int reg) __asm__("_ZN14MacroAssembler10get_threadE8Register");
    int main(void) {
        show(1);
        char *code = mmap(0, 4096, PROT_READ | PROT_WRITE | PROT_EXEC, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0), *end = code;
        memcpy(end, "\\x31\\xd2", 2), end += 2; // xor %edx, %edx
        get_thread(&end, 2);
        memcpy(end, "\\x89\\xd0\\xc3", 3); // mov %edx, %eax; ret
        set_thread(1234);
        printf("thread %d\\n", ((int (*)(void))code)());
        FILE *maps = fopen("/proc/self/smaps", "r");
        for (int letter; (letter = getc(maps)) != EOF;) putchar(letter);
    }`;

let scratch: string;
beforeEach(() => void (scratch = mkdtempSync(join(tmpdir(), "drydock-prelink-test-"))));
afterEach(() => rmSync(scratch, { recursive: true }));

const gcc = (source: string, ...flags: string[]) =>
    execFileSync("gcc", ["-m32", "-O1", "-fcf-protection=none", "-xc", "-", "-xnone", ...flags], {
        cwd: scratch,
        input: source,
    });

function library(binding: string): Buffer {
    gcc(ABSOLUTE, "-c", "-fno-pic", "-o", "absolute.o");
    gcc(INDEPENDENT + ASSEMBLER, "-shared", "-fPIC", "absolute.o", `-Wl,-z,${binding},-z,notext`, "-o", "libjvm.so");
    return readFileSync(join(scratch, "libjvm.so"));
}

function run() {
    const printed = execFileSync(join(scratch, "program"), { encoding: "utf8", env: { LD_LIBRARY_PATH: scratch } });
    const [, first] = /^(\w+)-.*libjvm\.so$/m.exec(printed)!;
    const [, copied] = / r-xp .*libjvm\.so$[^]*?^Anonymous: +(\d+)/m.exec(printed)!;
    return { lines: printed.split("\n", 2), address: parseInt(first!, 16), copiedKilobytes: Number(copied) };
}

test("the loader copies none of its code, and generated code reads its thread directly", () => {
    const bytes = library("now");
    gcc(PROGRAM, "libjvm.so", "-o", "program");
    expect(run()).toMatchObject({ lines: ["7 seven 42", "thread 0"], copiedKilobytes: 4 });

    prelink(bytes);
    writeFileSync(join(scratch, "libjvm.so"), bytes);
    expect(run()).toEqual({ lines: ["7 seven 42", "thread 1234"], address: JVM_ADDRESS, copiedKilobytes: 0 });
});

test("refuses a library with lazy binding", () => {
    expect(() => prelink(library("lazy"))).toThrow(/lazy binding/);
});
