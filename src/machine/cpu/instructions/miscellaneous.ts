/** Identification, time, hints, and instructions that are meant to be invalid. */
import { hex } from "../decoder/encoding";
import type { Host } from "../host";
import { define, type Definition, type Instruction } from "../instruction";
import { cr4, Flag, gpr, Gpr, model, msr, xcr0 } from "../state";
import { identify } from "../system/cpuid";
import { Vector } from "../system/faults";
import { hostFunction } from "../wasm/linker";
import { pin } from "../wasm/statements";
import { i32, I32, I64, type Value } from "../wasm/value";

export const timestamp = hostFunction([], I64, (host: Host) => host.bus.timestamp());

const random = hostFunction([], I64, () => crypto.getRandomValues(new BigInt64Array(1))[0]);

const cpuid = hostFunction([I32, I32], undefined, ({ memory }: Host, leaf: number, subleaf: number) => {
    const values = identify(leaf >>> 0, subleaf >>> 0, {
        cr4: memory.read(cr4),
        xcr0: memory.read(xcr0),
        model: memory.read(model),
    });
    [Gpr.Ax, Gpr.Bx, Gpr.Cx, Gpr.Dx].forEach((register, index) =>
        memory.write(gpr(register), (values[index] ?? 0) >>> 0),
    );
});

/** EDX:EAX */
export const readPair = (x: Instruction): Value => x.gpr(Gpr.Dx, 4).to(I64).shl(32).or(x.gpr(Gpr.Ax, 4).to(I64));

export function setPair(x: Instruction, operand: Value): void {
    const value = pin(operand);
    x.gpr(Gpr.Ax, 4).set(value);
    x.gpr(Gpr.Dx, 4).set(value.shr(32));
}

const CR4_TIME_STAMP_DISABLE_BIT = 2;

function readTimestamp(x: Instruction): void {
    if (x.isUser) x.faultIf(cr4.bit(CR4_TIME_STAMP_DISABLE_BIT), Vector.GeneralProtection);
    setPair(x, timestamp());
}

const nothing = (): void => undefined;
const invalid = (x: Instruction): void => x.fault(Vector.InvalidOpcode);

export const miscellaneous: Definition[] = [
    define("cpuid", "0F A2 interpreted", x => void cpuid(x.gpr(Gpr.Ax, 4), x.gpr(Gpr.Cx, 4))),
    define("rdtsc", "0F 31", readTimestamp),
    define("rdtscp", "0F 01 F9", x => {
        readTimestamp(x);
        x.gpr(Gpr.Cx, 4).set(msr.tscAux);
    }),
    ...["NP", "66"].map(prefix =>
        define("rdrand", `${prefix} 0F C7 /6 reg interpreted`, x => {
            x.rm("write").set(random());
            x.flags.setBits(i32(Flag.Carry));
        }),
    ),
    // these include the prefetches and ENDBR
    ...[0, 1, 2, 3, 4, 5, 6, 7].map(low => define("nop", `0F ${hex(0x18 + low)} /r`, nothing)),
    define("prefetchw", "0F 0D /r mem", nothing),
    define("lfence", "NP 0F AE /5 reg", nothing),
    define("mfence", "NP 0F AE /6 reg", nothing),
    define("sfence", "NP 0F AE /7 reg", nothing),
    define("clflush", "NP 0F AE /7 mem", x => void x.rm("read", 1)),
    define("ud2", "0F 0B interpreted", invalid),
    define("ud1", "0F B9 /r interpreted", invalid),
    define("ud0", "0F FF /r interpreted", invalid),
    // as on AMD's CPUs in long mode
    define("sysenter", "0F 34 interpreted", invalid),
    define("sysexit", "0F 35 interpreted", invalid),
];
