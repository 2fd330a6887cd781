// @debian binutils-x86-64-linux-gnu
/** What only a kernel sees, as Intel's and AMD's manuals describe it. */
import { describe, expect, test } from "vitest";
import { Mode } from "../../../../src/machine/cpu/state";
import { Model } from "../../../../src/machine/cpu/system/cpuid";
import { ARENA, DATA } from "./case";
import {
    assembly,
    FLAG,
    handling,
    in32Bits,
    inKernel,
    inUser,
    iretTo,
    ScenarioMachine,
    setGate,
    STACK,
    VECTOR,
    type Setup,
} from "./scenario";
import { ARENA_FRAMES, AT, bytesOf, EAGER, KERNEL, numberOf, SELECTORS, wordsOf } from "./test-machine";

const { kernelCode, kernelData, code32, code64, data } = SELECTORS;
const RAISE = "out INTERRUPT_PORT, al";
const writeMsr = (number: number, low: string, high = "0"): string =>
    `mov ecx, ${number}; mov eax, ${low}; mov edx, ${high}; wrmsr`;
const withGateByte = (type: number, ...vectors: number[]): Setup => ({
    prepare: ram => vectors.forEach(vector => (ram[AT.idt + 16 * vector + 5] = type)),
});

describe("an interrupt", () => {
    test("waits for IF, and then for one more instruction", () => {
        const end = inKernel(`${RAISE}; nop; sti; inc ebx; next: inc ebx`);
        expect(end).toMatchObject({ vector: VECTOR.device, at: "next", rbx: 1n });
        expect(inKernel(`${RAISE}; sti; cli; nop; int3; done:`).at).toBe("done");
    });

    test("comes at once after POPF or IRET has set IF", () => {
        expect(inKernel(`${RAISE}; push ${FLAG.if}; popf; next: nop`)).toMatchObject({
            vector: VECTOR.device,
            at: "next",
        });
        const end = inKernel(`${RAISE}; ${iretTo(code32, "next", FLAG.if)}; next: nop`);
        expect(end).toMatchObject({ vector: VECTOR.device, at: "next", cs: code32 });
    });

    test("is not lost between STI and HLT", () => {
        expect(inKernel(`${RAISE}; sti; hlt; next:`)).toMatchObject({ vector: VECTOR.device, at: "next" });
        expect([inKernel("sti; hlt").activity, inKernel(`${RAISE}; hlt`).activity]).toEqual(["waiting", "stopped"]);
    });

    test.each([
        ["a halt", "sti; nop; here: hlt; .set after, .", "after"],
        ["a translated loop", "sti; nop; here: jmp here", "here"],
        ["a long string instruction", "sti; again: mov esi, DATA; mov ecx, 8000; here: rep lodsb; jmp again", "here"],
    ])("ends %s", (_, source, at) => {
        const code = assembly(source, Mode.Kernel);
        const scenario = new ScenarioMachine(EAGER);
        scenario.start(code, Mode.Kernel);
        for (let slice = 0; slice < 10; slice++) scenario.machine.cpu.run(100);
        scenario.machine.cpu.requestInterrupt(true);
        expect(scenario.finish(code)).toMatchObject({ vector: VECTOR.device, at });
    });

    test("from user mode takes RSP0 and a null SS, and from the kernel aligns the present stack", () => {
        const source =
            "push rax; int 0x80; next: handler: mov rbx, rsp; mov ecx, ss; mov edx, cs; mov rsi, [rsp + 24]; hlt";
        const setup = handling(0x80, 0xee);
        const common = { rdx: BigInt(kernelCode), rsi: BigInt(STACK - 8) };
        expect(inUser(source, setup)).toMatchObject({ ...common, rbx: KERNEL + BigInt(AT.stackTop - 40), rcx: 0n });
        expect(inKernel(source, setup)).toMatchObject({ ...common, rbx: BigInt(STACK - 56), rcx: BigInt(kernelData) });
    });

    test("takes the stack that its gate names", () => {
        const prepare: Setup["prepare"] = (ram, { handler }) => {
            setGate(ram, 0x80, handler!, 0x8e, 7);
            ram.set(bytesOf(STACK - 0x100), AT.tss + 84);
        };
        expect(inKernel("int 0x80; handler: hlt", { prepare }).rsp).toBe(BigInt(STACK - 0x100 - 40));
    });

    test("clears NT, and IF unless its gate is a trap gate", () => {
        const source = `push ${FLAG.nt | FLAG.df | FLAG.cf}; popf; int 0x80; handler: pushf; pop rax; hlt`;
        const flags = [0xee, 0xef].map(type => Number(inUser(source, handling(0x80, type)).rax));
        expect(flags).toEqual([0, FLAG.if].map(flag => flag | FLAG.df | FLAG.cf | 2));
    });

    test("by INT needs a gate that exists and allows it", () => {
        const refused = { at: "here", errorCode: 8 * 0x80 + 2 };
        expect(inUser("here: int 0x80")).toMatchObject({ ...refused, vector: VECTOR.gp });
        expect(inUser("here: int 0x80", withGateByte(0x6e, 0x80))).toMatchObject({ ...refused, vector: VECTOR.np });
        expect(inKernel("here: int 0x80", withGateByte(0x8c, 0x80))).toMatchObject({ ...refused, vector: VECTOR.gp });
        const state = { idtLimit: wordsOf(16 * 0x80 + 14) };
        expect(inKernel("here: int 0x80", { state })).toMatchObject({ ...refused, vector: VECTOR.gp });
        expect(in32Bits("into; mov al, 127; inc al; into; next:")).toMatchObject({ vector: VECTOR.of, at: "next" });
    });
});

