/** ESLint's parser and scope analysis, without the rest of it. */
import { analyze } from "eslint-scope";
import { latestEcmaVersion, parse } from "espree";
import globals from "globals";
import { t } from "../../../../shared/i18n/translate";
import type { FindProblems, ProgramProblem } from "./problem";

type Program = Parameters<typeof analyze>[0];
type SourceType = "module" | "commonjs";
type ParseError = SyntaxError & { index: number; lineNumber: number; column: number };

/** A file with one of these is not for a browser, where a forgotten `name` or `status` would be defined. */
const FOR_NODE = /\brequire\(|\bprocess\.(?!env\b)|\bfrom ["']node:|^#!/;

function tryParse(text: string, sourceType: SourceType): Program | ParseError {
    try {
        const options = {
            ecmaVersion: "latest",
            sourceType,
            range: true,
            loc: true,
            ecmaFeatures: { jsx: true },
        } as const;
        return parse(text, options) as unknown as Program;
    } catch (thrown) {
        if (thrown instanceof SyntaxError) return thrown as ParseError;
        throw thrown;
    }
}

/** A name does not say whether the file is a module, so it is right if it is right as either. */
export const javascriptProblems: FindProblems = text => {
    const asModule = tryParse(text, "module");
    if (!(asModule instanceof SyntaxError)) return undefinedNames(asModule, "module", text);
    const asScript = tryParse(text, "commonjs");
    if (!(asScript instanceof SyntaxError)) return undefinedNames(asScript, "commonjs", text);
    const { message, lineNumber: line, column } = asScript.index > asModule.index ? asScript : asModule;
    return [
        {
            kind: "syntax",
            message,
            startLineNumber: line,
            startColumn: column,
            endLineNumber: line,
            endColumn: column + 1,
        },
    ];
};

function undefinedNames(program: Program, sourceType: SourceType, text: string): ProgramProblem[] {
    const { globalScope } = analyze(program, { ecmaVersion: latestEcmaVersion, sourceType, jsx: true });
    const isForNode = FOR_NODE.test(text) && !/\b(document|window)\./.test(text);
    const known = new Set([
        ...[globals.builtin, globals.node, globals.jest, isForNode ? {} : globals.browser].flatMap(Object.keys),
        ...[...text.matchAll(/\/\*\s*globals?\s([^*]*)\*\//g)].flatMap(([, names]) => names!.split(/[\s,:]+/)),
    ]);
    return globalScope!.through.flatMap(({ identifier: { name, loc, range } }): ProgramProblem[] => {
        const isGuarded = /\btypeof[\s(]+$/.test(text.slice(Math.max(0, range![0] - 20), range![0]));
        if (known.has(name) || isGuarded) return [];
        const { start, end } = loc!;
        return [
            {
                kind: "name",
                message: t("Undefined name `{name}`", { name }),
                startLineNumber: start.line,
                startColumn: start.column + 1,
                endLineNumber: end.line,
                endColumn: end.column + 1,
            },
        ];
    });
}
