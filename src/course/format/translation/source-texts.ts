/** What there is to translate in the folder of a course, a part or a lesson. Variables stay as `{{name}}`. */
import { textOf, type FileContent } from "../file-tree";
import { parseDocument } from "../markdown/document";
import { isPublishedBeside } from "../markdown/markdown";
import { YamlTemplate, type Pattern } from "../publish/yaml-template";
import { headerSchema } from "../schema/schema";
import { substitute, type Variable, type Variables } from "../variables";
import { YamlFile } from "../yaml/yaml-file";
import { isFields } from "../yaml/yaml-shape";
import { answerContext, answerSource, type TypedAnswer } from "./answers";
import { translateMarkdown } from "./markdown-texts";
import { TRANSLATIONS } from "./paths";
import { translateSvg } from "./svg-labels";
import { unwrapped, type Translator } from "./translation";

/** By path in the folder. */
type Files = ReadonlyMap<string, FileContent>;

export interface SourceText {
    text: string;
    /** For a label, its diagram; for typed answers, their question. */
    context?: string;
    /** Tells the translator where it is shown. */
    role: string;
}

export const keyOf = ({ text, context }: Pick<SourceText, "text" | "context">): string =>
    `${context ?? ""}\u0004${text}`;

const OUTLINE: Record<string, Pattern[]> = {
    title: [["title"]],
    summary: [["summary"]],
    objective: [["objectives", "*"]],
    recap: [
        ["recap", "points", "*"],
        ["recap", "reading", "*", "title"],
    ],
    "what a command does": [
        ["recap", "commands", "*", "does"],
        ["cheatSheet", "*", "does"],
    ],
};

const CHECKS: Record<string, Pattern[]> = {
    "goal, after “Goal:”": [["*", "goal"]],
    question: [
        ["*", "questions", "*", "ask"],
        ["*", "questions", "*", "review", "ask"],
    ],
    choice: [["*", "questions", "*", "choices", "*"]],
    feedback: [
        ["*", "why", "*"],
        ["*", "expect", "*", "answer", "explain"],
        ["*", "questions", "*", "review", "explain"],
    ],
    "what a check looks for, after “Found:”": [
        ["*", "expect", "*", "*", "wanted"],
        ["*", "expect", "*", "script", "name"],
    ],
};

/** A quoted sentence in a script. */
const PRINTED = /(?<=\s)"((?:[^"\\\n]|\\.)*[.?!])"|(?<=\s)'([^'\n]*[.?!])'/g;

/** Combinations of the variables whose values are prose. */
const MOST_VARIANTS = 64;