describe("a fault while one is delivered", () => {
    const absent = (...vectors: number[]): Setup => withGateByte(0x0e, ...vectors);

    test("is delivered in turn after a benign one, with the EXT bit", () => {
        expect(inUser("here: ud2", absent(VECTOR.ud))).toMatchObject({
            vector: VECTOR.np,
            at: "here",
            errorCode: 8 * 6 + 3,
        });
    });

    test.each([
        ["div ecx", VECTOR.de],
        ["hlt", VECTOR.gp],
        ["mov al, [0]", VECTOR.pf],
    ])("is a double fault after %s", (source, vector) => {
        expect(inUser(source, absent(vector))).toMatchObject({ vector: VECTOR.df, errorCode: 0 });
    });

    test("is a page fault if the stack is missing, and a double fault if it is missing for that too", () => {
        const onOwnStack = (...vectors: number[]): Setup => ({
            prepare: ram => vectors.forEach(vector => (ram[AT.idt + 16 * vector + 4] = 0)),
        });
        const source = "mov esp, 0x1000; div ecx";
        expect(inKernel(source, onOwnStack(VECTOR.de))).toMatchObject({
            vector: VECTOR.pf,
            errorCode: 2,
            rsp: 0x1000n,
        });
        expect(inKernel(source, onOwnStack(VECTOR.de, VECTOR.pf)).vector).toBe(VECTOR.df);
    });

    test("shuts the CPU down after a double fault, and leaves nothing for the next start", () => {
        const source = `push ${FLAG.tf}; popf; hlt`;
        expect(inUser(source, absent(VECTOR.gp, VECTOR.df)).activity).toBe("triple-fault");
        expect(inUser("nop; int3; done:").at).toBe("done");
        expect(inKernel(`lidt [DATA]; ${RAISE}; sti; nop; nop`).activity).toBe("triple-fault");
    });
});

describe("SYSCALL and SYSRET", () => {
    const prepared = (
        lstar: string,
        cstar: string,
    ): string => `${writeMsr(0xc000_0081, "0", `code32 << 16 | kernelCode`)}
        ${writeMsr(0xc000_0082, `offset ${lstar}`)}; ${writeMsr(0xc000_0083, `offset ${cstar}`)}
        ${writeMsr(0xc000_0084, String(FLAG.if | FLAG.df | FLAG.tf | FLAG.cf))}`;

    test.each([
        { code: code64, entries: ["entry", "wrong"], back: "sysretq" },
        { code: code32, entries: ["wrong", "entry"], back: "sysretd" },
    ])("lead from and to the code segment $code", ({ code, entries: [lstar, cstar], back }) => {
        const flags = FLAG.if | FLAG.df | FLAG.zf | FLAG.cf | 2;
        const end = inKernel(`${prepared(lstar!, cstar!)}; ${iretTo(code, "user", flags)}
            user: syscall; next: ud2; wrong: int3
            entry: pushf; pop rax; mov ebx, cs; mov edx, ss; mov rsi, rsp; ${back}`);
        expect(end).toMatchObject({ vector: VECTOR.ud, at: "next", cs: code, ss: data, flags, r11: BigInt(flags) });
        const inside = { rax: FLAG.zf | 2, rbx: kernelCode, rdx: kernelData, rsi: STACK - 64 };
        expect([end.rax, end.rbx, end.rdx, end.rsi].map(Number)).toEqual(Object.values(inside));
    });

    test("do not trap in the kernel while a program is stepped", () => {
        const source = `${prepared("entry", "entry")}; ${iretTo(code64, "user", FLAG.tf)}; user: syscall; entry: nop; int3; done:`;
        expect(inKernel(source)).toMatchObject({ at: "done", r11: BigInt(FLAG.tf | 2) });
    });

    test("need EFER.SCE, and SYSRET the kernel", () => {
        const state = { efer: bytesOf(0xd00) };
        const ends = [
            inUser("syscall", { state }),
            inKernel("sysretq", { state }),
            inUser("sysretq"),
            in32Bits("sysenter"),
        ];
        expect(ends.map(end => end.vector)).toEqual([VECTOR.ud, VECTOR.ud, VECTOR.gp, VECTOR.ud]);
    });
});

