/**
 * Takes a compiled page apart. v86 makes one function of a whole page, of which a few hundred instructions run often. A
 * browser optimises functions as a whole, 45 KB of code in a quarter of a second, and takes them for hot after some
 * ninety jumps, because it counts a jump by the code that it skips. In parts of a few KB only the hot ones are
 * optimised, at a quarter of the price for each byte.
 */
import { FunctionWriter } from "./function-writer";
import { DISPATCH, EXIT, FAULT, readPage, STATE, type Page, type Piece } from "./page-pieces";
import { I32, OP } from "./wasm-format";

/** Bytes of a part. A single loop can be longer: it stays whole. */
const PART_BYTES = 4_000;

/**
 * `body`: a function as v86 0.5.462 makes it for one page. Returns functions that do the same: the first takes its place, the
 * others have the type (i32) -> i32 and the numbers from `firstPart` on. Returns only `body` if it is short
 * or has another shape: it works as well, and only takes longer to become fast.
 */
export function splitPage(body: Uint8Array, firstPart: number): Uint8Array[] {
    if (body.length <= PART_BYTES) return [body];
    const page = pageOf(body);
    if (!page) return [body];
    const parts = partition(page.pieces);
    if (parts.length < 2) return [body];
    const entries = entriesOf(page.pieces, parts);
    return [
        entryFunction(page, entries, firstPart),
        ...entries.parts.map((_, part) => partFunction(page, entries, part)),
    ];
}

function pageOf(body: Uint8Array): Page | undefined {
    try {
        return readPage(body);
    } catch {
        return undefined;
    }
}

/** Where a piece can go on within the page. */
function* next(pieces: readonly Piece[], index: number): Generator<number> {
    const piece = pieces[index]!;
    if (piece.falls) yield index + 1;
    for (const { to } of piece.branches) if (to >= 0) yield to;
}

/** Parts of the page: lists of pieces, in their order, that lead to each other where possible. The choice at the start is in none. */
function partition(pieces: readonly Piece[]): number[][] {
    const part = pieces.map((_, index) => index);
    const bytes = pieces.map(({ from, to }) => to - from);
    const root = (index: number): number => (part[index] === index ? index : (part[index] = root(part[index]!)));
    for (let index = 1; index < pieces.length; index++) {
        for (const after of next(pieces, index)) {
            if (after >= pieces.length) continue;
            const [a, b] = [root(index), root(after)];
            if (a === b || bytes[a]! + bytes[b]! > PART_BYTES) continue;
            part[b] = a;
            bytes[a]! += bytes[b]!;
        }
    }
    const parts = new Map<number, number[]>();
    for (let index = 1; index < pieces.length; index++) {
        const list = parts.get(root(index));
        if (list) list.push(index);
        else parts.set(root(index), [index]);
    }
    return [...parts.values()];
}

interface Entries {
    parts: readonly (readonly number[])[];
    /** By piece; undefined for the choice at the start. */
    partOf: (number | undefined)[];
    /** By part: the pieces where it can be entered. */
    of: number[][];
    /** By part: the number of its first entry. */
    first: number[];
    /** By piece, from 1; 0 if it is entered only within its part. */
    numbers: number[];
}

function entriesOf(pieces: readonly Piece[], parts: readonly (readonly number[])[]): Entries {
    const partOf: Entries["partOf"] = [];
    const assign = () => parts.forEach((list, part) => list.forEach(piece => (partOf[piece] = part)));
    assign();
    const entered = new Set<number>();
    pieces.forEach((_, index) => {
        for (const after of next(pieces, index))
            if (after < pieces.length && partOf[after] !== partOf[index]) entered.add(after);
    });
    parts = parts.filter(list => list.some(piece => entered.has(piece))); // v86 also compiles what nothing leads to
    assign();
    const of = parts.map(list => list.filter(piece => entered.has(piece)));
    const numbers: number[] = pieces.map(() => 0);
    let count = 1;
    const first = of.map(list => {
        const from = count;
        for (const piece of list) numbers[piece] = count++;
        return from;
    });
    return { parts, partOf, of, first, numbers };
}

/** Blocks of the first function that are no piece's. */
const AGAIN = -5;
const CROSS = -6;
const LEFT = -7;
const PART = -100;

/**
 * A part is entered with the entry's number in the upper half and the state in the lower. It returns the same for another part, or a
 * state to choose by, or -1.
 */
const ENTRY_SHIFT = 16;
const STATE_MASK = 0xffff;

/**
 * Chooses the first piece by the state and calls its part, then one part after the other until the page is left. Most calls of the
 * guest lead to another page, so the way to a first part and out again is short.
 */
