// @debian binutils-x86-64-linux-gnu
/** Paging, as Intel's third volume describes it. */
import { describe, expect, test } from "vitest";
import { ARENA, DATA, PAGE, READ_ONLY } from "./case";
import { handling, in32Bits, inKernel, inUser, VECTOR, type End, type Setup } from "./scenario";
import { ARENA_FRAMES, AT, bytesOf, KERNEL, NO_EXECUTE } from "./test-machine";

const [PRESENT, WRITABLE, USER, ACCESSED, DIRTY, LARGE, GLOBAL] = [1n, 2n, 4n, 0x20n, 0x40n, 0x80n, 0x100n];
const ERROR = { present: 1, write: 2, user: 4, reserved: 8, fetch: 16 };

/** An address with tables of its own below the PML4, and the entries that lead to it. */
const FAR = 1n << 39n;
const TABLES = [0xc000, 0xd000, 0xe000];
const ENTRIES = [AT.pml4 + 8, ...TABLES];
const [FRAME, OTHER_FRAME] = [ARENA_FRAMES[2]!, ARENA_FRAMES[3]!];
const LEVELS = [0, 1, 2, 3];

const mapping = (change: (entry: bigint, level: number) => bigint = entry => entry): Setup => ({
    prepare: ram =>
        [...TABLES, FRAME].forEach((next, level) =>
            ram.writeBigUInt64LE(change(BigInt(next | 7), level), ENTRIES[level]),
        ),
});
const changing = (at: number, bits: bigint): Setup => mapping((entry, level) => (level === at ? entry ^ bits : entry));

const access = (instruction: string): string => `mov rbx, ${FAR + 8n}; access: ${instruction}; int3; done:`;
const [READ, WRITE, FETCH] = [access("mov al, [rbx]"), access("mov [rbx], al"), access("jmp rbx")];
const pageFault = (errorCode: number): Partial<End> => ({ vector: VECTOR.pf, errorCode, cr2: FAR + 8n });

describe.each(LEVELS)("an entry at level %i", level => {
    test("that is not present refuses every access, and the error code says which it was", () => {
        const absent = changing(level, PRESENT);
        expect(inKernel(READ, absent)).toMatchObject({ ...pageFault(0), at: "access" });
        expect(inUser(WRITE, absent)).toMatchObject(pageFault(ERROR.user | ERROR.write));
        expect(inUser(FETCH, absent)).toMatchObject({
            ...pageFault(ERROR.user | ERROR.fetch),
            at: (FAR + 8n).toString(16),
        });
    });

    test("that is read-only refuses writes, and the kernel's only with CR0.WP", () => {
        const readOnly = changing(level, WRITABLE);
        const unprotected = { ...readOnly, state: { cr0: bytesOf(0x8000_0033) } };
        expect(inUser(READ, readOnly).at).toBe("done");
        expect(inUser(WRITE, unprotected)).toMatchObject(pageFault(ERROR.present | ERROR.user | ERROR.write));
        expect(inKernel(WRITE, readOnly)).toMatchObject(pageFault(ERROR.present | ERROR.write));
        expect(inKernel(WRITE, unprotected).at).toBe("done");
    });

    test("can keep a page from user mode, or from being run", () => {
        expect(inUser(READ, changing(level, USER))).toMatchObject(pageFault(ERROR.present | ERROR.user));
        expect(inKernel(WRITE, changing(level, USER)).at).toBe("done");
        expect(inKernel(FETCH, changing(level, NO_EXECUTE))).toMatchObject(pageFault(ERROR.present | ERROR.fetch));
    });

    test("must not have an address beyond the physical ones", () => {
        expect(inKernel(READ, changing(level, 1n << 45n))).toMatchObject(pageFault(ERROR.present | ERROR.reserved));
        expect(inKernel(READ, changing(level, 1n << 55n)).at).toBe("done");
    });
});

test("there are no pages of 1 GB, as CPUID says", () => {
    expect(inKernel(READ, changing(1, LARGE))).toMatchObject(pageFault(ERROR.present | ERROR.reserved));
});

describe("accessed and dirty bits", () => {
    const marks = ({ ram }: End): bigint[] => ENTRIES.map(at => ram.readBigUInt64LE(at) & (ACCESSED | DIRTY));

    test("a read marks every level as accessed, and a later write marks the page as dirty", () => {
        expect(marks(inUser(READ, mapping()))).toEqual([ACCESSED, ACCESSED, ACCESSED, ACCESSED]);
        const end = inUser(access("mov al, [rbx]; mov [rbx], al"), mapping());
        expect(marks(end)).toEqual([ACCESSED, ACCESSED, ACCESSED, ACCESSED | DIRTY]);
    });

    test("a refused write leaves the page clean", () => {
        expect(marks(inUser(WRITE, changing(3, WRITABLE)))[3]! & DIRTY).toBe(0n);
    });

    test("a page that was cleaned and flushed becomes dirty again", () => {
        const clean = `and byte ptr [rsi], ~${DIRTY}; invlpg [rbx]`;
        const end = inKernel(
            `mov rsi, KERNEL + ${ENTRIES[3]}; ${access(`mov [rbx], al; ${clean}; mov [rbx], al`)}`,
            mapping(),
        );
        expect(marks(end)[3]).toBe(ACCESSED | DIRTY);
    });
});

