/** Turns functions into modules, and links them with the functions that they call. */
import {
    buildFunction,
    callOf,
    perform,
    pin,
    type FunctionBody,
    type Indexes,
    type Place,
    type Signature,
} from "./statements";
import type { Operand, Type, Value } from "./value";
import { Writer } from "./writer";

export interface Source extends Signature {
    /** Shown in profiles. */
    name?: string;
    /** Only such a function may use `callIndirect`: some engines copy the table for each module that imports it. */
    usesTable?: boolean;
    body: (...params: Place[]) => Value | void;
}

/** Written in TypeScript. An i64 arrives as a bigint. */
interface HostSource extends Signature {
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

/** A helper without effects: its call is an ordinary value, which is evaluated only if it is used. */
export function pureHelper(name: string, params: Type[], result: Type, body: Source["body"]): Callable {
    const source = { name, params, result, body };
    return Object.assign((...args: Operand[]) => callOf(source, args), { source });
}

/** `run` gets the linker's host before its arguments. */
export const hostFunction = (params: Type[], result: Type | undefined, run: HostSource["run"]): Callable =>
    callable({ params, result, run });

const enum Section {
    Custom,
    Type,
    Import,
    Function,
    Export = 7,
    Code = 10,
}

const enum External {
    Function,
    Table,
    Memory,
}

const MAGIC_AND_VERSION = [0, 0x61, 0x73, 0x6d, 1, 0, 0, 0];
const [FUNCTION_TYPE, FUNCREF, FUNCTION_NAMES] = [0x60, 0x70, 1];

const out = new Writer();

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

    /** Makes one module. `bytes` is its size. */
    compile(sources: readonly Source[]): { functions: Compiled[]; bytes: number } {
        const callees: Signature[] = [];
        const signatures: Signature[] = [];
        const indexes: Indexes = {
            ofCallee: callee => indexIn(callees, callee, other => other === callee),
            ofSignature: signature => indexIn(signatures, signature, other => isSame(other, signature)),
        };
        const bodies = sources.map(source => buildFunction(source, indexes, source.body));
        const bytes = encodeModule(sources, bodies, callees, signatures, indexes);
        // before the callees are linked, which reuses the buffer
        const module = new WebAssembly.Module(bytes);
        const imports: WebAssembly.ModuleImports = { memory: this.memory, table: this.table };
        callees.forEach((callee, index) => (imports[index] = this.link(callee as Source)));
        const { exports } = new WebAssembly.Instance(module, { cpu: imports });
        return { functions: sources.map((_, index) => exports[index] as Compiled), bytes: bytes.length };
    }
}

function indexIn<Item>(items: Item[], item: Item, matches: (other: Item) => boolean): number {
    const index = items.findIndex(matches);
    return index < 0 ? items.push(item) - 1 : index;
}

const isSame = (one: Signature, other: Signature): boolean =>
    one.result === other.result &&
    one.params.length === other.params.length &&
    one.params.every((type, index) => type === other.params[index]);

function encodeModule(
    sources: readonly Source[],
    bodies: readonly FunctionBody[],
    callees: readonly Signature[],
    signatures: readonly Signature[],
    indexes: Indexes,
): Uint8Array<ArrayBuffer> {
    const section = (id: number, content: () => void): void => {
        out.byte(id);
        out.sized(content);
    };
    const imported = (name: string, description: number[]): void => {
        out.name("cpu");
        out.name(name);
        out.append(description);
    };
    const calleeTypes = callees.map(callee => indexes.ofSignature(callee));
    const ownTypes = sources.map(source => indexes.ofSignature(source));
    const usesTable = sources.some(source => source.usesTable);

    out.length = 0;
    out.append(MAGIC_AND_VERSION);
    section(Section.Type, () =>
        out.vector(signatures, ({ params, result }) =>
            out.append([FUNCTION_TYPE, params.length, ...params, ...(result ? [1, result] : [0])]),
        ),
    );
    section(Section.Import, () => {
        out.unsigned(callees.length + (usesTable ? 2 : 1));
        calleeTypes.forEach((type, index) => imported(String(index), [External.Function, type]));
        imported("memory", [External.Memory, 0, 1]);
        if (usesTable) imported("table", [External.Table, FUNCREF, 0, 1]);
    });
    section(Section.Function, () => out.vector(ownTypes, type => out.unsigned(type)));
    section(Section.Export, () =>
        out.vector(sources, (_, index) => {
            out.name(String(index));
            out.byte(External.Function);
            out.unsigned(callees.length + index);
        }),
    );
    section(Section.Custom, () => {
        out.name("metadata.code.branch_hint");
        out.vector(bodies, ({ hints }, index) => {
            out.unsigned(callees.length + index);
            out.unsigned(hints.length / 2);
            for (let at = 0; at < hints.length; at += 2) {
                out.unsigned(hints[at]!);
                out.byte(1);
                out.byte(hints[at + 1]!);
            }
        });
    });
    section(Section.Code, () =>
        out.vector(bodies, ({ bytes }) => {
            out.unsigned(bytes.length);
            out.append(bytes);
        }),
    );
    if (sources[0]?.name)
        section(Section.Custom, () => {
            out.name("name");
            section(FUNCTION_NAMES, () =>
                out.vector(sources, ({ name = "" }, index) => {
                    out.unsigned(callees.length + index);
                    out.name(name);
                }),
            );
        });
    return out.bytes.subarray(0, out.length);
}
