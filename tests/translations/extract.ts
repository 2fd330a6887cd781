/** Finds the calls of `t` and `msg` in the source. FormatJS's own extractor needs Node 22. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "svelte/compiler";
import { parseAst } from "vite";
import { placeholdersOf } from "./syntax";

export interface Extracted {
    id: string;
    context?: string;
    /** Relative to the project. */
    file: string;
}

export interface Extraction {
    messages: Extracted[];
    /** Calls that cannot be translated or formatted, each with its file and line. */
    problems: string[];
}

interface Node {
    type: string;
    start: number;
    [field: string]: unknown;
}

export function extractAll(root: string): Extraction {
    const all = readdirSync(join(root, "src"), { recursive: true, encoding: "utf8" })
        .map(path => `src/${path.replaceAll("\\", "/")}`)
        .filter(file => /\.(ts|svelte)$/.test(file) && !file.startsWith("src/shared/i18n/"))
        .sort()
        .map(file => extract(file, readFileSync(join(root, file), "utf8")));
    return { messages: all.flatMap(one => one.messages), problems: all.flatMap(one => one.problems) };
}

export function extract(file: string, source: string): Extraction {
    const found: Extraction = { messages: [], problems: [] };
    if (!/i18n\/(message|translate)"/.test(source)) return found;
    const tree = file.endsWith(".svelte") ? parse(source, { modern: true }) : parseAst(source, { lang: "ts" });
    for (const call of calls(tree))
        try {
            found.messages.push({ ...read(call), file });
        } catch (thrown) {
            const line = source.slice(0, call.start).split("\n").length;
            found.problems.push(`${file}:${line}: ${(thrown as Error).message}`);
        }
    return found;
}

function* calls(value: unknown): Generator<Node> {
    if (typeof value !== "object" || value === null) return;
    const node = value as Node;
    if (node.type === "CallExpression" && ["t", "msg"].includes((node.callee as Node).name as string)) yield node;
    for (const child of Object.values(node)) yield* calls(child);
}

function read(call: Node): Omit<Extracted, "file"> {
    const [first, values, context] = call.arguments as (Node | undefined)[];
    const id = literal(first);
    const wanted = placeholdersOf(id).sort().join(", ");
    const given = namesIn(values)?.sort().join(", ") ?? wanted;
    if (given !== wanted) throw new Error(`The placeholders are (${wanted}), but the values are (${given}).`);
    return { id, ...(context && { context: literal(context) }) };
}

function literal(node: Node | undefined): string {
    if (node?.type === "Literal" && typeof node.value === "string") return node.value;
    const quasis = node?.quasis as { value: { cooked: string } }[] | undefined;
    if (quasis?.length === 1) return quasis[0]!.value.cooked;
    throw new Error("A message and its context must be string literals.");
}

/** undefined: the values are not written out in the call. */
function namesIn(values: Node | undefined): string[] | undefined {
    if (values === undefined || values.name === "undefined") return [];
    const properties = values.properties as Node[] | undefined;
    if (!properties?.every(({ type }) => type === "Property")) return undefined;
    return properties.map(({ key }) => ((key as Node).name ?? (key as Node).value) as string);
}