describe("far transfers", () => {
    // INC EAX and NOP in 32-bit code, but one NOP in 64-bit code
    const COUNT_IF_32_BITS = ".byte 0x40, 0x90";

    test.each([
        [kernelCode, kernelData, 0n],
        [code64, data, 0n],
        [code32, data, 1n],
    ])("IRET goes from the kernel to the code segment %i", (cs, ss, rax) => {
        const flags = FLAG.iopl | FLAG.if | FLAG.zf | 2;
        const end = inKernel(`${iretTo(cs, "there", flags, ss)}; there: pushf; ${COUNT_IF_32_BITS}; popf; ud2`);
        expect(end).toMatchObject({ vector: VECTOR.ud, cs, ss, rax, flags, rsp: BigInt(STACK - 64) });
    });

    test("user mode gains no privilege by them", () => {
        const attempts = [
            iretTo(kernelCode, "there", 2, kernelData),
            "push kernelCode; push offset there; retfq",
            "push kernelCode | 3; push offset there; retfq",
            "mov word ptr [DATA + 4], kernelCode; jmp fword ptr [DATA]",
        ];
        for (const attempt of attempts)
            expect(inUser(`${attempt}; there:`)).toMatchObject({
                vector: VECTOR.gp,
                errorCode: kernelCode,
                cs: code64,
            });
        expect(inUser(`${iretTo(code64, "there", FLAG.iopl)}; there: ud2`).flags).toBe(FLAG.if | 2);
        expect(inUser(`push ${FLAG.iopl}; popf`).flags).toBe(FLAG.if | 2);
    });

    test.each([
        ["a data segment as CS", iretTo(data, "there"), data & ~3],
        ["the kernel's stack segment", iretTo(code64, "there", 2, kernelData), kernelData],
        ["a null stack segment", iretTo(code64, "there", 2, 0), 0],
        ["a nested task", `push ${FLAG.nt}; popf; ${iretTo(code64, "there")}`, 0],
        ["an address that is not canonical", "push data; push 0; push 2; push code64; bts rax, 47; push rax; iretq", 0],
    ])("IRET refuses %s, and changes nothing", (_, source, errorCode) => {
        const end = inKernel(`${source}; there:`);
        expect(end).toMatchObject({
            vector: VECTOR.gp,
            errorCode,
            cs: kernelCode,
            ss: kernelData,
            rsp: BigInt(STACK - 40),
        });
    });

    test("32-bit code calls 64-bit code, and the same bytes mean something else there", () => {
        const end = in32Bits(`mov ecx, 9; again: lcall code64, offset there; call shared; loop again; int3
            there: call shared; retf; shared: ${COUNT_IF_32_BITS}; ret`);
        expect(end).toMatchObject({ vector: VECTOR.bp, cs: code32, rax: 9n, rsp: BigInt(STACK) });
    });

    test("the flags of a 64-bit comparison last into 32-bit code", () => {
        const end = inUser(
            `bts rbx, 40; push code32; push offset there; cmp rbx, 0; retfq; .org 4096; there: setne al`,
        );
        expect(end).toMatchObject({ cs: code32, rax: 1n });
    });

    test("RETF to user mode takes the stack from the frame, and IRET in 32-bit code leaves it", () => {
        const end = inKernel("push data; push STACK - 64; push 0; push code32; push offset there; retfq 8; there:");
        expect(end).toMatchObject({ vector: VECTOR.bp, cs: code32, ss: data, rsp: BigInt(STACK - 56) });
        expect(in32Bits("pushf; push cs; push offset there; iret; there: ud2")).toMatchObject({
            at: "there",
            rsp: BigInt(STACK),
        });
    });
});

