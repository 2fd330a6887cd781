/** Statements. Each is appended to the function that `buildFunction` is building. */
import { coerce, i32, I32, Immediate, typeOfSize, V128, Value, type Operand, type Type } from "./value";
import { Writer } from "./writer";

export interface Signature {
    params: readonly Type[];
    result?: Type;
}

/** The numbers that the enclosing module gives to what its functions refer to. */
export interface Indexes {
    ofCallee(callee: Signature): number;
    ofSignature(signature: Signature): number;
}

export interface FunctionBody {
    bytes: Uint8Array;
    /** In pairs: the offset of a branch in `bytes`, and 1 if it is likely. */
    hints: number[];
}

export interface Label {
    depth: number;
}

/** Follows a function's accesses to fixed addresses, so that it can serve some of them from locals. */
export interface Tracker {
    /** Returns what to emit for the load. A provisional one may yet be taken back. */
    load(value: Value, isProvisional: boolean): Value;
    /** It must `emit` the value, or one that equals it. */
    store(cell: Cell, value: Value, emit: (value: Value) => void): void;
    pin(local: Value, value: Value): void;
    /** `body` may be skipped or left early. `isDetached`: it can also be reached from code that is not written yet. */
    nest(body: () => void, isDetached: boolean): void;
}

export type Likelihood = "likely" | "unlikely";

const enum Op {
    Unreachable = 0x00,
    Block = 0x02,
    Loop,
    If,
    Else,
    End = 0x0b,
    Branch,
    BranchIf,
    BranchTable,
    Return,
    Call,
    CallIndirect,
    TailCall,
    TailCallIndirect,
    LocalGet = 0x20,
    LocalSet,
    LocalTee,
}

const NO_RESULT = 0x40;
const LOADS: Record<number, number> = { 1: 0x2d, 2: 0x2f, 4: 0x28, 8: 0x29, 16: 0xfd00 };
const STORES: Record<number, number> = { 1: 0x3a, 2: 0x3b, 4: 0x36, 8: 0x37, 16: 0xfd0b };
const [MEMORY_COPY, MEMORY_FILL] = [0xfc0a, 0xfc0b];
const ZERO = i32(0);

const code = new Writer();
const header = new Writer();
let indexes: Indexes;
let localTypes: Type[];
/** For each type, the locals that `pin` and `variable` hand out, and how many of them are in use. */
let temporaries: { locals: number[]; used: number }[];
let depth: number;
/** As `depth`, without that of `exitIf`: what follows an exit is not conditional for the code that goes on. */
let nesting: number;
let tracker: Tracker | undefined;
let isProvisional = false;
let hints: number[];
/** In pairs: the start and end of what `provisionally` has written since the last `keepProvisional`. */
let provisional: number[] = [];
/** Where the last assignment to a local has its opcode and its end. Reading that local there needs no code. */
const assignment = { local: 0, at: 0, end: -1 };
/** The exits of `exitIf` that are still to be written. */
const exits: (() => void)[] = [];

export function buildFunction(
    { params, result }: Signature,
    moduleIndexes: Indexes,
    body: (...params: Place[]) => Value | void,
): FunctionBody {
    indexes = moduleIndexes;
    localTypes = [...params];
    temporaries = Array.from({ length: I32 - V128 + 1 }, () => ({ locals: [], used: 0 }));
    [code.length, header.length, depth, hints, provisional, assignment.end] = [0, 0, 0, [], [], -1];
    [nesting, tracker] = [0, undefined];
    const value = body(...params.map((type, index) => new Local(type, index)));
    if (value) emit(value);
    else if (result) code.byte(Op.Unreachable);
    code.byte(Op.End);
    header.vector(localTypes.slice(params.length), type => {
        header.byte(1);
        header.byte(type);
    });
    for (let index = 0; index < hints.length; index += 2) hints[index]! += header.length;
    header.append(code.bytes.subarray(0, code.length));
    return { bytes: header.bytes.slice(0, header.length), hints };
}

/** For the rest of the function. */
export function track(chosen: Tracker): void {
    tracker = chosen;
}

/** How many blocks, loops and conditions are open. */
export const nestingDepth = (): number => nesting;

function emitOpcode(opcode: number): void {
    if (opcode <= 0xff) return code.byte(opcode);
    code.byte(opcode >> 8);
    code.unsigned(opcode & 0xff);
}

function emitOffset(offset: number): void {
    code.byte(0); // no promise of alignment
    code.unsigned(offset);
}

