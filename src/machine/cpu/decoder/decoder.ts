/** The one decoder, for the interpreter and the translator. */
import { Gpr, Mode } from "../state";
import { helper } from "../wasm/linker";
import { block, branch, branchIf, cell, either, loop, pin, variable, when, type Place } from "../wasm/statements";
import { i32, I32, select, type Value } from "../wasm/value";
import {
    decoded,
    DEFINITION_SHIFT,
    Form,
    LONGEST_INSTRUCTION,
    MODE_SHIFT,
    SELECTOR_SHIFT,
    TOO_LONG,
    UNKNOWN,
} from "./record";
import {
    ADDRESS_16_TABLE,
    Entry,
    FORM_SHIFT,
    GROUP_ENTRIES,
    GROUP_TABLE,
    IMMEDIATE_SHIFT,
    IMMEDIATE_TABLE,
    OPCODE_TABLE,
    Prefix,
    PREFIX_TABLE,
    SEGMENT_SHIFT,
    VEX_MAPS,
} from "./tables";

interface Cursor {
    /** The address of the next byte. */
    at: Place;
    prefixes: Place;
    /** 1 in 64-bit mode. */
    long: Value;
}

const formBits = (bits: number): number => bits << FORM_SHIFT;
const word = (table: number, index: Value): Value => cell(4, index.shl(2), table);

function nextByte({ at }: Cursor): Value {
    const byte = pin(cell(1, at));
    at.set(at.add(1));
    return byte;
}

/** Fills `decoded` from the bytes at an address of linear memory. */
export const decode = helper("decode", [I32, I32], undefined, (start, mode) => {
    const cursor: Cursor = { at: variable(start), prefixes: variable(i32(0)), long: pin(mode.ne(Mode.Compatibility)) };
    const { at, prefixes, long } = cursor;
    const opcode = variable(i32(0));
    block(done =>
        loop(again => {
            opcode.set(nextByte(cursor));
            const prefix = pin(word(PREFIX_TABLE, long.shl(8).or(opcode)));
            branchIf(prefix.isZero(), done);
            prefixes.set(prefixes.and(prefix.shr(16)).or(prefix.and(0xffff)));
            branchIf(at.sub(start).belowOrEqual(LONGEST_INSTRUCTION), again);
        }),
    );

    const repeat = prefixes.shr(FORM_SHIFT + Math.log2(Form.RepeatNotEqual)).and(3);
    const mandatory = variable(select(repeat, repeat, prefixes.bit(FORM_SHIFT + Math.log2(Form.OperandSizePrefix))));
    const map = variable(i32(0));
    block(done => {
        when(opcode.eq(0x0f), () => {
            map.set(1);
            opcode.set(nextByte(cursor));
            when(opcode.or(2).eq(0x3a), () => {
                map.set(opcode.shr(1).and(1).or(2));
                opcode.set(nextByte(cursor));
            });
            branch(done);
        });
        branchIf(opcode.or(1).ne(0xc5), done);
        // in 32-bit code these are LES and LDS, unless what follows would be a register
        branchIf(long.isZero().and(cell(1, at).below(0xc0)), done);
        decodeVex(cursor, opcode, map, mandatory);
    });

    const entry = variable(word(OPCODE_TABLE, long.shl(3).or(map).shl(2).or(mandatory).shl(8).or(opcode)));
    either(
        entry.and(Entry.ModRm),
        () => decodeModRm(cursor, entry),
        () => decoded.rm.set(opcode.and(7).or(prefixes.and(Prefix.B).shl(3))),
    );

    const form = variable(prefixes.shr(FORM_SHIFT).or(mode.shl(MODE_SHIFT)));
    when(entry.shr(IMMEDIATE_SHIFT), () => {
        const size = pin(word(IMMEDIATE_TABLE, long.shl(3).or(entry.shr(IMMEDIATE_SHIFT)).shl(3).or(form.and(7))));
        const unused = pin(i32(64).sub(size.shl(3)));
        decoded.immediate.set(cell(8, at).shl(unused).sar(unused));
        form.set(form.or(select(entry.and(Entry.Selector), cell(1, at).shl(SELECTOR_SHIFT), 0)));
        at.set(at.add(size));
    });
    const length = pin(at.sub(start));
    when(entry.and(Entry.Only128), () => when(form.and(Form.Ymm), () => entry.set(UNKNOWN | Entry.Interpreted)));
    when(length.above(LONGEST_INSTRUCTION), () => entry.set(TOO_LONG | Entry.Interpreted), "unlikely");
    decoded.start.set(start);
    decoded.length.set(length);
    decoded.form.set(form.or(entry.and(0xffff).shl(DEFINITION_SHIFT)));
    decoded.interpreted.set(entry.and(Entry.Interpreted));
    decoded.rex.set(prefixes.and(Prefix.Rex));
    decoded.segment.set(prefixes.shr(SEGMENT_SHIFT).and(3));
});

