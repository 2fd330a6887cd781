/** The interpreter has a handler for each form, which is made from its definition when the form is first met. */
import { decoded } from "../decoder/record";
import { Flags, storedFlags } from "../flags";
import type { Host } from "../host";
import { Flow, Instruction, type Backend } from "../instruction";
import { definitionOf } from "../instructions/all";
import { HANDLER_CACHE, HANDLER_CACHE_BITS, HANDLER_LIMIT, HASH_FACTOR } from "../layout";
import { accessMemory } from "../memory/access";
import { gpr, Gpr, rip } from "../state";
import { failIf } from "../system/faults";
import { hostFunction, type Linker } from "../wasm/linker";
import { buildFunction, callIndirect, cell, leave, leaveIf, pin, when, type Signature } from "../wasm/statements";
import { I32, I64, select, type Value } from "../wasm/value";

/** Returns the address of the instruction to run next. After a fault, that means nothing. */
const HANDLER = { params: [], result: I64 } as const;

function emitHandler(form: number): Value {
    const next = gpr(Gpr.Ip);
    const backend: Backend = {
        flags: new Flags(storedFlags),
        next,
        access(address, size, access) {
            const linear = accessMemory(address, size, access);
            leaveIf(linear.isZero(), next);
            return linear;
        },
        faultIf: (condition, vector, errorCode) => failIf(condition, vector, errorCode, next),
        interpretIf: () => undefined,
        jump: leave,
    };
    const x = new Instruction(definitionOf(form), form, decoded, backend);
    const condition = x.emit();
    switch (x.definition.flow) {
        case Flow.Jump:
            return x.target.to(I64);
        case Flow.Branch:
            return select(condition!, x.target, x.next).to(I64);
        case Flow.Repeat:
            return select(condition!, rip, x.next.to(I64));
        default:
            return x.next.to(I64);
    }
}

/** The helpers that an instruction of this form can call, in an order that depends only on its definition. */
export function calleesOf(form: number): Signature[] {
    const callees = new Set<Signature>();
    buildFunction(HANDLER, { ofCallee: callee => callees.add(callee).size, ofSignature: () => 0 }, () =>
        emitHandler(form),
    );
    return [...callees];
}

const handlerOf = hostFunction([I32], I32, (host: Host, form: number) => host.handlerOf(form));

/** Runs the instruction in `decoded`. */
export function callHandler(): Value {
    const slot = pin(
        decoded.form
            .mul(HASH_FACTOR)
            .shr(32 - HANDLER_CACHE_BITS)
            .shl(3),
    );
    const [form, handler] = [cell(4, slot, HANDLER_CACHE), cell(4, slot, HANDLER_CACHE + 4)];
    const load = (): void => {
        handler.set(handlerOf(decoded.form));
        form.set(decoded.form);
    };
    when(form.ne(decoded.form), load, "unlikely");
    return pin(callIndirect(HANDLER, handler));
}

/** The handlers, in the first HANDLER_LIMIT entries of the table. */
export class Handlers {
    readonly #numbers = new Map<number, number>();

    constructor(
        private readonly linker: Linker,
        private readonly table: WebAssembly.Table,
        private readonly host: Pick<Host, "memory">,
    ) {
        this.#clear();
    }

    numberOf(form: number): number {
        let number = this.#numbers.get(form);
        if (number !== undefined) return number;
        // real programs use a fraction of the limit
        if (this.#numbers.size === HANDLER_LIMIT) this.#clear();
        number = this.#numbers.size;
        this.#numbers.set(form, number);
        // Each module has pages of its own, and hundreds would overflow the host's TLB. So merge them now and then.
        const first = Number.isInteger(Math.log2(number)) ? 0 : number;
        const forms = first === 0 ? [...this.#numbers.keys()] : [form];
        const { functions } = this.linker.compile(forms.map(form => ({ ...HANDLER, body: () => emitHandler(form) })));
        functions.forEach((handler, index) => this.table.set(first + index, handler));
        return number;
    }

    #clear(): void {
        this.#numbers.clear();
        // no form has all bits set
        this.host.memory.bytes.fill(0xff, HANDLER_CACHE, HANDLER_CACHE + (8 << HANDLER_CACHE_BITS));
    }
}
