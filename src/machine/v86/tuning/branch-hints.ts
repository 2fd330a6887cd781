/**
 * Marks the slow paths of compiled pages as rare. Each access to the guest's memory has one, for a miss in the TLB. An
 * optimiser that takes them for common keeps the guest's registers on the stack, and puts them amid the hot code.
 */
import { concatBytes, type Bytes } from "../../../shared/bytes/bytes";
import { OP, Reader, SECTION, Writer } from "../image/wasm-format";
import { customSection, functionImports, instructionsOf, sectionsOf } from "./module-parts";

const SECTION_NAME = "metadata.code.branch_hint";
const [UNLIKELY, LIKELY] = [0, 1];

const RARE = /_slow_jit$|^trigger_\w+_jit$|^task_switch_test/;

/** Engines that do not know the hints ignore them. */
export function withBranchHints(module: Uint8Array): Bytes {
    const sections = sectionsOf(module);
    const isRare = functionImports(sections.get(SECTION.import)!.content).map(name => RARE.test(name));
    const { start, content } = sections.get(SECTION.code)!;
    const code = new Reader(content);
    const count = code.unsigned();
    const writer = new Writer();
    writer.unsigned(count);
    for (let at = 0; at < count; at++) {
        const hints = [...hintsOf(code.take(code.unsigned()), isRare)].sort(([one], [other]) => one - other);
        writer.unsigned(isRare.length + at);
        writer.unsigned(hints.length);
        for (const [offset, hint] of hints) {
            writer.unsigned(offset);
            writer.push(1, hint);
        }
    }
    return concatBytes([
        module.subarray(0, start),
        customSection(SECTION_NAME, writer.result()),
        module.subarray(start),
    ]);
}

/** By the offset of the branch in the body. */
function hintsOf(body: Uint8Array, isRare: readonly boolean[]): Map<number, number> {
    const reader = instructionsOf(body);
    const hints = new Map<number, number>();
    /** For each open block: the branch that avoids what follows in it, and the hint that says that it does. */
    const guards: ([offset: number, hint: number] | undefined)[] = [undefined];
    while (!reader.atEnd) {
        const at = reader.at;
        const op = reader.byte();
        if (op === OP.call) {
            const guard = guards.at(-1);
            if (isRare[reader.unsigned()] && guard) hints.set(...guard);
            continue;
        }
        if (op === OP.block || op === OP.loop) guards.push(undefined);
        else if (op === OP.if) guards.push([at, UNLIKELY]);
        else if (op === OP.else) guards[guards.length - 1] = undefined;
        else if (op === OP.end) guards.pop();
        else if (op === OP.brIf && body[reader.at] === 0) guards[guards.length - 1] = [at, LIKELY];
        reader.skipImmediates(op);
    }
    return hints;
}
