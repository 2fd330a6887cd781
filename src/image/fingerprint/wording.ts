/** Which parts of a program only people read. Rewording them changes no build's output and no verdict. */
import type { AnyNode } from "acorn";

/** "errors": the wording of errors and progress lines. "sentences": every sentence as well. */
export type Ignored = "errors" | "sentences";

/** Their arguments are compared with what a program printed. */
const MATCHING = new Set(["includes", "startsWith", "endsWith", "indexOf", "split", "replace", "replaceAll", "RegExp"]);

const FUNCTION_WORD = /\b(the|an?|is|are|was|has|have|does|not|no|it|its|to|of|with|that|your?)\b/i;
const SHELL_SYNTAX = /[|&<>=\\\n]|\$[\w({]|; *(do|then)\b|^[a-z].* -/;

function isSentence(text: string): boolean {
    if (text.trim().split(/ +/).length < 3 || SHELL_SYNTAX.test(text.trim())) return false;
    return /^[A-Z].*[.?!]$/.test(text.trim()) || FUNCTION_WORD.test(text);
}

function calledName(node: AnyNode): string | undefined {
    if (node.type !== "CallExpression" && node.type !== "NewExpression") return undefined;
    const named = node.callee.type === "MemberExpression" ? node.callee.property : node.callee;
    return named.type === "Identifier" ? named.name : undefined;
}

const isCompared = (parent: AnyNode): boolean =>
    parent.type === "SwitchCase" ||
    (parent.type === "BinaryExpression" && parent.operator !== "+") ||
    MATCHING.has(calledName(parent) ?? "");

/** What counts of `node`: itself, or what is left of it without its wording. */
export function withoutWording(node: AnyNode, parent: AnyNode, ignored: Ignored): unknown {
    if (node.type === "NewExpression" && calledName(node) === "DrydockError")
        return { ...node, arguments: node.arguments.slice(0, 1) };
    if (node.type === "CallExpression" && calledName(node) === "progress") return { ...node, arguments: [] };
    if (ignored === "errors" || isCompared(parent)) return node;
    if (node.type === "Literal" && typeof node.value === "string" && isSentence(node.value)) return [];
    if (node.type === "TemplateLiteral" && isSentence(node.quasis.map(({ value }) => value.cooked).join("X")))
        return node.expressions;
    return node;
}
