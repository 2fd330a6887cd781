/**
 * Pages of the shape that v86 makes, with random code, run whole and in parts: memory and calls must be the same. The
 * text form is v86's own, as `wasm2wat` shows it.
 */
import { describe, expect, test } from "vitest";
import loadWabt from "wabt";
import { functionName, mergeModules } from "../../../../../src/machine/v86/image/compiled-code";
import { randomNumbers } from "../fake-image";

const wabt = await loadWabt();

const REGISTERS = 8;
const COUNTER_AT = 664;

const load = Array.from(
    { length: REGISTERS },
    (_, register) => `i32.const ${64 + 4 * register} i32.load local.set ${register + 1}`,
).join(" ");
const store = Array.from(
    { length: REGISTERS },
    (_, register) => `i32.const ${64 + 4 * register} local.get ${register + 1} i32.store`,
).join(" ");
const count = `i32.const ${COUNTER_AT} i32.const ${COUNTER_AT} i32.load local.get 9 i32.add i32.store`;

/** `blocks`: each goes on to the next one, or branches to the label of a later one, $exit, $fault or $main. */
function pageText(blocks: readonly string[], { choice, patience = 1_000_000 }: { choice: string; patience?: number }) {
    const open = blocks.map((_, at) => `block $p${blocks.length - 1 - at}`).join(" ");
    return `(module
        (import "e" "find" (func $find (result i32)))
        (import "e" "fault" (func $faulted))
        (import "e" "irqs" (func $irqs))
        (import "e" "m" (memory 1))
        (func (export "f") (param i32) (local i32 i32 i32 i32 i32 i32 i32 i32 i32 i32 i64)
            ${load} i32.const 0 local.set 9
            block $exit block $fault loop $main
                local.get 9 i32.const ${patience} i32.ge_u br_if $exit
                block $none ${open}
                    ${choice}
                ${blocks.map(block => `end ${block}`).join("\n")}
                end unreachable
            end end ${store} call $faulted ${count} return
            end ${store} ${count}))`;
}

interface Outcome {
    calls: string[];
    /** What is not 0, as "word: value". */
    memory: string[];
}

/** Enters the page at each of `states`. `found`: where the guest jumps to next within the page, or -1. */
async function run(module: Uint8Array, name: string, states: readonly number[], found: () => number): Promise<Outcome> {
    const m = new WebAssembly.Memory({ initial: 1 });
    const numbers = new Int32Array(m.buffer);
    for (let at = 0; at < 32; at++) numbers[at] = at * 0x01234567;
    const calls: string[] = [];
    // registers count as well: what v86's functions find in memory must be what it would be in a whole page
    const note = (what: string) => calls.push(`${what} ${numbers.slice(16, 24).join()}`);
    const e = {
        m,
        find: () => (calls.push("find"), found()),
        fault: () => void note("fault"),
        irqs: () => void note("irqs"),
    };
    const { instance } = await WebAssembly.instantiate(module.slice(), { e });
    for (const state of states) (instance.exports[name] as (state: number) => void)(state);
    const memory = [...numbers.entries()].filter(([, value]) => value !== 0).map(([at, value]) => `${at}: ${value}`);
    return { calls, memory };
}

async function compare(text: string, states: readonly number[], found: () => () => number): Promise<Outcome> {
    const parsed = wabt.parseWat("page.wat", text);
    parsed.validate();
    const whole = new Uint8Array(parsed.toBinary({}).buffer);
    const [split] = mergeModules(new Map([[5, whole]]));
    expect(functionsOf(split!)).toBeGreaterThan(2); // or the comparison would prove nothing
    const outcome = await run(split!, functionName(5), states, found());
    expect(outcome).toEqual(await run(whole, "f", states, found()));
    return outcome;
}

/** The function section holds their number first. */
function functionsOf(module: Uint8Array): number {
    const text = wabt.readWasm(module, { readDebugNames: false }).toText({});
    return text.split("\n").filter(line => line.startsWith("  (func (;")).length;
}