function decodeVex(cursor: Cursor, opcode: Place, map: Place, mandatory: Place): void {
    const { prefixes, long } = cursor;
    const forbidden = pin(prefixes.and(Prefix.Rex | formBits(Form.OperandSizePrefix | Form.Repeat | Form.Lock)));
    const last = variable(nextByte(cursor));
    // R, X, B and vvvv are stored inverted
    const extensions = variable(last.not().shr(5).and(Prefix.R));
    map.set(1);
    when(opcode.eq(0xc4), () => {
        extensions.set(
            last
                .not()
                .shr(5)
                .and(Prefix.R | Prefix.X | Prefix.B),
        );
        map.set(last.and(31));
        last.set(nextByte(cursor));
        prefixes.set(prefixes.or(select(last.and(0x80), formBits(Form.Wide), 0)));
    });
    const vvvv = pin(last.not().shr(3).and(15));
    decoded.vvvv.set(select(long, vvvv, vvvv.and(7)));
    prefixes.set(
        prefixes
            .or(select(long, extensions, 0))
            .or(select(vvvv, formBits(Form.Vvvv), 0))
            .or(select(last.and(4), formBits(Form.Ymm), 0)),
    );
    mandatory.set(last.and(3));
    // VEX's map 0 is empty
    map.set(select(forbidden.or(map.above(3)), 0, map).add(VEX_MAPS));
    opcode.set(nextByte(cursor));
}

function decodeModRm(cursor: Cursor, entry: Place): void {
    const { prefixes, long } = cursor;
    const modrm = nextByte(cursor);
    const [mod, reg, rm] = [pin(modrm.shr(6)), pin(modrm.shr(3).and(7)), pin(modrm.and(7))];
    when(entry.and(Entry.Group), () => {
        const member = select(mod.eq(3), modrm.and(63).add(8), reg);
        entry.set(word(GROUP_TABLE, entry.and(0xffff).mul(GROUP_ENTRIES).add(member)));
    });
    decoded.reg.set(reg.or(prefixes.and(Prefix.R).shl(1)));
    decoded.rm.set(rm.or(prefixes.and(Prefix.B).shl(3)));
    when(mod.ne(3).and(entry.and(Entry.AnyMod).isZero()), () => {
        prefixes.set(prefixes.or(formBits(Form.Memory)));
        decoded.index.set(Gpr.None);
        decoded.scale.set(0);
        either(
            long.or(prefixes.and(formBits(Form.AddressSizePrefix)).isZero()),
            () => decodeAddress(cursor, mod, rm),
            () => decodeAddress16(cursor, mod, rm),
            "likely",
        );
    });
}

function decodeAddress(cursor: Cursor, mod: Value, rm: Value): void {
    const { prefixes, long } = cursor;
    const base = variable(rm);
    when(rm.eq(Gpr.Sp), () => {
        const sib = nextByte(cursor);
        const index = pin(sib.shr(3).and(7).or(prefixes.and(Prefix.X).shl(2)));
        decoded.index.set(select(index.eq(Gpr.Sp), Gpr.None, index));
        decoded.scale.set(sib.shr(6));
        base.set(sib.and(7));
    });
    const isAbsent = pin(mod.isZero().and(base.eq(Gpr.Bp)));
    const absent = select(long.and(rm.eq(Gpr.Bp)), Gpr.Ip, Gpr.None);
    decoded.base.set(select(isAbsent, absent, base.or(prefixes.and(Prefix.B).shl(3))));
    decodeDisplacement(cursor, mod, isAbsent, 4);
}

function decodeAddress16(cursor: Cursor, mod: Value, rm: Value): void {
    const registers = pin(word(ADDRESS_16_TABLE, rm));
    const isAbsent = pin(mod.isZero().and(rm.eq(6)));
    decoded.base.set(select(isAbsent, Gpr.None, registers.and(0xff)));
    decoded.index.set(registers.shr(8));
    decodeDisplacement(cursor, mod, isAbsent, 2);
}

function decodeDisplacement({ at }: Cursor, mod: Value, isAbsolute: Value, fullSize: number): void {
    const isFull = pin(isAbsolute.or(mod.shr(1)));
    decoded.displacement.set(
        select(isFull, cell(fullSize, at).signed(fullSize), select(mod, cell(1, at).signed(1), 0)),
    );
    at.set(at.add(select(isFull, fullSize, mod)));
}
