/** Moving vectors, and parts of them. */
import { Form } from "../../decoder/record";
import { define, type Definition, type Instruction, type Semantics } from "../../instruction";
import { commitWrite } from "../../memory/access";
import { Gpr } from "../../state";
import { blend, extract, i8x16, integers, replace, shuffle, widen, ZEROS } from "../../wasm/simd";
import { pin, variable, when } from "../../wasm/statements";
import { i32, type Value } from "../../wasm/value";
import {
    defineMmx,
    first,
    firstNumber,
    isSelected,
    mm,
    part,
    register,
    scalarSource,
    setMm,
    setRegister,
    setRm,
    setXmm,
    source,
    spread,
    vectorSize,
    widthByW,
    withVex,
    xmm,
    type Alignment,
} from "./operands";

const load =
    (alignment: Alignment): Semantics =>
    x =>
        setRegister(x, source(x, vectorSize(x), alignment));

const store =
    (alignment: Alignment): Semantics =>
    x =>
        setRm(x, register(x, x.fields.reg), vectorSize(x), alignment);

/** Mnemonic, the encodings of load and store, and the alignment. */
const WHOLE: [string, string | undefined, string | undefined, Alignment][] = [
    ["movups", "NP 0F 10 /r", "NP 0F 11 /r", "unaligned"],
    ["movupd", "66 0F 10 /r", "66 0F 11 /r", "unaligned"],
    ["movaps", "NP 0F 28 /r", "NP 0F 29 /r", "aligned"],
    ["movapd", "66 0F 28 /r", "66 0F 29 /r", "aligned"],
    ["movdqa", "66 0F 6F /r +mmx", "66 0F 7F /r +mmx", "aligned"],
    ["movdqu", "F3 0F 6F /r", "F3 0F 7F /r", "unaligned"],
    ["lddqu", "F2 0F F0 /r mem", undefined, "unaligned"],
    ["movntps", undefined, "NP 0F 2B /r mem", "aligned"],
    ["movntpd", undefined, "66 0F 2B /r mem", "aligned"],
    ["movntdq", undefined, "66 0F E7 /r mem +mmx", "aligned"],
];

function scalarForms(mnemonic: string, prefix: string, width: number): Definition[] {
    const merge = (x: Instruction, to: Value, from: Value): void => {
        const rest = x.definition.encoding.vex ? x.fields.vvvv : to;
        setXmm(x, to, [replace(width, xmm(rest), 0, xmm(from, width))]);
    };
    return [
        ...withVex(mnemonic, `${prefix} 0F 10 /r mem`, "ymm", x => setRegister(x, source(x, width))),
        ...withVex(mnemonic, `${prefix} 0F 11 /r mem`, "ymm", x => x.rm("write", width).set(xmm(x.fields.reg, width))),
        ...withVex(mnemonic, `${prefix} 0F 10 /r reg`, "ymm vvvv", x => merge(x, x.fields.reg, x.fields.rm)),
        ...withVex(mnemonic, `${prefix} 0F 11 /r reg`, "ymm vvvv", x => merge(x, x.fields.rm, x.fields.reg)),
    ];
}

const insertLane = (x: Instruction, width: number, index: number, lane: Value): void =>
    setRegister(x, [replace(width, first(x)[0]!, index, lane)]);

const halfForms = (
    mnemonic: string,
    prefix: string,
    [loads, stores]: [string, string],
    index: number,
): Definition[] => [
    ...withVex(mnemonic, `${prefix} 0F ${loads} /r mem`, "vvvv", x => insertLane(x, 8, index, x.rm("read", 8))),
    ...withVex(mnemonic, `${prefix} 0F ${stores} /r mem`, "", x =>
        x.rm("write", 8).set(xmm(x.fields.reg, 8, 8 * index)),
    ),
];

/** `width`: the operand size of a general register, if it is left out. */
const insert =
    (fixedWidth?: number): Semantics =>
    x => {
        const width = fixedWidth ?? x.gprSize;
        const lane = x.rm("read", x.has(Form.Memory) ? width : Math.max(width, 4));
        insertLane(x, width, x.selector % (vectorSize(x) / width), lane);
    };

const extractLane =
    (fixedWidth?: number): Semantics =>
    x => {
        const width = fixedWidth ?? x.gprSize;
        x.rm("write", x.has(Form.Memory) ? width : Math.max(width, 4)).set(
            xmm(x.fields.reg, width, (x.selector * width) % 16),
        );
    };

function insertSingle(x: Instruction): void {
    const { selector } = x;
    const lane = x.has(Form.Memory) ? x.rm("read", 4) : xmm(x.fields.rm, 4, 4 * (selector >> 6));
    const inserted = replace(4, xmm(firstNumber(x)), (selector >> 4) & 3, lane);
    setRegister(x, [shuffle(4, inserted, ZEROS, index => (selector & (1 << index) ? 4 : index))]);
}

