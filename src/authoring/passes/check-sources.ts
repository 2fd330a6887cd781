/**
 * What the code of a check kind does, as a hash: of its file and of those that this one imports from src/checks,
 * without types, comments and line breaks. So a change to one kind does not touch the records of lessons without it.
 */
import { existsSync, readFileSync } from "node:fs";
import { dirname, join, relative, resolve, sep } from "node:path";
import ts from "typescript";
import { root } from "../../host/project";
import { hashOf } from "../../image-builder/workshop/stage";

const checksFolder = join(root, "src/checks");

/** Returns a function from a kind's name to its hash. Reads each file once. */
export function checkSources(folder = checksFolder): (kind: string) => string {
    const programs = new Map<string, Program>();
    const programOf = (file: string): Program => {
        const known = programs.get(file) ?? compile(file);
        programs.set(file, known);
        return known;
    };
    return kind =>
        hashOfCode([join(folder, `kinds/${kind}/${kind}.ts`)], path => path.startsWith(folder + sep), programOf);
}

/** Where the code that solves and checks any lesson begins, below src. */
const RUNNER = [
    "authoring/solve-run.ts",
    "authoring/solve-target.ts",
    "authoring/prose/run.ts",
    "authoring/students/copied.ts",
    "checks/runner/run.ts",
    "lesson/solve-script.ts",
];

/** The registry leads to every check kind, and each of those has its own hash. */
const IN_RUNNER = /^(authoring\/(solve-|prose\/|students\/)|base\/wildcards|engine\/|checks\/(?!registry\.ts))/;

/** The same kind of hash for the lesson runner. */
export const runnerSource = (src = join(root, "src")): string =>
    hashOfCode(
        RUNNER.map(path => join(src, path)),
        path => IN_RUNNER.test(relative(src, path).replaceAll(sep, "/")),
        compile,
    );

function hashOfCode(
    starts: string[],
    follows: (file: string) => boolean,
    programOf: (file: string) => Program,
): string {
    const reached = new Set(starts);
    const code = new Map<string, string>();
    // the loop also visits what it adds
    for (const file of reached) {
        const program = programOf(file);
        code.set(file, program.code);
        for (const next of program.imports.filter(follows)) reached.add(next);
    }
    return hashOf(...[...reached].sort().map(file => code.get(file)!)).slice(0, 16);
}

interface Program {
    code: string;
    /** Files of the project that it loads when it runs. */
    imports: string[];
}

function compile(file: string): Program {
    const { outputText: code } = ts.transpileModule(readFileSync(file, "utf8"), {
        compilerOptions: { target: ts.ScriptTarget.ESNext, module: ts.ModuleKind.ESNext, removeComments: true },
    });
    const imports = ts
        .preProcessFile(code)
        .importedFiles.map(({ fileName }) => resolve(dirname(file), `${fileName}.ts`))
        .filter(path => existsSync(path));
    return { code, imports };
}