describe("segments", () => {
    const SELECTOR = 0x63;
    /** A segment of 32-bit data that starts at DATA. `type`: the descriptor's sixth byte. */
    const descriptor = (type: number): bigint => 0x1040_0000_2000_0fffn | (BigInt(type) << 40n);
    const withSegment = (type: number): Setup => ({
        prepare: ram => ram.writeBigUInt64LE(descriptor(type), AT.gdt + (SELECTOR & ~7)),
    });

    test.each([inUser, in32Bits])("FS and GS take their base from a descriptor", run => {
        const source = `mov dword ptr [DATA + 4], 7; mov eax, ${SELECTOR}; mov gs, eax; push gs; pop fs; mov ebx, gs:[4]; mov ecx, fs:[4]`;
        expect(run(source, withSegment(0xf3))).toMatchObject({ vector: VECTOR.bp, rbx: 7n, rcx: 7n });
    });

    test.each([
        ["the kernel's", "fs", 0x93, VECTOR.gp],
        ["an absent one", "fs", 0x73, VECTOR.np],
        ["an absent one", "ss", 0x73, VECTOR.ss],
        ["a read-only one", "ss", 0xf1, VECTOR.gp],
        ["unreadable code", "fs", 0xf9, VECTOR.gp],
        ["a system segment", "fs", 0xe2, VECTOR.gp],
    ])("user mode cannot load %s into %s", (_, register, type, vector) => {
        const end = in32Bits(`push ${SELECTOR}; here: pop ${register}`, withSegment(type));
        expect(end).toMatchObject({ vector, at: "here", errorCode: SELECTOR & ~3, rsp: BigInt(STACK - 4) });
    });

    test("a selector must lie within its table, which may be the LDT", () => {
        expect(inUser("mov eax, 0x83; mov fs, eax")).toMatchObject({ vector: VECTOR.gp, errorCode: 0x80 });
        const prepare: Setup["prepare"] = ram => {
            ram.set(bytesOf(0x8200_7400_000fn, KERNEL >> 32n), AT.gdt + 0x50);
            ram.set(bytesOf(descriptor(0xf3)), 0x7408);
        };
        const end = inKernel(
            "mov eax, 0x50; lldt ax; sldt ebx; mov al, 0xf; mov fs, eax; rdfsbase rcx; mov al, 0x17; mov fs, eax",
            { prepare },
        );
        expect(end).toMatchObject({ vector: VECTOR.gp, errorCode: 0x14, rbx: 0x50n, rcx: BigInt(ARENA + DATA) });
    });

    test("LSL, LAR, VERR and VERW report what the privilege level may see", () => {
        const source = `mov eax, ${SELECTOR}; lsl ebx, eax; lar ecx, eax; verr ax; setz dl; verw ax; setz dh`;
        expect(inUser(source, withSegment(0xf1))).toMatchObject({ rbx: 0xfffn, rcx: 0x40_f100n, rdx: 1n });
        expect(inUser(source, withSegment(0x93))).toMatchObject({ rbx: 0n, rcx: 0n, rdx: 0n });
    });

    test("SWAPGS exchanges the base with an MSR, and a base must be canonical", () => {
        const end = inKernel(
            `${writeMsr(0xc000_0102, "5", "6")}; swapgs; rdgsbase rbx; rdmsr; mov esi, eax; mov edx, 0x8000; here: wrmsr`,
        );
        expect(end).toMatchObject({ vector: VECTOR.gp, at: "here", rbx: 0x6_0000_0005n, rsi: 0x1000n });
    });
});

