/** The binary format of a module. Everything that it imports comes from "cpu". */
import type { FunctionBody, Signature } from "./statements";
import { I32 } from "./value";
import { Writer } from "./writer";

export interface ModuleParts {
    functions: readonly (Signature & FunctionBody & { name?: string })[];
    /** Functions, by name. They are numbered before the module's own. */
    imports: readonly (readonly [name: string, Signature])[];
    signatures: SignatureIndexes;
    usesTable: boolean;
    /** Places in `functions`. Each is exported under its place in this list. */
    exports: readonly number[];
    /** So many of the first functions are put into the table, from the imported index "tableBase" on. */
    tabled?: number;
    /** By name. */
    customSections?: Readonly<Record<string, string>>;
}

export interface SignatureIndexes {
    all: readonly Signature[];
    indexOf: (signature: Signature) => number;
}

const enum Section {
    Custom,
    Type,
    Import,
    Function,
    Export = 7,
    Element = 9,
    Code,
}

const enum External {
    Function,
    Table,
    Memory,
    Global,
}

const MAGIC_AND_VERSION = [0, 0x61, 0x73, 0x6d, 1, 0, 0, 0];
const [FUNCTION_TYPE, FUNCREF, FUNCTION_NAMES] = [0x60, 0x70, 1];
/** One active segment, at the value of the first global. */
const ELEMENTS_AT_GLOBAL = [1, 0, 0x23, 0, 0x0b];

const shared = new Writer();

/** Adds the item if there is none that matches. */
export function indexIn<Item>(items: Item[], item: Item, matches: (other: Item) => boolean): number {
    const index = items.findIndex(matches);
    return index < 0 ? items.push(item) - 1 : index;
}

const isSame = (one: Signature, other: Signature): boolean =>
    one.result === other.result &&
    one.params.length === other.params.length &&
    one.params.every((type, index) => type === other.params[index]);

export function signatureIndexes(): SignatureIndexes {
    const all: Signature[] = [];
    return { all, indexOf: signature => indexIn(all, signature, other => isSame(other, signature)) };
}

/** The result is a view of `out`, and lasts until that is used again. */
export function encodeModule(parts: ModuleParts, out = shared): Uint8Array<ArrayBuffer> {
    const { functions, imports, signatures, usesTable, exports, tabled, customSections = {} } = parts;
    const section = (id: number, content: () => void): void => {
        out.byte(id);
        out.sized(content);
    };
    const custom = (name: string, content: () => void): void =>
        section(Section.Custom, () => {
            out.name(name);
            content();
        });
    const imported = imports.map(([name, callee]): [string, number[]] => [
        name,
        [External.Function, signatures.indexOf(callee)],
    ]);
    imported.push(["memory", [External.Memory, 0, 1]]);
    if (usesTable) imported.push(["table", [External.Table, FUNCREF, 0, 1]]);
    if (tabled) imported.push(["tableBase", [External.Global, I32, 0]]);
    const ownTypes = functions.map(signatures.indexOf);

    out.length = 0;
    out.append(MAGIC_AND_VERSION);
    section(Section.Type, () =>
        out.vector(signatures.all, ({ params, result }) =>
            out.append([FUNCTION_TYPE, params.length, ...params, ...(result ? [1, result] : [0])]),
        ),
    );
    section(Section.Import, () =>
        out.vector(imported, ([name, description]) => {
            out.name("cpu");
            out.name(name);
            out.append(description);
        }),
    );
    section(Section.Function, () => out.vector(ownTypes, type => out.unsigned(type)));
    section(Section.Export, () =>
        out.vector(exports, (place, index) => {
            out.name(String(index));
            out.byte(External.Function);
            out.unsigned(imports.length + place);
        }),
    );
    if (tabled)
        section(Section.Element, () => {
            out.append(ELEMENTS_AT_GLOBAL);
            out.vector(functions.slice(0, tabled), (_, index) => out.unsigned(imports.length + index));
        });
    custom("metadata.code.branch_hint", () =>
        out.vector(functions, ({ hints }, index) => {
            out.unsigned(imports.length + index);
            out.unsigned(hints.length / 2);
            for (let at = 0; at < hints.length; at += 2) {
                out.unsigned(hints[at]!);
                out.byte(1);
                out.byte(hints[at + 1]!);
            }
        }),
    );
    section(Section.Code, () =>
        out.vector(functions, ({ bytes }) => {
            out.unsigned(bytes.length);
            out.append(bytes);
        }),
    );
    const names = functions.flatMap(({ name }, index) => (name ? [{ name, index }] : []));
    if (names.length > 0)
        custom("name", () =>
            section(FUNCTION_NAMES, () =>
                out.vector(names, ({ name, index }) => {
                    out.unsigned(imports.length + index);
                    out.name(name);
                }),
            ),
        );
    for (const [name, text] of Object.entries(customSections))
        custom(name, () => out.append(new TextEncoder().encode(text)));
    return out.bytes.subarray(0, out.length);
}