const signs =
    (width: number): Semantics =>
    x => {
        const halves = source(x).map((half, index) =>
            integers(width)
                .signs(half)
                .shl((16 / width) * index),
        );
        x.reg(4).set(halves.reduce((all, half) => all.or(half)));
    };

const WIDTH_LETTERS: Record<number, string> = { 1: "b", 2: "w", 4: "d", 8: "q" };
/** In the order of their opcodes. */
const EXTENSIONS = [
    [1, 2],
    [1, 4],
    [1, 8],
    [2, 4],
    [2, 8],
    [4, 8],
] as const;

const extensionForms = (signed: boolean): Definition[] =>
    EXTENSIONS.flatMap(([from, to], index) => {
        const mnemonic = `pmov${signed ? "s" : "z"}x${WIDTH_LETTERS[from]}${WIDTH_LETTERS[to]}`;
        return withVex(mnemonic, `66 0F 38 ${signed ? 2 : 3}${index} /r`, "ymm", x => {
            let halves = spread(x, (16 * from) / to);
            for (let width = 2 * from; width <= to; width *= 2)
                halves = halves.map(integers(width)[signed ? "lowSigned" : "lowUnsigned"]);
            setRegister(x, halves);
        });
    });

const broadcast =
    (width: number): Semantics =>
    x => {
        const value = pin(width === 16 ? x.rm("read", 16) : scalarSource(x, width));
        setRegister(x, x.has(Form.Ymm) ? [value, value] : [value]);
    };

const insertHalf: Semantics = x => setRegister(x, first(x).with(x.selector & 1, source(x, 16)[0]!));
const extractHalf: Semantics = x => setRm(x, [xmm(x.fields.reg, 16, 16 * (x.selector & 1))], 16);

function storeMaskedBytes(x: Instruction): void {
    const size = vectorSize(x);
    const target = x.memory(x.address(x.gpr(Gpr.Di, x.addressSize)), size, "write");
    const merged = blend(i8x16.sar(source(x)[0]!, 7), register(x, x.fields.reg)[0]!, widen(target));
    target.set(size === 16 ? merged : extract(8, merged, 0));
}

/** Lanes that the mask leaves out are not accessed, and so cannot fault. */
function forSelectedLanes(x: Instruction, width: number, action: (address: Value, offset: number) => void): void {
    const start = pin(x.address());
    for (let offset = 0; offset < vectorSize(x); offset += width)
        when(isSelected(x, width, offset), () => action(start.add(offset), offset));
}

const loadMasked =
    (width: number): Semantics =>
    x => {
        const halves = first(x).map(() => variable(ZEROS));
        forSelectedLanes(x, width, (address, offset) => {
            const half = halves[offset >> 4]!;
            half.set(replace(width, half, (offset % 16) / width, x.memory(address, width, "read")));
        });
        setRegister(x, halves);
    };

const storeMasked =
    (width: number): Semantics =>
    x => {
        forSelectedLanes(x, width, address => void x.bytes(address, width, "write"));
        forSelectedLanes(x, width, (address, offset) => {
            x.memory(address, width, "write").set(xmm(x.fields.reg, width, offset));
            commitWrite();
        });
    };

function zeroRegisters(x: Instruction): void {
    const zeros = pin(ZEROS);
    for (let number = 0; number < 2 * x.wordSize; number++) {
        if (x.has(Form.Ymm)) xmm(i32(number)).set(zeros);
        xmm(i32(number), 16, 16).set(zeros);
    }
}

