/** The oracle: this computer's own CPU, where it can run all that ours does. */
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { XSAVE, type Case, type Outcome } from "./case";

const STATE_WORDS = 22;

export interface HostCpu {
    has(feature: string): boolean;
    run(cases: readonly Case[]): Outcome[];
    remove(): void;
}

export function buildHostCpu(): HostCpu | undefined {
    if (process.platform !== "linux" || process.arch !== "x64") return undefined;
    const features = /^flags\s*:(.*)/m.exec(readFileSync("/proc/cpuinfo", "utf8"))![1]!.split(" ");
    if (
        !["avx2", "movbe", "abm", "bmi1", "bmi2", "fma", "f16c", "aes", "pclmulqdq"].every(feature =>
            features.includes(feature),
        )
    )
        return undefined;
    const folder = mkdtempSync(join(tmpdir(), "drydock-cpu-"));
    const program = join(folder, "host");
    execFileSync("gcc", ["-O1", "-Wall", "-Werror", "-o", program, join(import.meta.dirname, "host.c")]);
    return {
        has: feature => features.includes(feature),
        run: cases =>
            parse(execFileSync(program, { input: Buffer.concat(cases.flatMap(serialize)), maxBuffer: 1 << 30 })),
        remove: () => rmSync(folder, { recursive: true }),
    };
}

function serialize({ gprs, rip, rflags, long, xsave, memory }: Case): Uint8Array[] {
    const words = BigUint64Array.of(...gprs, rip, BigInt(rflags), BigInt(long), 0n, 0n, 0n);
    const patches = [...memory, { offset: 0, bytes: new Uint8Array(0) }];
    return [
        new Uint8Array(words.buffer),
        xsave,
        ...patches.flatMap(({ offset, bytes }) => [new Uint8Array(Uint32Array.of(offset, bytes.length).buffer), bytes]),
    ];
}

function parse(output: Buffer): Outcome[] {
    const outcomes: Outcome[] = [];
    for (let at = 0; at < output.length; at += 8) {
        const words = Array.from({ length: STATE_WORDS }, (_, index) => output.readBigUInt64LE(at + 8 * index));
        const [rip, rflags, , vector, errorCode, faultAddress] = words.slice(16) as [
            bigint,
            bigint,
            bigint,
            bigint,
            bigint,
            bigint,
        ];
        at += 8 * STATE_WORDS;
        const xsave = output.subarray(at, (at += XSAVE.bytes));
        // a part in its initial state may not have been written
        if (!(xsave[XSAVE.header]! & 4)) xsave.fill(0, XSAVE.avx);
        const changes = new Map<number, bigint>();
        for (; output.readUInt32LE(at + 4) > 0; at += 16)
            changes.set(output.readUInt32LE(at), output.readBigUInt64LE(at + 8));
        outcomes.push({
            gprs: words.slice(0, 16),
            rip,
            rflags: Number(rflags),
            xsave,
            vector: Number(vector),
            errorCode: Number(errorCode),
            faultAddress,
            changes,
        });
    }
    return outcomes;
}
