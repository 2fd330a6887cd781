/** Testing, finding and counting bits. */
import { hex } from "../decoder/encoding";
import { Form } from "../decoder/record";
import { Operation } from "../flags";
import { define, type Definition, type Instruction } from "../instruction";
import { Flag } from "../state";
import { pin, type Place } from "../wasm/statements";
import { constant, select, type Value } from "../wasm/value";
import { withConditions } from "./families";

type Change = (value: Value, mask: Value) => Value;

/** In the order of their opcodes. ZF stays; the flags other than it and CF are undefined. */
const BIT_TESTS: [string, Change | undefined][] = [
    ["bt", undefined],
    ["bts", (value, mask) => value.or(mask)],
    ["btr", (value, mask) => value.and(mask.not())],
    ["btc", (value, mask) => value.xor(mask)],
];

function testBit(x: Instruction, operand: Place, index: Value, change: Change | undefined): void {
    const [value, position] = [pin(operand), pin(index.low(4).and(8 * x.size - 1))];
    x.flags.override(value.bit(position));
    if (change) operand.set(change(value, constant(value.type, 1).shl(position)));
}

function bitTestForms([mnemonic, change]: [string, Change | undefined], number: number): Definition[] {
    const [use, lock] = change ? (["write", "lock"] as const) : (["read", ""] as const);
    return [
        define(mnemonic, `0F BA /${4 + number} ib ${lock}`, x => testBit(x, x.rm(use), x.immediate(1), change)),
        define(mnemonic, `0F ${hex(0xa3 + 8 * number)} /r ${lock}`, x => {
            if (!x.has(Form.Memory)) return testBit(x, x.rm(use), x.reg(), change);
            // an index in a register reaches beyond the operand, in both directions
            const offset = x.offset();
            const distance = x.reg().signed(x.size).sar(3).and(-x.size).signed(Math.max(x.size, 4), offset.type);
            testBit(x, x.memory(x.address(offset.add(distance).low(x.addressSize)), x.size, use), x.reg(), change);
        }),
    ];
}

/** Only ZF is defined. Without a set bit, the whole destination stays, as on AMD's and Intel's CPUs. */
function scan(x: Instruction, index: (value: Value) => Value): void {
    const value = pin(x.rm("read"));
    const destination = x.reg(x.size === 2 ? 2 : x.wordSize);
    x.flags.set(Operation.Logic, x.size, value);
    destination.set(select(value.isZero(), destination, index(value).to(destination.type)));
}

/** Only CF and ZF are defined. */
function countZeros(x: Instruction, count: (value: Value) => Value): void {
    const value = pin(x.rm("read"));
    const result = pin(count(value));
    x.flags.set(Operation.Logic, x.size, result);
    x.flags.override(value.isZero());
    x.reg().set(result);
}

/** Castagnoli's polynomial, with its bits reversed. */
const CRC32C = 0x82f63b78;

function crc32(x: Instruction): void {
    const source = pin(x.rm("read"));
    let crc = x.reg(4) as Value;
    for (let byte = 0; byte < x.size; byte++) {
        const low = pin(crc.xor(source.shr(8 * byte).low(1)));
        // the update is linear, so each bit of the byte adds its own remainder
        crc = low.shr(8);
        for (let bit = 7, remainder = CRC32C; bit >= 0; bit--) {
            crc = crc.xor(
                low
                    .shl(31 - bit)
                    .sar(31)
                    .and(remainder),
            );
            remainder = (remainder >>> 1) ^ (remainder & 1 ? CRC32C : 0);
        }
    }
    x.reg(4).set(crc);
}

export const bitAndByte: Definition[] = [
    ...BIT_TESTS.flatMap(bitTestForms),
    ...withConditions(
        "set",
        code => `0F ${hex(0x90 + code)} /r byte`,
        (x, code) => x.rm("write").set(x.flags.condition(code)),
    ),
    define("bsf", "0F BC /r", x => scan(x, value => value.ctz())),
    define("bsr", "0F BD /r", x => scan(x, value => value.clz().xor(x.size === 8 ? 63 : 31))),
    define("tzcnt", "F3 0F BC /r", x => countZeros(x, value => value.or(x.size === 2 ? 0x1_0000 : 0).ctz())),
    define("lzcnt", "F3 0F BD /r", x => countZeros(x, value => value.clz().sub(x.size === 2 ? 16 : 0))),
    define("popcnt", "F3 0F B8 /r", x => {
        const value = pin(x.rm("read"));
        x.flags.setBits(select(value.isZero(), Flag.Zero, 0));
        x.reg().set(value.popcnt());
    }),
    define("crc32", "F2 0F 38 F0 /r byte", crc32),
    define("crc32", "F2 0F 38 F1 /r", crc32),
];