export function sourceTexts(files: Files): SourceText[] {
    const found = new Map<string, SourceText>();
    const adding =
        (role: string, context?: string): Translator =>
        text => {
            const one = { text: unwrapped(text), role, ...(context !== undefined && { context }) };
            if (hasWords(one.text) && !found.has(keyOf(one))) found.set(keyOf(one), one);
            return text;
        };
    const addFields = (yaml: YamlTemplate | undefined, roles: Record<string, Pattern[]>): void => {
        for (const [role, patterns] of Object.entries(roles))
            for (const pattern of patterns) yaml?.textsAt(pattern).forEach(text => adding(role)(text));
    };
    const yamlOf = (name: string) => (files.has(name) ? YamlTemplate.read(textOf(files.get(name))) : undefined);

    for (const name of ["course.yaml", "part.yaml"]) addFields(yamlOf(name), OUTLINE);
    const glossary = yamlOf("glossary.yaml")?.valueAt([]);
    for (const term of Object.values(isFields(glossary) ? glossary : {}))
        for (const [role, text] of Object.entries(isFields(term) ? term : {}))
            if (typeof text === "string") adding(`glossary ${role}`)(text.replace(/\s+/g, " "));

    const source = textOf(files.get("lesson.md"));
    const header = parseDocument(source).header?.text;
    if (header === undefined) return [...found.values()];
    addFields(YamlTemplate.read(header), OUTLINE);
    for (const variables of proseVariants(new YamlFile("lesson.md", header).check(headerSchema)?.vars ?? {})) {
        const body = source
            .split(/\r?\n/)
            .slice(header.split("\n").length + 2)
            .join("\n");
        const { introduction, steps } = parseDocument(substitute(body, variables));
        translateMarkdown(introduction, adding("text"));
        for (const { title, prose, after } of steps) {
            adding("step title")(title);
            for (const markdown of [prose, after]) translateMarkdown(markdown, adding("text"));
        }
        const checks = YamlTemplate.read(substitute(textOf(files.get("checks.yaml")), variables));
        addFields(checks, CHECKS);
        for (const hint of checks?.textsAt(["*", "hints", "*"]) ?? []) translateMarkdown(hint, adding("hint"));
        const helpers = checks?.textsAt(["*", "expect", "*", "script", "helpers"]) ?? [];
        const scripts = [
            ...(checks?.textsAt(["*", "expect", "*", "script", "run"]) ?? []),
            ...helpers.map(path => substitute(textOf(files.get(`prepare/${path}`)), variables)),
        ];
        for (const [, double, single] of scripts.join("\n").matchAll(PRINTED)) {
            const sentence = double?.replace(/\\([\\"`$])/g, "$1") ?? single!;
            if (isProse(sentence)) adding("feedback from a script")(sentence);
        }
        for (const answer of typedAnswers(checks?.valueAt([])))
            adding("other right answers, separated by |", answerContext(answer.question))(answerSource(answer));
    }
    for (const [path, content] of files)
        if (isDiagram(path)) translateSvg(textOf(content), adding("label: keep it as short as the source", path));
    return [...found.values()];
}

export const isDiagram = (path: string): boolean =>
    /\.svg$/i.test(path) && isPublishedBeside(path) && !path.startsWith(`${TRANSLATIONS}/`);

/** Not so a number, a variable or code alone. */
const hasWords = (text: string): boolean => /\p{L}/u.test(text.replace(/`[^`]*`|\{\{[a-z0-9-]+\}\}/g, ""));

const isProse = (text: string): boolean => /\S\s+\S+\s+\S|[\u3040-\u9fff]/.test(text);

/** A drill's hints and explanations are values of its variants, and are translated where they are shown. */
function proseVariants(vars: Readonly<Record<string, Variable>>): Variables[] {
    let combinations: [string, string][][] = [[]];
    for (const [name, variable] of Object.entries(vars)) {
        if ("range" in variable) continue;
        const options: [string, string][][] =
            "choose" in variable
                ? variable.choose.map(value => [[name, String(value)]])
                : variable.variants.map(one =>
                      Object.entries(one).map(([field, value]) => [`${name}-${field}`, String(value)]),
                  );
        const prose = new Set(options.flat().flatMap(([key, value]) => (isProse(value) ? [key] : [])));
        if (prose.size === 0) continue;
        const values = options.map(option => option.filter(([key]) => prose.has(key)));
        const isFew = combinations.length * values.length <= MOST_VARIANTS;
        // beyond the limit each value still appears once
        combinations = isFew
            ? combinations.flatMap(before => values.map(option => [...before, ...option]))
            : Array.from({ length: Math.max(combinations.length, values.length) }, (_, index) => [
                  ...combinations[index % combinations.length]!,
                  ...values[index % values.length]!,
              ]);
    }
    return combinations.map(entries => new Map(entries));
}

/** `checks`: checks.yaml as it is written, perhaps with mistakes. Answers with variables are names or numbers. */
function typedAnswers(checks: unknown): TypedAnswer[] {
    return Object.values(isFields(checks) ? checks : {}).flatMap(step => {
        if (!isFields(step) || !Array.isArray(step.expect) || !isFields(step.questions)) return [];
        const { questions } = step;
        return step.expect.flatMap((check: unknown) => {
            const spec = isFields(check) && isFields(check.answer) ? check.answer : {};
            const question = String(spec.question);
            const asked = questions[question];
            if (asked === undefined || (isFields(asked) && asked.choices !== undefined)) return [];
            const accept = [spec.accept ?? []].flat().map(String);
            const answer = { question, accept, matches: typeof spec.matches === "string" ? spec.matches : undefined };
            return answerSource(answer).includes("{{") ? [] : [answer];
        });
    });
}
