/** Turns functions into modules, and links them with the functions that they call. */
import { encodeModule, indexIn, signatureIndexes } from "./module";
import { buildFunction, callOf, perform, pin, type Indexes, type Place, type Signature } from "./statements";
import type { Operand, Type, Value } from "./value";

export interface Source extends Signature {
    /** Shown in profiles. */
    name?: string;
    /** Only such a function may use `callIndirect`: some engines copy the table for each module that imports it. */
    usesTable?: boolean;
    body: (...params: Place[]) => Value | void;
}

/** Written in TypeScript. An i64 arrives as a bigint. */
export interface HostSource extends Signature {
    run: (host: never, ...args: never[]) => unknown;
}

export type Compiled = (...args: never[]) => unknown;

/** Calling it emits the call. The result, if there is one, is pinned. */
export interface Callable {
    (...args: Operand[]): Value;
    source: Source | HostSource;
}

function callable(source: Source | HostSource): Callable {
    const call = (...args: Operand[]): Value => {
        const value = callOf(source, args);
        if (source.result) return pin(value);
        perform(value);
        return value;
    };
    return Object.assign(call, { source });
}

/** A function in WebAssembly. It is compiled when the first module that calls it is. */
export const helper = (name: string, params: Type[], result: Type | undefined, body: Source["body"]): Callable =>
    callable({ name, params, result, body });

/** Allows the helper to use `callIndirect`. */
export function withTable(callable: Callable): Callable {
    Object.assign(callable.source, { usesTable: true });
    return callable;
}

/** A helper without effects: its call is an ordinary value, which is evaluated only if it is used. */
export function pureHelper(name: string, params: Type[], result: Type, body: Source["body"]): Callable {
    const source = { name, params, result, body };
    return Object.assign((...args: Operand[]) => callOf(source, args), { source });
}

/** `run` gets the linker's host before its arguments. */
export const hostFunction = (params: Type[], result: Type | undefined, run: HostSource["run"]): Callable =>
    callable({ params, result, run });

export class Linker {
    readonly #linked = new Map<Signature, Compiled>();

    constructor(
        private readonly memory: WebAssembly.Memory,
        private readonly table: WebAssembly.Table,
        private readonly host: unknown,
    ) {}

    link(source: Source | HostSource): Compiled {
        let linked = this.#linked.get(source);
        if (!linked) {
            linked =
                "run" in source ? source.run.bind(undefined, this.host as never) : this.compile([source]).functions[0]!;
            this.#linked.set(source, linked);
        }
        return linked;
    }

    /** `imports`: all but the memory and the table. */
    instantiate(module: WebAssembly.Module, imports: WebAssembly.ModuleImports): WebAssembly.Instance {
        return new WebAssembly.Instance(module, { cpu: { ...imports, memory: this.memory, table: this.table } });
    }

    /** Makes one module. `bytes` is its size. */
    compile(sources: readonly Source[]): { functions: Compiled[]; bytes: number } {
        const callees: Signature[] = [];
        const signatures = signatureIndexes();
        const indexes: Indexes = {
            ofCallee: callee => indexIn(callees, callee, other => other === callee),
            ofSignature: signatures.indexOf,
        };
        const bytes = encodeModule({
            functions: sources.map(source => ({ ...source, ...buildFunction(source, indexes, source.body) })),
            imports: callees.map((callee, index) => [String(index), callee]),
            signatures,
            usesTable: sources.some(source => source.usesTable),
            exports: [...sources.keys()],
        });
        // before the callees are linked, which reuses the buffer
        const module = new WebAssembly.Module(bytes);
        const { exports } = this.instantiate(
            module,
            Object.fromEntries(callees.map((callee, index) => [index, this.link(callee as Source)])),
        );
        return { functions: sources.map((_, index) => exports[index] as Compiled), bytes: bytes.length };
    }
}
