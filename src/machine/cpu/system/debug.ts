/** Single-stepping and the debug registers. While either is in use, everything is interpreted. */
import { breakpoint, controlFlags, dr7, Flag } from "../state";
import { statePart } from "../state-area";
import { helper } from "../wasm/linker";
import { pin, when } from "../wasm/statements";
import { I32, I64, select, type Value } from "../wasm/value";

const { scratch } = statePart("debug");

/** DR7's R/W field. */
export const enum Watch {
    Execute = 0,
    Write = 1,
    ReadOrWrite = 3,
}

/** DR6.BS */
export const SINGLE_STEP = 1 << 14;

/** The bits that the current instruction will set in DR6. */
export const debugTraps = scratch(4);

export const hasBreakpoints = (): Value => dr7.and(0xff);
/** RF counts, because only the interpreter clears it after an instruction. */
export const isDebugging = (): Value => controlFlags.and(Flag.Trap | Flag.Resume).or(hasBreakpoints());

/** Adds the breakpoints that match to `debugTraps`. A read is `Watch.ReadOrWrite`. */
export const matchBreakpoints = helper("matchBreakpoints", [I64, I32, I32], undefined, (address, size, kind) => {
    for (let index = 0; index < 4; index++) {
        const [watched, length] = [pin(dr7.shr(16 + 4 * index).and(3)), pin(dr7.shr(18 + 4 * index).and(3))];
        const bytes = pin(select(length.eq(2), 8, length.add(1)).to(I64));
        const start = pin(breakpoint(index).and(bytes.neg()));
        const overlaps = start.sub(address).below(size.to(I64)).or(address.sub(start).below(bytes));
        const applies = watched.eq(kind).or(watched.eq(Watch.ReadOrWrite).and(kind.eq(Watch.Write)));
        const isEnabled = dr7
            .shr(2 * index)
            .and(3)
            .ne(0);
        when(isEnabled.and(applies).and(overlaps), () => debugTraps.set(debugTraps.or(1 << index)));
    }
});