function entryFunction(page: Page, entries: Entries, firstPart: number): Uint8Array {
    const [began, next] = [1, 2];
    const writer = new FunctionWriter();
    const count = () => {
        writer.constant(0);
        writer.push(OP.load, 2);
        writer.unsigned(page.counterAt);
    };
    const callPart = (part: number) => {
        writer.push(OP.call);
        writer.unsigned(firstPart + part);
        writer.push(OP.set, next);
    };
    writer.push(1, 2, I32); // two locals
    count();
    writer.push(OP.set, began);
    writer.open(AGAIN, OP.loop);
    choose(writer, page, entries, callPart);

    writer.open(CROSS, OP.loop);
    writer.open(LEFT);
    writer.push(OP.get, next);
    writer.constant(1 << ENTRY_SHIFT);
    writer.push(OP.lessSigned);
    writer.branch(LEFT, OP.brIf);
    const { parts, of } = entries;
    for (let part = parts.length - 1; part >= 0; part--) writer.open(PART - part);
    writer.push(OP.get, next);
    writer.constant(ENTRY_SHIFT);
    writer.push(OP.shiftRight);
    writer.table([PART, ...of.flatMap((list, part) => list.map(() => PART - part))]); // no entry has the number 0
    parts.forEach((_, part) => {
        writer.close();
        writer.push(OP.get, next);
        callPart(part);
        writer.branch(CROSS);
    });
    writer.close();
    writer.close();

    writer.push(OP.get, next, OP.set, STATE, OP.get, next);
    writer.constant(0);
    writer.push(OP.atLeastSigned);
    count();
    writer.push(OP.get, began, OP.subtract);
    writer.constant(page.patience);
    writer.push(OP.less, OP.and);
    writer.branch(AGAIN, OP.brIf);
    writer.close();
    writer.push(OP.end);
    return writer.result();
}

/** Calls the part where the page is entered at the present state. */
function choose(
    writer: FunctionWriter,
    { pieces, body }: Page,
    { numbers, partOf }: Entries,
    callPart: (part: number) => void,
): void {
    const choice = pieces[0]!;
    const targets = new Set(choice.branches.map(({ to }) => to));
    if (choice.falls) targets.add(1);
    writer.open(LEFT);
    for (const target of targets) writer.open(target);
    writer.piece(body, choice);
    if (choice.falls) writer.branch(1);
    for (const target of [...targets].reverse()) {
        writer.close();
        enter(writer, numbers[target]);
        if (target < pieces.length) callPart(partOf[target]!);
        writer.branch(LEFT);
    }
    writer.close();
}

/** Leaves on the stack how a piece is entered. `number`: of its entry; undefined where v86 says that nothing leads. */
function enter(writer: FunctionWriter, number: number | undefined): void {
    if (number === undefined) return writer.push(OP.unreachable);
    writer.constant(number << ENTRY_SHIFT);
    writer.push(OP.get, STATE, OP.or);
}

function partFunction(page: Page, { parts, of, first, numbers }: Entries, part: number): Uint8Array {
    const { pieces, locals } = page;
    const list = parts[part]!;
    const entries = of[part]!;
    const result = locals.count;
    const writer = new FunctionWriter();
    writer.unsigned(locals.groups + 1);
    writer.append(locals.bytes);
    writer.push(1, I32); // the result
    const { load, store } = registersOf(
        page,
        list.map(piece => pieces[piece]!),
    );
    load(writer);
    writer.constant(-1);
    writer.set(result);
    writer.open(EXIT);
    writer.open(FAULT);

    const goesOn = (piece: number, at: number) => pieces[piece]!.falls && list[at + 1] !== piece + 1;
    const targets = new Set(entries);
    list.forEach((piece, at) => {
        for (const { to } of pieces[piece]!.branches) if (to >= 0 || to === DISPATCH) targets.add(to);
        if (goesOn(piece, at)) targets.add(piece + 1);
    });
    const outside = [...targets].filter(target => !list.includes(target));
    for (const target of outside) writer.open(target);
    for (const piece of list.toReversed()) if (targets.has(piece)) writer.open(piece);
    writer.push(OP.get, STATE);
    writer.constant(ENTRY_SHIFT);
    writer.push(OP.shiftRight);
    writer.constant(first[part]!);
    writer.push(OP.subtract, OP.get, STATE);
    writer.constant(STATE_MASK);
    writer.push(OP.and, OP.set, STATE);
    writer.table(entries);
    list.forEach((piece, at) => {
        if (targets.has(piece)) writer.close();
        writer.piece(page.body, pieces[piece]!);
        if (goesOn(piece, at)) writer.branch(piece + 1);
    });
    for (const target of outside.toReversed()) {
        writer.close();
        if (target === DISPATCH) writer.push(OP.get, STATE);
        else enter(writer, numbers[target]);
        writer.set(result);
        writer.branch(EXIT);
    }
    writer.close();
    store(writer);
    writer.append(page.afterFault);
    writer.constant(-1);
    writer.push(OP.return);
    writer.close();
    store(writer);
    writer.append(page.atExit);
    writer.push(OP.get);
    writer.unsigned(result);
    writer.push(OP.end);
    return writer.result();
}

/** How a part gets the guest's registers from memory and puts them back: only those that it needs. */
function registersOf({ registers }: Page, pieces: readonly Piece[]) {
    const used = pieces.reduce((bits, piece) => bits | piece.used, 0);
    const written = pieces.reduce((bits, piece) => bits | piece.written, 0);
    return {
        load: (writer: FunctionWriter) =>
            registers.forEach((address, register) => {
                if (!(used & (1 << register))) return;
                writer.constant(address);
                writer.push(OP.load, 2, 0, OP.set, register + 1);
            }),
        store: (writer: FunctionWriter) =>
            registers.forEach((address, register) => {
                if (!(written & (1 << register))) return;
                writer.constant(address);
                writer.push(OP.get, register + 1, OP.store, 2, 0);
            }),
    };
}