function emit(given: Value): void {
    const isTracked = tracker && given.kind === Immediate.Offset && given.operands[0] === ZERO;
    const value = isTracked ? tracker!.load(given, isProvisional) : given;
    if (assignment.end === code.length && value instanceof Local && assignment.local === value.immediate) {
        code.bytes[assignment.at] = Op.LocalTee;
        assignment.end = -1;
        return;
    }
    const { operands } = value;
    for (let index = 0; index < operands.length; index++) emit(operands[index]!);
    emitOpcode(value.opcode);
    switch (value.kind) {
        case Immediate.None:
            return;
        case Immediate.Constant:
            return code.signed(value.immediate);
        case Immediate.BigConstant:
            return code.signedBig(value.extra as bigint);
        case Immediate.Index:
            return code.unsigned(value.immediate);
        case Immediate.Offset:
            return emitOffset(value.immediate);
        case Immediate.Bytes:
            return code.append(value.extra as ArrayLike<number>);
        case Immediate.Callee:
            return code.unsigned(indexes.ofCallee(value.extra as Signature));
    }
}

/** A value that can be assigned to. */
export abstract class Place extends Value {
    abstract set(value: Operand): void;
}

/** Marks a local that is assigned only once. */
const PINNED = Symbol();

class Local extends Place {
    constructor(type: Type, index: number, mark?: typeof PINNED) {
        super(type, Op.LocalGet, undefined, Immediate.Index, index, mark);
    }

    set(value: Operand): void {
        emit(coerce(this.type, value));
        assignment.local = this.immediate;
        assignment.at = code.length;
        code.byte(Op.LocalSet);
        code.unsigned(this.immediate);
        assignment.end = code.length;
    }
}

/** `value`, which is also assigned to the local when it is evaluated. */
export const assigning = (local: Place, value: Value): Value =>
    new Value(local.type, Op.LocalTee, [value], Immediate.Index, local.immediate);

/** The same load, which the tracker does not see. */
export const untracked = ({ type, opcode, kind, immediate }: Value): Value =>
    new Value(type, opcode, [i32(0)], kind, immediate);

/** Of a load from a fixed address; undefined for any other value. */
export const addressLoaded = ({ kind, operands, immediate }: Value): number | undefined =>
    kind === Immediate.Offset && operands[0] === ZERO ? immediate : undefined;

/** `size` bytes of linear memory. A store takes the low bytes of its value. */
export class Cell extends Place {
    constructor(
        readonly size: number,
        base: Value,
        offset: number,
    ) {
        const address = base.isConstant ? (base.immediate >>> 0) + offset : offset;
        super(typeOfSize(size), LOADS[size]!, [base.isConstant ? ZERO : base], Immediate.Offset, address);
    }

    /** Of a cell without a base. */
    get address(): number {
        return this.immediate;
    }

    set(value: Operand): void {
        emit(this.operands[0]!);
        const stored = coerce(this.type, value).to(this.type);
        if (tracker && this.operands[0] === ZERO) tracker.store(this, stored, emit);
        else emit(stored);
        emitOpcode(STORES[this.size]!);
        emitOffset(this.immediate);
    }
}

export const cell = (size: number, base: Value | number, offset = 0): Cell =>
    typeof base === "number" ? new Cell(size, ZERO, base + offset) : new Cell(size, base, offset);

/** A local that lasts for the whole function. It starts as zero. */
export const declare = (type: Type): Place => new Local(type, localTypes.push(type) - 1);

function temporary(type: Type): number {
    const pool = temporaries[I32 - type]!;
    return (pool.locals[pool.used++] ??= localTypes.push(type) - 1);
}

/** A local that lasts until `releaseTemporaries`. */
export function variable(initial: Value): Place {
    const local = new Local(initial.type, temporary(initial.type));
    local.set(initial);
    return local;
}

/** Evaluates `value` now. The result lasts until `releaseTemporaries`. */
export function pin(value: Value): Value {
    if (value.isConstant || value.extra === PINNED) return value;
    const local = new Local(value.type, temporary(value.type), PINNED);
    local.set(value);
    tracker?.pin(local, value);
    return local;
}

/** Baseline compilers copy the state of every local at every branch, so long functions reuse theirs. */
export function releaseTemporaries(): void {
    for (const pool of temporaries) pool.used = 0;
}

/**
 * Writes statements whose results may never be read. `dropProvisional` takes them back, unless `keepProvisional` or any
 * control flow has come in between.
 */
export function provisionally(statements: () => void): void {
    const start = code.length;
    assignment.end = -1;
    isProvisional = true;
    statements();
    isProvisional = false;
    assignment.end = -1;
    provisional.push(start, code.length);
}

export function dropProvisional(): void {
    while (provisional.length > 0) {
        const end = provisional.pop()!;
        code.cut(provisional.pop()!, end);
        assignment.end = -1;
    }
}

export function keepProvisional(): void {
    if (provisional.length > 0) provisional = [];
}

function control(opcode: Op, likelihood?: Likelihood): void {
    keepProvisional();
    if (likelihood) hints.push(code.length, Number(likelihood === "likely"));
    code.byte(opcode);
}

