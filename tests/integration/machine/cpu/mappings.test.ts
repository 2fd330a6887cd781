// @debian binutils-x86-64-linux-gnu
/** Linked code calls and returns without the dispatcher. It must still notice what happens to its pages meanwhile. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { Mode } from "../../../../src/machine/cpu/state";
import { ARENA, PAGE } from "./case";
import { SEEDS } from "./random";
import { assembly, expectSameEnd, ScenarioMachine, setGate, VECTOR, type Setup } from "./scenario";
import { AT, bytesOf, EAGER, INTERPRETED } from "./test-machine";

const PROGRAMS = 25 * SEEDS;

/** Each frame has the same routines with constants of its own, so the result tells which of them ran. */
const [FRAMES, ROUTINES, MARK] = [4, 4, 0x5a5a_5a00];
const frameAt = (number: number): number => AT.free + number * PAGE;

/** A second address space, and a stack that both have. Physical addresses. */
const OTHER = { pml4: frameAt(8), pdpt: frameAt(9), directory: frameAt(10), table: frameAt(11), stack: frameAt(16) };
/** Pages of the arena's table. The code starts in the middle, and any page that it reaches is mapped on demand. */
const [MIDDLE, STACK_PAGE, STACK_PAGES] = [200, 400, 16];

/** The kernel's services, by vector from FIRST_SERVICE on. RDI has an address in the page, and RSI a frame. */
const FIRST_SERVICE = 0x40;
const SERVICES = {
    remap: "call map; invlpg [rdi]",
    unmap: "call entry; mov qword ptr [r8], 0; invlpg [rdi]",
    // the address space keeps its CR3, as when a process has exited and another got its tables
    reuse: "call map; mov r8, cr3; mov cr3, r8",
    change_space: `mov r8, cr3; xor r8, ${AT.pml4 ^ OTHER.pml4}; mov cr3, r8`,
    overwrite: `mov r8, KERNEL + free; shl esi, 12; add r8, rsi; add r8, rdx; xor byte ptr [r8], 0x10`,
    // as a signal does: the routine runs on the interrupted stack, and returns to the interrupted code
    signal: "sub qword ptr [rsp + 24], 8; mov r8, [rsp + 24]; mov r9, [rsp]; mov [r8], r9; mov [rsp], rdi",
};
const services = Object.keys(SERVICES) as (keyof typeof SERVICES)[];

const step = fc.record({
    kind: fc.constantFrom("call", "call", "call-indirect", "jump", "recurse", "mix", ...services),
    pages: fc.constantFrom(0, 0, 0, -1, 1),
    other: fc.nat(11),
});
type Step = typeof step extends fc.Arbitrary<infer T> ? T : never;

const MIX = `adc rax, ${MARK}; imul rax, rax, 33`;

/** A routine leads only to later ones, so every program ends. */
function stepCode({ kind, pages, other }: Step, routine: number): string {
    const target = `routine${routine + 1 + (other % (ROUTINES - routine))} + ${pages * PAGE}`;
    const service = (name: typeof kind): string => `int ${FIRST_SERVICE + services.indexOf(name as "remap")}`;
    switch (kind) {
        case "call":
            return `cmp eax, ebx; call ${target}`;
        case "call-indirect":
            return `lea r10, [rip + ${target}]; bt eax, 7; call r10`;
        case "jump":
            return `test al, 0x30; jz ${target}`;
        case "recurse":
            return `lea r10, [rip + ${target}]; mov ecx, ${routine === 0 && other < 3 ? 450 : 3}; call recurse`;
        case "mix":
            return "xor ebx, eax";
        case "signal":
            return `lea rdi, [rip + ${target}]; ${service(kind)}`;
        default:
            // only now and then, or no page would stay long enough to be translated
            return `mov esi, eax; shr esi, 9; and esi, 15; cmp esi, ${FRAMES}; jae 1f; lea rdi, [rip + ${pages * PAGE}]
                mov edx, offset routine${other % ROUTINES} + 2 - ARENA; ${service(kind)}; 1:`;
    }
}

const routinesOf = (routines: Step[][]): string =>
    [
        ...[...routines, []].map(
            (steps, number) =>
                `routine${number}: ${[MIX, ...steps.map(one => `${stepCode(one, number)}; ${MIX}`)].join("\n")}; ret`,
        ),
        `recurse: dec ecx; jz 1f; call recurse; ${MIX}; ret; 1: jmp r10`,
    ].join("\n");