describe("user mode", () => {
    test.each([
        ...[
            "hlt",
            "cli",
            "sti",
            "in al, 1",
            "out dx, al",
            "insb",
            "rdmsr",
            "wrmsr",
            "swapgs",
            "xsetbv",
            "clts",
            "wbinvd",
        ],
        ...[
            "mov rax, cr3",
            "mov cr3, rax",
            "mov dr7, rax",
            "lgdt [DATA]",
            "lidt [DATA]",
            "ltr ax",
            "lldt ax",
            "invlpg [0]",
        ],
    ])("may not run %s", instruction => {
        expect(inUser(`here: ${instruction}`)).toMatchObject({
            vector: VECTOR.gp,
            errorCode: 0,
            at: "here",
            ports: [],
        });
    });

    test("reaches ports with IOPL 3", () => {
        const source =
            "mov dx, 0x3f8; in ax, dx; out 7, al; mov edi, DATA; mov ecx, 2; rep insd; mov esi, DATA + 2; outsw";
        const { ports } = inUser(source, { state: { controlFlags: wordsOf(FLAG.iopl) } });
        expect(ports.map(access => access.join())).toEqual(["1016,2", "7,1,120", "1016,4", "1016,4", "1016,2,4660"]);
    });

    test("reads the time stamp counter unless CR4.TSD is set", () => {
        expect(inUser("rdtscp", { state: { tscAux: bytesOf(3) } })).toMatchObject({ rdx: 1n, rax: 2n, rcx: 3n });
        const state = { cr4: bytesOf(0x5_06a4) };
        const ends = [inUser("rdtsc", { state }), inUser("rdtscp", { state }), inKernel("rdtsc", { state })];
        expect(ends.map(end => end.vector)).toEqual([VECTOR.gp, VECTOR.gp, VECTOR.bp]);
    });
});

describe("an instruction that the CPU lacks", () => {
    test.each([
        ["adcx eax, ebx", "660f38f6"],
        ["vpaddd zmm0, zmm1, zmm2", "62"],
        ["kmovw k1, eax", "c5f892"],
        ["vaesenc ymm0, ymm1, ymm2", "c4e275dc"],
        ["vpclmulqdq ymm0, ymm1, ymm2, 0", "c4e37544"],
    ])("%s raises #UD, and is reported", (instruction, bytes) => {
        const end = inUser(`nop; here: ${instruction}`);
        expect(end).toMatchObject({ vector: VECTOR.ud, at: "here", unknown: [expect.stringMatching(`^${bytes}`)] });
    });

    test.each(["ud2", ".byte 0xf0, 0x90", "mov rax, cr1"])(
        "%s is invalid on every CPU, and is not reported",
        instruction => {
            expect(inKernel(`here: ${instruction}`)).toMatchObject({ vector: VECTOR.ud, at: "here", unknown: [] });
        },
    );

    test("one of more than 15 bytes raises #GP", () => {
        const ends = [14, 15, 40].map(count => inUser(`.fill ${count}, 1, 0x2e; nop`).vector);
        expect(ends).toEqual([VECTOR.bp, VECTOR.gp, VECTOR.gp]);
    });
});

test("an unmasked x87 exception is raised by the next instruction that waits", () => {
    const end = inUser(
        "mov word ptr [DATA], 0x37b; fldcw [DATA]; fld1; fdiv dword ptr [DATA + 8]; fnstsw ax; here: fwait",
    );
    expect(end).toMatchObject({ vector: VECTOR.mf, at: "here", rax: 0xb884n });
});

test.each([
    ["a guest that boots now finds", { model: wordsOf(Model.V3) }, true],
    ["a guest from release 1.2.0, whose state has no model, does not find", {}, false],
])("%s x86-64-v3, AES and PCLMULQDQ in CPUID", (_, state, finds) => {
    const { rbx, rsi } = inUser("inc eax; cpuid; mov esi, ecx; mov eax, 7; xor ecx, ecx; cpuid", { state });
    // PCLMULQDQ, FMA, AES and F16C; then BMI1, AVX2 and BMI2
    const bits = [...[1n, 12n, 25n, 29n].map(bit => rsi >> bit), ...[3n, 5n, 8n].map(bit => rbx >> bit)];
    expect(bits.map(bit => (bit & 1n) === 1n)).toEqual(Array(7).fill(finds));
});

test("CPUID and XGETBV offer x86-64-v2 and AVX", () => {
    const { ram, rax, state } = inUser("inc eax; cpuid; mov [DATA], ecx; xor ecx, ecx; xgetbv");
    // SSE3, SSSE3, CMPXCHG16B, SSE4.1, SSE4.2, POPCNT, XSAVE, OSXSAVE and AVX
    const required = [0, 9, 13, 19, 20, 23, 26, 27, 28].reduce((all, bit) => all | (1 << bit), 0);
    expect(ram.readUInt32LE(ARENA_FRAMES[2]) & required).toBe(required);
    expect(rax).toBe(numberOf(state.xcr0));
});
