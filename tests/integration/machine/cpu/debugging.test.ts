// @debian binutils-x86-64-linux-gnu
/** Single steps and the debug registers, as Intel's third volume describes them. */
import { describe, expect, test } from "vitest";
import { FLAG, handling, inKernel, inUser, iretTo, VECTOR } from "./scenario";
import { SELECTORS } from "./test-machine";

describe("a debugger", () => {
    const SINGLE_STEP = 0x4000;
    const STEP = `push ${FLAG.tf}; popf`;
    /** Sets DR1. `kind`: the LEN and R/W fields. */
    const watch = (address: string, kind: number): string =>
        `mov eax, ${address}; mov dr1, rax; mov eax, ${(kind << 20) | 4}; mov dr7, rax`;
    const COUNTING = "handler: inc r8; iretq";

    test("gets a trap after each instruction, from the one after POPF", () => {
        expect(inUser(`${STEP}; jmp there; nop; there: nop`)).toMatchObject({
            vector: VECTOR.db,
            at: "there",
            dr6: SINGLE_STEP,
        });
        const loop = `mov ecx, 20; ${STEP}; again: nop; loop again; push 0; popf; nop; int3; ${COUNTING}`;
        expect(inUser(loop, handling(VECTOR.db)).r8).toBe(42n);
    });

    test("steps through the elements of a string, and gets a fault instead of the trap", () => {
        const end = inUser(`mov edi, DATA; mov ecx, 9; ${STEP}; here: rep stosb`);
        expect(end).toMatchObject({ vector: VECTOR.db, at: "here", rcx: 8n });
        expect(inUser(`${STEP}; here: div ecx`)).toMatchObject({ vector: VECTOR.de, at: "here", dr6: 0 });
    });

    test("stops before the instruction at a breakpoint, and passes it once with RF", () => {
        const source = `${watch("offset here", 0)}; mov ecx, 3; again: nop; here: inc ebx; loop again; int3`;
        expect(inKernel(source)).toMatchObject({ vector: VECTOR.db, at: "here", rbx: 0n, dr6: 2 });
        const resuming = `handler: or dword ptr [rsp + 16], ${FLAG.rf}; inc r8; iretq`;
        expect(inKernel(`${source}; ${resuming}`, handling(VECTOR.db))).toMatchObject({ rbx: 3n, r8: 3n });
    });

    test("finds RF clear again after one instruction", () => {
        const end = inKernel(`${iretTo(SELECTORS.code64, "there", FLAG.rf)}; .org 4096; there: nop; nop; int3`);
        expect(end.flags & FLAG.rf).toBe(0);
    });

    test.each([
        ["a write", 0b1101, "mov [DATA + 11], al", true],
        ["a write that overlaps", 0b1101, "mov [DATA + 1], rax", true],
        ["a write beside it", 0b1101, "mov [DATA + 12], al; mov [DATA], rax", false],
        ["a read of what is watched for writes", 0b1101, "mov al, [DATA + 8]", false],
        ["a read", 0b1011, "mov al, [DATA + 15]", true],
    ])("a watchpoint and %s", (_, kind, access, traps) => {
        const end = inKernel(`${watch("DATA + 8", kind)}; ${access}; next: ud2`);
        expect(end).toMatchObject({ vector: traps ? VECTOR.db : VECTOR.ud, at: "next", dr6: traps ? 2 : 0 });
    });

    test("reads the fixed bits of DR6 and DR7", () => {
        expect(inKernel("mov dr6, rax; mov dr7, rax; mov rbx, dr6; mov rcx, dr7")).toMatchObject({
            rbx: 0xffff_0ff0n,
            rcx: 0x400n,
        });
    });
});