describe("an access across two pages", () => {
    test.each([inUser, in32Bits])("writes nothing if the second refuses it, and CR2 names that one", run => {
        const end = run("mov dword ptr [READ_ONLY - 2], -1");
        expect(end).toMatchObject({ vector: VECTOR.pf, cr2: BigInt(ARENA + READ_ONLY) });
        expect(end.ram.readUInt16LE(OTHER_FRAME + PAGE - 2)).toBe(0);
    });

    test("is also how an instruction can fault", () => {
        const end = inUser(`jmp last; .org ${DATA - 2}; last: .byte 0xb8, 0`);
        const errorCode = ERROR.present | ERROR.user | ERROR.fetch;
        expect(end).toMatchObject({ vector: VECTOR.pf, at: "last", errorCode, cr2: BigInt(ARENA + DATA) });
        expect(inUser(`jmp last; .org ${DATA - 2}; last: ud2`).vector).toBe(VECTOR.ud);
    });
});

test("an address that is not canonical raises #GP", () => {
    const end = inUser("mov rbx, 1 << 47; access: mov al, [rbx]");
    expect(end).toMatchObject({ vector: VECTOR.gp, errorCode: 0, at: "access", cr2: 0n });
});

test("a string instruction resumes where it faulted", () => {
    const end = inUser(
        `mov edi, READ_ONLY - 5; mov ecx, 9; mov al, 7; rep stosb; mov eax, [READ_ONLY]; int3
        handler: mov r8, rcx; mov rbx, KERNEL + userTable; or byte ptr [rbx + 32], 2; add rsp, 8; iretq`,
        {
            prepare: (ram, labels) => (
                ram.fill(0, ARENA_FRAMES[4], ARENA_FRAMES[4]! + 8),
                handling(VECTOR.pf).prepare!(ram, labels)
            ),
        },
    );
    expect(end).toMatchObject({ vector: VECTOR.bp, r8: 4n, rcx: 0n, rax: 0x0707_0707n });
});

test("beyond RAM, memory reads as ones and ignores writes", () => {
    const beyond = mapping((entry, level) => (level === 3 ? (1n << 32n) | 7n : entry));
    const end = inUser(access("mov qword ptr [rbx], 5; xchg rax, [rbx]; mov rdx, [rbx]"), beyond);
    expect(end).toMatchObject({ at: "done", rax: 2n ** 64n - 1n, rdx: 2n ** 64n - 1n });
});

describe("the TLBs", () => {
    /** Reads through an entry, points it at another frame, flushes, and returns what a read then finds. */
    function afterFlush(flush: string, bits: bigint): bigint {
        const source = `mov byte ptr [DATA], 1; mov byte ptr [DATA + ${PAGE}], 2
            mov rbx, ${FAR}; mov al, [rbx]
            mov rsi, KERNEL + ${ENTRIES[3]}; mov qword ptr [rsi], ${BigInt(OTHER_FRAME | 7) | bits}
            ${flush}; movzx eax, byte ptr [rbx]`;
        return inKernel(source, changing(3, bits)).rax;
    }
    const RELOAD_CR3 = "mov rdx, cr3; mov cr3, rdx";

    test("lose a page by INVLPG or a write to CR3", () => {
        expect([afterFlush("invlpg [rbx + 100]", 0n), afterFlush(RELOAD_CR3, 0n)]).toEqual([2n, 2n]);
    });

    test("keep a global page through a write to CR3, but not through INVLPG or a change of CR4.PGE", () => {
        const flushes = [RELOAD_CR3, "invlpg [rbx]", "mov rdx, cr4; btc rdx, 7; mov cr4, rdx"];
        expect(flushes.map(flush => afterFlush(flush, GLOBAL))).toEqual([1n, 2n, 2n]);
    });

    test("lose all of a large page when INVLPG names any part of it", () => {
        const large = mapping((entry, level) => (level === 2 ? LARGE | GLOBAL | 7n : entry));
        const end = inKernel(
            `mov rbx, ${FAR}; mov [rbx + ${FRAME}], al; mov rsi, KERNEL + ${ENTRIES[2]}; mov qword ptr [rsi], 0
            invlpg [rbx + 0x1ff000]; access: mov [rbx + ${FRAME}], al`,
            large,
        );
        expect(end).toMatchObject({ vector: VECTOR.pf, at: "access", cr2: FAR + BigInt(FRAME) });
    });

    test("do not let user mode use what the kernel has used", () => {
        const end = inKernel(`mov rbx, KERNEL; mov al, [rbx]
            push data; push STACK; push 2; push code64; push offset access; iretq; access: mov al, [rbx]`);
        expect(end).toMatchObject({
            vector: VECTOR.pf,
            at: "access",
            cr2: KERNEL,
            errorCode: ERROR.present | ERROR.user,
        });
    });

    test("let translated code follow a new mapping of its page, and run at another address", () => {
        const end = inKernel(
            `mov rbx, ${FAR}; mov rsi, KERNEL + ${ENTRIES[3]}; mov ecx, 5
            again: mov qword ptr [rsi], ${ARENA_FRAMES[1]! | 7}; invlpg [rbx]; call rbx; mov r8, rdx; call routine
            mov qword ptr [rsi], ${FRAME | 7}; mov byte ptr [DATA], 0xc3; invlpg [rbx]; call rbx; loop again; int3
            .org ${PAGE}; routine: lea rdx, [rip + routine]; inc eax; ret`,
            mapping(),
        );
        expect(end).toMatchObject({ vector: VECTOR.bp, rax: 10n, r8: FAR, rdx: BigInt(ARENA + PAGE) });
    });
});
