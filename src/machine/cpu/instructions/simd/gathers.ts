/** AVX2's gathers. Hardware keeps the lanes that it has loaded before a fault; these load all lanes or none. */
import { define, type Definition, type Semantics } from "../../instruction";
import { Gpr } from "../../state";
import { Vector } from "../../system/faults";
import { replace, ZEROS } from "../../wasm/simd";
import { pin, variable, when } from "../../wasm/statements";
import { I64, select } from "../../wasm/value";
import { isSelected, register, setRegister, vectorSize, widthByW, xmm } from "./operands";

const gather =
    (indexWidth: number): Semantics =>
    x => {
        const { reg, rm, vvvv: mask, index } = x.fields;
        // the decoder takes the number of RSP for an absent index
        const indexes = pin(select(index.eq(Gpr.None), Gpr.Sp, index));
        const lacksSib = rm
            .and(7)
            .ne(Gpr.Sp)
            .or(Number(x.addressSize === 2));
        x.faultIf(lacksSib.or(reg.eq(mask)).or(reg.eq(indexes)).or(mask.eq(indexes)), Vector.InvalidOpcode);

        const width = widthByW(x);
        const count = vectorSize(x) / Math.max(width, indexWidth);
        const halves = register(x, reg, count * width).map(variable);
        for (let lane = 0; lane < count; lane++)
            when(isSelected(x, width, lane * width), () => {
                const offset = x.offset(xmm(indexes, indexWidth, lane * indexWidth).signed(indexWidth, I64));
                const half = halves[(lane * width) >> 4]!;
                half.set(replace(width, half, lane % (16 / width), x.memory(x.address(offset), width, "read")));
            });
        setRegister(x, halves);
        setRegister(x, [ZEROS], mask);
    };

/** With VEX.W their lanes have 8 bytes. */
export const gathers: Definition[] = [
    define("vpgatherdd", "VEX 66 0F 38 90 /r mem vsib vvvv ymm", gather(4)),
    define("vpgatherqd", "VEX 66 0F 38 91 /r mem vsib vvvv ymm", gather(8)),
    define("vgatherdps", "VEX 66 0F 38 92 /r mem vsib vvvv ymm", gather(4)),
    define("vgatherqps", "VEX 66 0F 38 93 /r mem vsib vvvv ymm", gather(8)),
];
