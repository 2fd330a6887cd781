// @debian binutils-x86-64-linux-gnu
/** A region runs its calls within itself, but a guest's call need not return, or find its caller as it was. */
import { describe, expect, test } from "vitest";
import { Mode } from "../../../../src/machine/cpu/state";
import { ARENA, PAGE } from "./case";
import { assembly, in32Bits, inKernel, inUser, ScenarioMachine, VECTOR } from "./scenario";
import { ARENA_FRAMES, AT, bytesOf, EAGER } from "./test-machine";

describe.each([
    ["64-bit", inUser, "rsp"],
    ["32-bit", in32Bits, "esp"],
])("a call in %s code", (_, run, sp) => {
    test("returns through every level of a recursion", () => {
        const end = run(
            `mov ecx, 200; call sum; int3
            sum: jecxz done; dec ecx; call sum; inc ecx; add eax, ecx
            done: ret`,
        );
        expect(end).toMatchObject({ vector: VECTOR.bp, rax: BigInt((200 * 201) / 2) });
    });

    test("may return to another place, with the callee's flags", () => {
        const end = run(
            `mov ecx, 100
            again: call skip; inc ebx; adc eax, 0; loop again; int3
            skip: test cl, 3; jnz back; add dword ptr [${sp}], ${sp === "rsp" ? 2 : 1}; stc
            back: ret`,
        );
        expect(end).toMatchObject({ vector: VECTOR.bp, rax: 25n, rbx: 75n });
    });

    test("may overwrite the code that it returns to", () => {
        const end = run(
            `mov ecx, 1000
            again: call patch
            changed: add eax, 0x1000; loop again; int3
            patch: cmp ecx, 10; jne back; inc byte ptr [changed + 1]
            back: ret`,
        );
        expect(end).toMatchObject({ vector: VECTOR.bp, rax: BigInt(1000 * 0x1000 + 10) });
    });
});

test("calls nest deeper than an engine's stack could", () => {
    const code = assembly(
        `again: call callee; jmp again
        callee: inc eax; cmp eax, 100; jae abandon; ret
        abandon: mov rsp, STACK; cmp eax, 200000; jb again; int3`,
        Mode.User,
    );
    const scenario = new ScenarioMachine(EAGER);
    scenario.start(code, Mode.User);
    while (scenario.machine.cpu.run(10_000_000) === "running");
    expect(scenario.finish(code)).toMatchObject({ vector: VECTOR.bp, rax: 200_000n });
});

test("a call may return to the same page at another address", () => {
    const distance = 8 * PAGE;
    const end = inKernel(
        `mov ecx, 101
        again: call move
        back: lea rdx, [rip + back]; sub rdx, offset back; add rax, rdx; loop again; int3
        move: xor qword ptr [rsp], ${ARENA ^ (ARENA + distance)}; ret`,
        { prepare: ram => ram.set(bytesOf(ARENA_FRAMES[0]! | 5), AT.userTable + 8 * (distance / PAGE)) },
    );
    expect(end).toMatchObject({ vector: VECTOR.bp, rax: BigInt(51 * distance) });
});
