/** One module as it runs: a hash without comments, types, layout and wording, and what it loads. */
import { createHash } from "node:crypto";
import { basename } from "node:path";
import { parse, type AnyNode } from "acorn";
import { transformSync } from "esbuild";
import { scanImports } from "./imports";
import { withoutWording, type Ignored } from "./wording";

export interface Module {
    hash: string;
    /** As they are written: modules, packages, and files named by `new URL(…, import.meta.url)`. */
    specifiers: string[];
}

export const shortHash = (content: string | Uint8Array): string =>
    createHash("sha256").update(content).digest("hex").slice(0, 16);

const isNode = (value: unknown): value is AnyNode => typeof value === "object" && value !== null && "type" in value;

function specifierOf(node: AnyNode): AnyNode | null | undefined {
    if ("source" in node) return node.source;
    if (node.type !== "NewExpression") return undefined;
    const [path, base] = node.arguments;
    return base?.type === "MemberExpression" && base.object.type === "MetaProperty" ? path : undefined;
}

/** `source`: TypeScript or JavaScript. Throws if it does not parse. */
export function describeModule(source: string, ignored: Ignored): Module {
    const { code } = transformSync(source, { loader: "ts", target: "esnext" });
    const program = parse(code, { ecmaVersion: "latest", sourceType: "module" });
    const paths = new Map<AnyNode, string>();

    function visit(value: unknown, parent: AnyNode): unknown {
        if (Array.isArray(value)) return value.map(item => visit(item, parent));
        if (!isNode(value)) return typeof value === "bigint" ? String(value) : value;
        // without its folder, so that moving files changes no hash
        if (paths.has(value)) return basename(paths.get(value)!);
        const specifier = specifierOf(value);
        if (specifier?.type === "Literal") paths.set(specifier, String(specifier.value));
        const counted = withoutWording(value, parent, ignored);
        if (!isNode(counted)) return visit(counted, value);
        return Object.entries(counted)
            .filter(([name]) => name !== "start" && name !== "end" && name !== "raw")
            .map(([name, child]) => [name, visit(child, value)]);
    }

    return {
        hash: shortHash(JSON.stringify(visit(program, program))),
        specifiers: scanImports(code).map(({ specifier }) => specifier),
    };
}