function nested(opcode: Op, body: (label: Label) => void, likelihood?: Likelihood): void {
    control(opcode, likelihood);
    code.byte(NO_RESULT);
    const label = { depth: ++depth };
    nesting++;
    tracked(() => withExits(() => body(label)), opcode === Op.Loop);
    nesting--;
    depth--;
    control(Op.End);
}

const tracked = (body: () => void, isDetached: boolean): void => (tracker ? tracker.nest(body, isDetached) : body());

function withExits(body: () => void): void {
    const outer = exits.length;
    body();
    while (exits.length > outer) {
        control(Op.Else);
        tracked(exits.pop()!, true);
        depth--;
        control(Op.End);
    }
}

/** A branch to its label continues after it. */
export const block = (body: (end: Label) => void): void => nested(Op.Block, body);

/** A branch to its label starts it again. Without a branch it ends. */
export const loop = (body: (start: Label) => void): void => nested(Op.Loop, body);

/** `condition`: an i32, true unless it is zero. */
export function when(condition: Value, then: () => void, likelihood?: Likelihood): void {
    if (condition.isConstant) return condition.immediate ? then() : undefined;
    emit(condition);
    nested(Op.If, then, likelihood);
}

export function either(condition: Value, then: () => void, otherwise: () => void, likelihood?: Likelihood): void {
    if (condition.isConstant) return condition.immediate ? then() : otherwise();
    emit(condition);
    const branches = (): void => {
        tracked(() => withExits(then), false);
        control(Op.Else);
        otherwise();
    };
    nested(Op.If, branches, likelihood);
}

/**
 * Like an unlikely `when` whose body ends in a branch, but `exit` is written at the end of the enclosing block. Baseline
 * compilers keep the order of the code, so this keeps the usual path dense.
 */
export function exitIf(condition: Value, exit: () => void): void {
    if (condition.isConstant) return when(condition, exit);
    emit(condition.isZero());
    control(Op.If, "likely");
    code.byte(NO_RESULT);
    depth++;
    exits.push(exit);
}

export function branch(label: Label): void {
    control(Op.Branch);
    code.unsigned(depth - label.depth);
}

export function branchIf(condition: Value, label: Label, likelihood?: Likelihood): void {
    emit(condition);
    control(Op.BranchIf, likelihood);
    code.unsigned(depth - label.depth);
}

export function repeatWhile(condition: Value, body: () => void): void {
    loop(start =>
        when(condition, () => {
            body();
            branch(start);
        }),
    );
}

/** Runs the case with the number `index`, if there is one. */
export function switchOn(index: Value, cases: readonly (() => void)[]): void {
    block(end => {
        const open = (count: number): void => {
            if (count === 0) {
                emit(index);
                control(Op.BranchTable);
                code.vector(cases, (_, number) => code.unsigned(number));
                return code.unsigned(cases.length);
            }
            block(() => open(count - 1));
            cases[count - 1]!();
            branch(end);
        };
        open(cases.length);
    });
}

export function leave(result?: Value): void {
    if (result) emit(result);
    control(Op.Return);
}

export const leaveIf = (condition: Value, result?: Value): void => when(condition, () => leave(result), "unlikely");

/** The call, as a value that has not been evaluated. */
export function callOf(callee: Signature, args: readonly Operand[]): Value {
    const operands = callee.params.map((type, index) => coerce(type, args[index]!));
    return new Value(callee.result ?? I32, Op.Call, operands, Immediate.Callee, 0, callee);
}

/** Evaluates a call that has no result. */
export const perform = (call: Value): void => emit(call);

/** Calls an entry of the table of functions. */
export const callIndirect = (signature: Required<Signature>, index: Value, ...args: Value[]): Value =>
    new Value(signature.result, Op.CallIndirect, [...args, index], Immediate.Bytes, 0, [
        indexes.ofSignature(signature),
        0,
    ]);

/** Leaves the function for another with the same result. Safari has this since 18.2. */
export function tailCall(callee: Signature, args: readonly Operand[]): void {
    const { type, operands, kind } = callOf(callee, args);
    keepProvisional();
    emit(new Value(type, Op.TailCall, operands, kind, 0, callee));
}

export function tailCallIndirect(signature: Required<Signature>, index: Value, ...args: Value[]): void {
    const { type, operands, kind, extra } = callIndirect(signature, index, ...args);
    keepProvisional();
    emit(new Value(type, Op.TailCallIndirect, operands, kind, 0, extra));
}

/** The ranges may overlap. */
export function copyBytes(to: Operand, from: Operand, count: Operand): void {
    const operands = [to, from, count].map(operand => coerce(I32, operand));
    emit(new Value(I32, MEMORY_COPY, operands, Immediate.Bytes, 0, [0, 0]));
}

export function fillBytes(to: Operand, byte: Operand, count: Operand): void {
    const operands = [to, byte, count].map(operand => coerce(I32, operand));
    emit(new Value(I32, MEMORY_FILL, operands, Immediate.Bytes, 0, [0]));
}