/** A page of random blocks. Every 9th is a loop, every 13th a choice by the state as it stands before loops with several entries. */
function randomPage(seed: number, size: number): { text: string; entries: number } {
    const random = randomNumbers(seed);
    const below = (limit: number) => Math.floor(random() * limit);
    const register = () => 1 + below(REGISTERS);
    const later = (at: number) => (at + 1 < size ? `$p${Math.min(size - 1, at + 1 + below(12))}` : "$exit");
    const compute = () => `local.get ${register()} local.get ${register()} i32.const ${below(1e6)}
        ${["i32.add", "i32.xor", "i32.mul"][below(3)]} ${["i32.sub", "i32.or", "i32.add"][below(3)]} local.set ${register()}`;
    const work = () => {
        const address = 1024 + 4 * below(500);
        return `local.get 9 i32.const ${1 + below(9)} i32.add local.set 9 ${compute()} ${compute()}
            local.get ${register()} local.tee 10 i64.extend_i32_u local.set 11
            i32.const ${address} local.get 11 i32.wrap_i64 i32.store
            block local.get 10 i32.const 7 i32.and br_if 0 ${below(6) === 0 ? "br $fault" : compute()} end`;
    };
    const condition = () => `local.get ${register()} i32.const ${1 << below(3)} i32.and`;
    const blocks = Array.from({ length: size }, (_, at) => {
        const next = later(at);
        if (at % 13 === 12) return `local.get 0 i32.const ${below(40)} i32.eq br_if ${next}`;
        // it ends by itself: after too many turns, a part would leave it later than a whole page
        if (at % 9 === 8)
            return `loop $l local.get 9 i32.const 100000 i32.ge_u br_if $exit
                local.get 9 i32.const 5 i32.add local.set 9 i32.const ${2048 + 4 * at} local.get 4 i32.store
                local.get 4 i32.const 1 i32.shr_u local.tee 4 if br $l else br ${next} end end`;
        const ends = [
            "", // goes on
            `br ${next}`,
            `${condition()} if br ${next} else br ${later(at)} end`,
            `${condition()} if br ${next} else end`,
            `i32.const ${below(40)} local.set 0 br ${next}`,
            "call $find local.tee 0 i32.const 0 i32.ge_s br_if $main br $exit",
            `${condition()} br_if ${next} br $exit`,
            `${store} call $irqs ${count} return`,
        ];
        return `${work()} ${at === size - 1 ? "br $exit" : ends[random() < 0.5 ? below(5) : below(ends.length)]}`;
    });
    const entries = 12;
    const table = Array.from({ length: entries }, () => `$p${below(size)}`).join(" ");
    return { text: pageText(blocks, { choice: `local.get 0 br_table ${table} $none` }), entries };
}

describe("a compiled page in parts", () => {
    test.each(Array.from({ length: 25 }, (_, seed) => seed))("does what it did whole (random page %i)", async seed => {
        const { text, entries } = randomPage(seed, 150);
        const states = Array.from({ length: entries }, (_, state) => state);
        const { calls } = await compare(text, states, () => {
            const random = randomNumbers(seed + 1000);
            return () => (random() < 0.9 ? Math.floor(random() * entries) : -1);
        });
        expect(calls).not.toEqual([]);
    });

    const busy = (end: string) =>
        `local.get 9 i32.const 3 i32.add local.set 9 ${"local.get 1 i32.const 1234567 i32.add local.set 1 ".repeat(40)} ${end}`;

    test("gives other work a chance after as many instructions", async () => {
        const blocks = Array.from({ length: 20 }, () =>
            busy("call $find local.tee 0 i32.const 0 i32.ge_s br_if $main br $exit"),
        );
        const table = blocks.map((_, at) => `$p${at}`).join(" ");
        const text = pageText(blocks, { choice: `local.get 0 br_table ${table} $none`, patience: 1_000 });
        const { calls } = await compare(text, [4], () => () => 7); // the guest never leaves the page
        expect(calls).toHaveLength(Math.ceil(1_000 / 3));
    });

    test("can have one way to begin, which v86 does not ask for", async () => {
        const text = pageText([...Array.from({ length: 30 }, () => busy("")), busy("br $exit")], { choice: "" });
        const { memory } = await compare(text, [0], () => () => -1);
        expect(memory).toContain(`16: ${(16 * 0x01234567 + 31 * 40 * 1_234_567) | 0}`);
    });
});
