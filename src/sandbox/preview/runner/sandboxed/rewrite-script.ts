/**
 * Rewrites the two things in a script that no property can replace: `location`, and `import()` in a classic script.
 *
 *     location.href        $drydock(location).href
 *     window.location      $drydock(window).location
 *     location = "/"       $drydock.variable(location, $v => location = $v).value = "/"
 *     import("./a.js")     $drydock.importFrom("http://…/script.js")("./a.js")
 *
 * `$drydock` (scripts.ts) returns its argument unless that is the real location, window or document, so a variable or
 * a property that merely has the same name keeps its meaning, and no scope analysis is needed. Lines keep their numbers.
 */
import { type AnyNode, parse } from "acorn";

export const HOOK = "$drydock";

/** "handler": the text of an attribute such as onclick. A module's imports are left to es-module-shims. */
export type ScriptKind = "classic" | "module" | "handler";

/** The fields, by node type, in which an identifier is a value that is read. */
const reads: Partial<Record<AnyNode["type"], readonly string[]>> = {
    ArrayExpression: ["elements"],
    ArrowFunctionExpression: ["body"],
    AssignmentExpression: ["right"],
    AssignmentPattern: ["right"],
    BinaryExpression: ["left", "right"],
    CallExpression: ["arguments"],
    ConditionalExpression: ["consequent", "alternate"],
    LogicalExpression: ["left", "right"],
    MemberExpression: ["object"],
    NewExpression: ["arguments"],
    PropertyDefinition: ["value"],
    ReturnStatement: ["argument"],
    SpreadElement: ["argument"],
    TemplateLiteral: ["expressions"],
    VariableDeclarator: ["init"],
};

const isNode = (value: unknown): value is AnyNode => typeof (value as AnyNode | null)?.type === "string";
const isLocation = (node: AnyNode): boolean => node.type === "Identifier" && node.name === "location";

/** Whether `a?.b` occurs in the chain that ends in `node`: a call around it would end the short circuit early. */
function isOptional(node: AnyNode): boolean {
    if (node.type === "MemberExpression") return node.optional || isOptional(node.object);
    return node.type === "CallExpression" && (node.optional || isOptional(node.callee));
}

const takesLocation = (pattern: AnyNode): boolean =>
    pattern.type === "ObjectPattern" && pattern.properties.some(one => one.type === "Property" && isLocation(one.key));

/** A script that does not parse is returned as it is, for the browser to report. `url` is what its imports are relative to. */
export function rewriteScript(source: string, kind: ScriptKind, url: string): string {
    if (!(kind === "module" ? /\blocation\b/ : /\blocation\b|\bimport\s*\(/).test(source)) return source;
    const edits: { from: number; to: number; text: string }[] = [];
    const replace = (from: number, to: number, text: string) => edits.push({ from, to, text });
    const pass = ({ start, end }: AnyNode) => {
        replace(start, start, ` ${HOOK}(`); // the space is for `return(a).location`
        replace(end, end, ")");
    };
    /** `inCallee`: the node is what `new` is applied to, where a call would take the arguments' place. */
    const visit = (node: AnyNode, inCallee: boolean): void => {
        if (node.type === "MemberExpression" && !inCallee && node.object.type !== "Super" && !isOptional(node.object)) {
            const { computed, property } = node;
            if (computed ? property.type === "Literal" && property.value === "location" : isLocation(property))
                pass(node.object);
        } else if (node.type === "AssignmentExpression" && isLocation(node.left))
            replace(node.left.start, node.left.end, `${HOOK}.variable(location, $v => location = $v).value`);
        else if (node.type === "VariableDeclarator" && node.init && takesLocation(node.id)) pass(node.init);
        else if (node.type === "ImportExpression" && kind !== "module")
            replace(node.start, node.start + "import".length, `${HOOK}.importFrom(${JSON.stringify(url)})`);
        else if (node.type === "ObjectExpression")
            for (const property of node.properties) {
                if (property.type !== "Property" || !isLocation(property.value)) continue;
                if (property.shorthand) replace(property.end, property.end, `: ${HOOK}(location)`);
                else pass(property.value);
            }
        for (const field in node) {
            const value: unknown = Reflect.get(node, field);
            if (typeof value !== "object" || value === null) continue;
            const isCallee = node.type === "NewExpression" ? field === "callee" : inCallee && field === "object";
            for (const child of Array.isArray(value) ? (value as unknown[]) : [value]) {
                if (!isNode(child)) continue;
                if (!isLocation(child)) visit(child, isCallee);
                else if (!isCallee && reads[node.type]?.includes(field)) pass(child);
            }
        }
    };
    try {
        const sourceType = kind === "module" ? "module" : "script";
        const options = { sourceType, preserveParens: true, allowReturnOutsideFunction: kind === "handler" } as const;
        visit(parse(source, { ecmaVersion: "latest", ...options }), false);
    } catch {
        return source;
    }
    let rewritten = "";
    let at = 0;
    // At one position, outer nodes come first, and insertions before a replacement.
    for (const { from, to, text } of edits.sort((a, b) => a.from - b.from || a.to - b.to)) {
        rewritten += source.slice(at, from) + text;
        at = to;
    }
    return rewritten + source.slice(at);
}
