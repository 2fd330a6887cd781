/** Random programs for fast-check: routines of steps that branch, loop, call each other and overwrite themselves. */
import fc from "fast-check";
import { ARENA, DATA, PAGE, type Case } from "./case";
import { fill, littleEndian, Random, randomXsave } from "./random";
import { STATUS } from "./single-instruction";
import { BASE, FUEL, STEP_KINDS, stepCode, type Step, type StepCode } from "./steps";

export interface Program {
    /** The first is the main one. Each may call those after it. */
    routines: Step[][];
    /** How many of its bytes lie before the end of the first page. */
    inFirstPage: number;
}

const step: fc.Arbitrary<Step> = fc.record({
    kind: fc.oneof(...STEP_KINDS.map(([kind, weight]) => ({ arbitrary: fc.constant(kind), weight }))),
    seed: fc.noShrink(fc.noBias(fc.nat())),
    target: fc.nat(40),
});

const routine = (maxLength: number): fc.Arbitrary<Step[]> => fc.array(step, { maxLength, size: "max" });

export const programs: fc.Arbitrary<Program> = fc.record({
    routines: fc.tuple(routine(40), routine(10), routine(5)),
    inFirstPage: fc.oneof(fc.constant(PAGE), fc.nat(300)),
});

interface Placed extends StepCode {
    offset: number;
    /** The steps that can run next. */
    successors: Placed[];
    /** The flags that may be undefined when it starts. */
    undefinedBefore: number;
}

export interface Linked {
    long: boolean;
    start: number;
    bytes: Uint8Array;
    /** The flags that the manuals may leave undefined when the program stops at an address. */
    undefinedAt(rip: bigint): number;
}

const [RET, INT3, CMP_EAX_ECX] = [0xc3, 0xcc, [0x39, 0xc8]];

/** The steps of each routine, with a last one that returns. The main routine first repeats while it has fuel. */
function connect({ routines }: Program, long: boolean): Placed[][] {
    const place = (code: StepCode): Placed => ({ ...code, offset: 0, successors: [], undefinedBefore: 0 });
    const placed = routines.map((steps, number) => [
        ...[...steps, ...(number === 0 ? [{ kind: "loop", seed: 1, target: steps.length } as const] : [])].map(one =>
            place(
                stepCode(one.kind === "call" && number === routines.length - 1 ? { ...one, kind: "plain" } : one, long),
            ),
        ),
        place({ bytes: [number === 0 ? INT3 : RET], target: 0 }),
    ]);
    placed.forEach((steps, number) =>
        steps.slice(0, -1).forEach((one, index) => {
            const next = steps[index + 1]!;
            if (one.jumps === "call") {
                const callee = placed[number + 1 + (one.target % (placed.length - number - 1))]!;
                one.successors.unshift(callee[0]!);
                callee.at(-1)!.successors.push(next);
                return;
            }
            if (one.jumps === "forward")
                one.successors.push(steps[Math.min(index + 1 + (one.target % 8), steps.length - 1)]!);
            if (one.jumps === "backward") one.successors.push(steps[index - (one.target % (index + 1))]!);
            one.successors.push(next);
        }),
    );
    return placed;
}

function findUndefinedFlags(steps: Placed[]): void {
    for (const waiting = [...steps]; waiting.length > 0;) {
        const { undefinedBefore, defines = 0, undefines = 0, successors } = waiting.pop()!;
        const after = (undefinedBefore & ~defines) | undefines;
        for (const next of successors.filter(one => after & ~one.undefinedBefore)) {
            next.undefinedBefore |= after;
            waiting.push(next);
        }
    }
}

export function link(program: Program, long: boolean): Linked {
    const steps = connect(program, long).flat();
    findUndefinedFlags(steps);
    // a step that could read an undefined flag gets a comparison before it
    const preface = ({ reads = 0, undefinedBefore }: Placed): number[] => (reads & undefinedBefore ? CMP_EAX_ECX : []);
    const body = (one: Placed): number => one.offset + preface(one).length;
    const start = PAGE - program.inFirstPage;
    steps.reduce((offset, one) => (one.offset = offset) + preface(one).length + one.bytes.length, start);

    const changeable = steps.filter(one => one.changeableAt !== undefined);
    const bytes = steps.flatMap(one => {
        const code = [...one.bytes];
        const write = (at: number, value: number): unknown => code.splice(at, 4, ...littleEndian(BigInt(value), 4));
        const { distanceAt, addressAt } = one;
        if (distanceAt !== undefined) write(distanceAt, one.successors[0]!.offset - (body(one) + distanceAt + 4));
        if (one.targetAt !== undefined) write(one.targetAt, ARENA + one.successors[0]!.offset);
        if (addressAt !== undefined) {
            const victim = changeable[one.target % changeable.length];
            write(addressAt, ARENA + (victim ? body(victim) + victim.changeableAt! : DATA));
        }
        return [...preface(one), ...code];
    });
    return {
        long,
        start,
        bytes: Uint8Array.from(bytes),
        undefinedAt(rip) {
            // after INT3, RIP points to the next routine
            const offset = Number(rip) - ARENA;
            const end = steps.find(one => one.bytes[0] === INT3 && one.offset + 1 === offset);
            const last = steps.findLast(one => one.offset <= offset);
            if (!last) return STATUS;
            return (end?.undefinedBefore ?? 0) | last.undefinedBefore;
        },
    };
}

/** The program with registers and data that follow from the seed. */
export function withInput({ long, start, bytes }: Linked, seed: number): Case {
    const random = new Random(seed);
    const gprs = Array.from({ length: 16 }, () => random.integer(long ? 64 : 32));
    gprs[4] = BigInt(ARENA + DATA + PAGE / 2);
    gprs[BASE] = BigInt(ARENA + DATA + PAGE);
    gprs[FUEL] = BigInt(10 + random.below(30));
    const data = Buffer.alloc(512);
    fill(random, data, random.pick(["integers", "text"]), 0);
    return {
        long,
        gprs,
        rip: BigInt(ARENA + start),
        rflags: (random.word() & STATUS) | 0x202,
        xsave: randomXsave(random, "double", 0.1, false),
        memory: [
            { offset: start, bytes },
            { offset: DATA + PAGE - 256, bytes: data },
        ],
    };
}