const SYSTEM = assembly(
    `mov rsp, ARENA + ${(STACK_PAGE + STACK_PAGES) * PAGE}; mov ebp, 12
    again: mov r10d, ARENA + ${MIDDLE * PAGE}; call r10; dec ebp; jnz again; int3
    entry: mov r8, cr3; cmp r8, pml4; mov r8d, userTable; mov r9d, ${OTHER.table}; cmovne r8, r9
        mov r9, KERNEL; add r8, r9; mov r9d, edi; shr r9d, 12; and r9d, 511; lea r8, [r8 + 8 * r9]; ret
    map: call entry; shl esi, 12; add esi, free + 5; mov [r8], rsi; ret
    page_fault: push rdi; push rsi; mov rdi, cr2; mov esi, edi; shr esi, 12; and esi, 1; call map
        pop rsi; pop rdi; add rsp, 8; iretq
    ${Object.entries(SERVICES)
        .map(([name, code]) => `${name}: ${code}; iretq`)
        .join("\n")}`,
    Mode.User,
);

function setupFor(template: Uint8Array): Setup {
    return {
        prepare(ram, labels) {
            for (let frame = 0; frame < FRAMES; frame++) {
                const code = Buffer.concat([template], PAGE);
                for (let at = 0; at < PAGE - 4; at++) if (code.readUInt32LE(at) === MARK) code[at] = frame;
                ram.set(code, frameAt(frame));
            }
            for (let page = 0; page < STACK_PAGES; page++)
                ram.set(bytesOf((OTHER.stack + page * PAGE) | 7), AT.userTable + 8 * (STACK_PAGE + page));
            ram.copyWithin(OTHER.pml4, AT.pml4, AT.pml4 + PAGE).set(bytesOf(OTHER.pdpt | 7), OTHER.pml4);
            ram.set(bytesOf(OTHER.directory | 7), OTHER.pdpt);
            ram.set(bytesOf(OTHER.table | 7), OTHER.directory + 8 * (ARENA >> 21));
            ram.copyWithin(OTHER.table, AT.userTable, AT.userTable + PAGE).set(
                bytesOf(frameAt(2) | 5),
                OTHER.table + 8 * MIDDLE,
            );
            setGate(ram, VECTOR.pf, labels.page_fault!, 0x8e, 1);
            services.forEach((name, number) => setGate(ram, FIRST_SERVICE + number, labels[name]!, 0xee, 1));
        },
    };
}

test.each([
    { level: "user", mode: Mode.User },
    { level: "kernel", mode: Mode.Kernel },
])(
    "pages of $level code are remapped, shared, overwritten and unmapped beneath live calls",
    { timeout: 0 },
    ({ mode }) => {
        const [interpreter, translator] = [new ScenarioMachine(INTERPRETED), new ScenarioMachine(EAGER)];
        const linked = { pages: 0, instructions: 0, interpreted: 0 };
        const routines = fc.array(fc.array(step, { minLength: 1, maxLength: 4 }), {
            minLength: ROUTINES,
            maxLength: ROUTINES,
        });
        const property = fc.property(routines, fc.constantFrom(1, 30), (source, hot) => {
            const setup = setupFor(assembly(routinesOf(source), Mode.User).bytes);
            const run = (scenario: ScenarioMachine) => {
                const { cpu } = scenario.machine;
                cpu.invalidate(frameAt(0), FRAMES * PAGE);
                scenario.start(SYSTEM, mode, setup);
                // long slices, since the end of one unwinds every call
                while (cpu.run(1_000_000) === "running");
                return scenario.finish(SYSTEM);
            };
            const expected = run(interpreter);
            expect(expected).toMatchObject({ vector: VECTOR.bp, rbp: 0n });
            const { cpu } = translator.machine;
            translator.machine.forgetCode();
            expectSameEnd(run(translator), expected);
            translator.machine.link(hot);
            [cpu.instructions, cpu.interpreted] = [0, 0];
            expectSameEnd(run(translator), expected);
            linked.pages += cpu.linkedPages;
            linked.instructions += cpu.instructions;
            linked.interpreted += cpu.interpreted;
        });
        fc.assert(property, { seed: 106 + mode, numRuns: PROGRAMS, includeErrorInReport: true });
        expect(linked.pages).toBeGreaterThan(2 * PROGRAMS);
        expect(linked.interpreted).toBeLessThan(0.3 * linked.instructions);
    },
);
