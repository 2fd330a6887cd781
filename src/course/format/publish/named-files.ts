/** Which of a lesson's pictures, handouts, setup files and solution files it names, for any student's variables. */
import { parseDocument } from "../markdown/document";
import { parseLink } from "../markdown/links";
import { parseSolveLine } from "../solve-script";
import type { Variable } from "../variables";
import type { YamlTemplate } from "./yaml-template";

export interface LessonTexts {
    /** lesson.md */
    markdown: string;
    header: YamlTemplate;
    checks: YamlTemplate;
    /** solve.sh */
    solve: string;
}

/** Returns a test for a path in the lesson's folder. */
export function namedFiles(
    { markdown, header, checks, solve }: LessonTexts,
    vars: Readonly<Record<string, Variable>>,
): (path: string) => boolean {
    // hints are Markdown, other fields hold lines as in solve.sh, and a variable's value can be either
    const fields = [...header.texts(), ...checks.texts()];
    const documents = [markdown, ...fields.filter(text => /\]\(|\]:/.test(text))].map(text => parseDocument(text));
    const saved = [solve, ...fields]
        .flatMap(text => text.split(/\r?\n/))
        .map(parseSolveLine)
        .flatMap(action => (action?.kind === "save" ? [action.from] : []));
    const links = documents.flatMap(document => document.links.map(({ address }) => parseLink(address)));
    const linked = links.flatMap(link => (link?.kind === "file" ? [link.path] : []));
    const sources = [
        ...header.textsAt(["prepare", "files", "*"]),
        ...checks.textsAt(["*", "prepare", "files", "*"]),
        ...checks.textsAt(["*", "expect", "*", "script", "helpers"]),
        ...checks.textsAt(["*", "expect", "*", "script", "texts", "*"]),
    ];
    const patterns = [
        ...documents.flatMap(({ pictures }) => pictures.map(({ path }) => path)),
        ...links.flatMap(link => (link?.kind === "handout" ? [link.path] : [])),
        ...sources.map(path => `prepare/${path}`),
        ...[...saved, ...linked, ...header.textsAt(["open", "file"])].map(path => `solution/${path}`),
    ].map(path => patternOf(path, vars));
    return path => patterns.some(pattern => pattern.test(path));
}

function patternOf(path: string, vars: Readonly<Record<string, Variable>>): RegExp {
    const values = new Map(Object.entries(vars).flatMap(([name, variable]) => valuePatterns(name, variable)));
    const parts = path
        .split(/(\{\{[a-z0-9-]+\}\})/)
        .map((part, index) => (index % 2 === 1 ? values.get(part.slice(2, -2)) : undefined) ?? literal(part));
    return new RegExp(`^${parts.join("")}$`);
}

function valuePatterns(name: string, variable: Variable): [string, string][] {
    const anyOf = (values: readonly unknown[]) => `(?:${values.map(value => literal(String(value))).join("|")})`;
    if ("range" in variable) return [[name, "\\d{1,10}"]];
    if ("choose" in variable) return [[name, anyOf(variable.choose)]];
    const { variants } = variable;
    return Object.keys(variants[0]!).map(field => [`${name}-${field}`, anyOf(variants.map(one => one[field]))]);
}

const literal = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&");