export const moves: Definition[] = [
    ...WHOLE.flatMap(([mnemonic, loads, stores, alignment]) => [
        ...(loads ? withVex(mnemonic, loads, "ymm", load(alignment)) : []),
        ...(stores ? withVex(mnemonic, stores, "ymm", store(alignment)) : []),
    ]),
    ...withVex("movntdqa", "66 0F 38 2A /r mem", "ymm", load("aligned")),
    ...scalarForms("movss", "F3", 4),
    ...scalarForms("movsd", "F2", 8),
    ...halfForms("movlps", "NP", ["12", "13"], 0),
    ...halfForms("movlpd", "66", ["12", "13"], 0),
    ...halfForms("movhps", "NP", ["16", "17"], 1),
    ...halfForms("movhpd", "66", ["16", "17"], 1),
    ...withVex("movhlps", "NP 0F 12 /r reg", "vvvv", x => insertLane(x, 8, 0, xmm(x.fields.rm, 8, 8))),
    ...withVex("movlhps", "NP 0F 16 /r reg", "vvvv", x => insertLane(x, 8, 1, xmm(x.fields.rm, 8))),
    ...withVex("movd", "66 0F 6E /r +mmx", "", x =>
        setRegister(x, [replace(x.gprSize, ZEROS, 0, x.rm("read", x.gprSize))]),
    ),
    ...withVex("movd", "66 0F 7E /r +mmx", "", x => x.rm("write", x.gprSize).set(part(x, x.fields.reg, x.gprSize))),
    ...withVex("movq", "F3 0F 7E /r", "", x => setRegister(x, source(x, 8))),
    ...withVex("movq", "66 0F D6 /r", "", x => setRm(x, register(x, x.fields.reg, 8), 8)),
    defineMmx("movq2dq", "F3 0F D6 /r reg", x => setXmm(x, x.fields.reg, [widen(mm(x.fields.rm))])),
    defineMmx("movdq2q", "F2 0F D6 /r reg", x => setMm(x.fields.reg, xmm(x.fields.rm))),

    ...withVex("pinsrb", "66 0F 3A 20 /r ib selector", "vvvv", insert(1)),
    ...withVex("pinsrw", "66 0F C4 /r ib selector +mmx", "vvvv", insert(2)),
    ...withVex("pinsrd", "66 0F 3A 22 /r ib selector", "vvvv", insert()),
    ...withVex("insertps", "66 0F 3A 21 /r ib selector", "vvvv", insertSingle),
    ...withVex("pextrb", "66 0F 3A 14 /r ib selector", "", extractLane(1)),
    ...withVex("pextrw", "66 0F 3A 15 /r ib selector", "", extractLane(2)),
    ...withVex("pextrd", "66 0F 3A 16 /r ib selector", "", extractLane()),
    ...withVex("extractps", "66 0F 3A 17 /r ib selector", "", extractLane(4)),
    ...withVex("pextrw", "66 0F C5 /r ib selector reg +mmx", "", x =>
        x.reg(4).set(part(x, x.fields.rm, 2, (2 * x.selector) % vectorSize(x))),
    ),
    ...withVex("movmskps", "NP 0F 50 /r reg", "ymm", signs(4)),
    ...withVex("movmskpd", "66 0F 50 /r reg", "ymm", signs(8)),
    ...withVex("pmovmskb", "66 0F D7 /r reg +mmx", "ymm", signs(1)),
    ...extensionForms(true),
    ...extensionForms(false),

    ...withVex("maskmovdqu", "66 0F F7 /r reg +mmx", "", storeMaskedBytes),
    define("vmaskmovps", "VEX 66 0F 38 2C /r mem vvvv ymm w0", loadMasked(4)),
    define("vmaskmovpd", "VEX 66 0F 38 2D /r mem vvvv ymm w0", loadMasked(8)),
    define("vmaskmovps", "VEX 66 0F 38 2E /r mem vvvv ymm w0", storeMasked(4)),
    define("vmaskmovpd", "VEX 66 0F 38 2F /r mem vvvv ymm w0", storeMasked(8)),
    define("vpmaskmovd", "VEX 66 0F 38 8C /r mem vvvv ymm", x => loadMasked(widthByW(x))(x)),
    define("vpmaskmovd", "VEX 66 0F 38 8E /r mem vvvv ymm", x => storeMasked(widthByW(x))(x)),
    define("vbroadcastss", "VEX 66 0F 38 18 /r ymm w0", broadcast(4)),
    define("vbroadcastsd", "VEX 66 0F 38 19 /r l1 w0", broadcast(8)),
    define("vpbroadcastb", "VEX 66 0F 38 78 /r ymm w0", broadcast(1)),
    define("vpbroadcastw", "VEX 66 0F 38 79 /r ymm w0", broadcast(2)),
    define("vpbroadcastd", "VEX 66 0F 38 58 /r ymm w0", broadcast(4)),
    define("vpbroadcastq", "VEX 66 0F 38 59 /r ymm w0", broadcast(8)),
    define("vbroadcastf128", "VEX 66 0F 38 1A /r mem l1 w0", broadcast(16)),
    define("vbroadcasti128", "VEX 66 0F 38 5A /r mem l1 w0", broadcast(16)),
    define("vinsertf128", "VEX 66 0F 3A 18 /r ib selector vvvv l1 w0", insertHalf),
    define("vinserti128", "VEX 66 0F 3A 38 /r ib selector vvvv l1 w0", insertHalf),
    define("vextractf128", "VEX 66 0F 3A 19 /r ib selector l1 w0", extractHalf),
    define("vextracti128", "VEX 66 0F 3A 39 /r ib selector l1 w0", extractHalf),
    define("vzeroupper", "VEX NP 0F 77 ymm", zeroRegisters),
];
