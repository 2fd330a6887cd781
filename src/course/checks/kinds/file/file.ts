/** The check kind `file`: a file in the workspace, its text, and the instructions of a Dockerfile. */
import * as v from "valibot";
import { authored, list, msg } from "../../../../shared/i18n/message";
import { decodeText } from "../../../../shared/bytes/bytes";
import type { CheckContext, CheckKind, CheckResult } from "../../check";
import { fail, fileFailures } from "./failures";
import { ignoreProblem } from "./ignore";
import { instructionProblem, instructionSchema } from "./instruction";
import { missingFile } from "./missing";
import { mistakeIn } from "./dockerfile";
import { flag, pattern, text, texts, wanted } from "../../fields";
import { around, firstLines, pass } from "../../outcome";
import { loadPart } from "../../part";
import { toPattern } from "../../patterns/patterns";

const schema = v.strictObject({
    path: v.pipe(
        text("Path in the workspace."),
        v.regex(/^(?!\/)(?!.*(^|\/)\.\.(\/|$))/, "must stay inside the workspace"),
    ),
    exists: v.optional(flag("false: there must be no such file.")),
    contains: v.optional(texts("Texts it must contain. Any number of spaces counts as one.")),
    lacks: v.optional(texts("Texts it must not contain.")),
    matches: v.optional(pattern("A regular expression that it must match.")),
    wanted: wanted('`app.run` with `host="0.0.0.0"`'),
    ignores: v.optional(
        texts("For a `.dockerignore`: files that it must exclude, as paths in the build context. They need not exist."),
    ),
    keeps: v.optional(texts("For a `.dockerignore`: files that it must not exclude.")),
    instruction: v.optional(
        v.pipe(
            v.union([instructionSchema, v.array(instructionSchema)]),
            v.transform(value => [value].flat()),
            v.description(
                "An instruction, or a list of instructions, that this Dockerfile must contain: `name`, and `arguments`, `contains`, `matches`, `form`, `before`, `after`, `count`.",
            ),
        ),
    ),
});

export type FileSpec = v.InferOutput<typeof schema>;

export const file: CheckKind<FileSpec> = {
    name: "file",
    summary: "A file in the workspace: that it exists, its text, or the instructions of a Dockerfile.",
    schema,
    failures: fileFailures,
    describe: ({ path, exists, instruction, contains }) => {
        if (exists === false) return msg("no file {path}", { path });
        const contents = instruction?.length ? instruction.map(one => one.name) : contains?.map(one => `"${one}"`);
        return contents
            ? msg("the file {path} with {contents}", { path, contents: list(contents, "commas") })
            : msg("the file {path}", { path });
    },
    about: ({ path }) => `file ${path}`,
    run,
};

async function run(spec: FileSpec, context: CheckContext): Promise<CheckResult> {
    const { path } = spec;
    const entry = await context.workspace.stat(path);
    if (spec.exists === false)
        return entry
            ? fail("file.still-there", {
                  message: msg("The file {path} is still there. Remove it with `rm {path}`.", { path }),
                  expected: msg("no such file"),
                  found: path,
              })
            : pass(msg("There is no file {path}.", { path }));
    if (!entry) return missingFile(path, context);
    if (entry.kind === "folder")
        return fail("file.is-folder", {
            message: msg(
                "{path} is a folder, but this step asks for a file of that name. Rename the folder or remove it, then create the file.",
                { path },
            ),
            expected: msg("a file"),
            found: msg("a folder"),
        });
    const content = decodeText(
        await context.memo(`file ${path}`, () => context.workspace.read(path, { signal: context.signal })),
    );
    if (content.trim() === "")
        return fail("file.empty", {
            message: msg("{path} is empty. Write it in the editor and save it.", { path }),
            expected: msg("some text"),
            found: msg("an empty file"),
        });
    return (
        (await dockerfileProblem(spec, content)) ??
        ignoreProblem(spec, content) ??
        (await textProblem(spec, content)) ??
        pass(msg("{path} has what this step asks for.", { path }))
    );
}

async function dockerfileProblem({ path, instruction }: FileSpec, content: string): Promise<CheckResult | undefined> {
    if (!instruction) return undefined;
    const { parseDockerfile } = await loadPart(import("./parse-dockerfile"));
    const instructions = parseDockerfile(content);
    const mistake = mistakeIn(instructions, path);
    if (mistake) {
        const { line, code, ...failure } = mistake;
        return fail(code, { ...failure, excerpt: around(content, line), at: { path, line } });
    }
    for (const one of instruction) {
        const problem = await instructionProblem(one, instructions, path);
        if (problem) return problem;
    }
    return undefined;
}

async function textProblem(spec: FileSpec, content: string): Promise<CheckResult | undefined> {
    const { path } = spec;
    const spaced = oneSpace(content);
    const missing = spec.contains?.find(one => !spaced.includes(oneSpace(one)));
    if (missing !== undefined) {
        const otherCase = spaced.toLowerCase().includes(oneSpace(missing).toLowerCase());
        return fail("file.lacks-text", {
            message: otherCase
                ? msg(
                      '{path} contains "{text}" with different capitalization. Case matters here, so correct it and save.',
                      { path, text: missing },
                  )
                : msg('{path} does not contain "{text}". Add it, and save the file.', { path, text: missing }),
            expected: missing,
            found: otherCase ? msg("the text with different capitalization") : msg("no such text"),
            excerpt: firstLines(content),
        });
    }
    const unwanted = spec.lacks?.find(one => spaced.includes(oneSpace(one)));
    if (unwanted !== undefined) {
        const line = content.split("\n").findIndex(one => oneSpace(one).includes(oneSpace(unwanted))) + 1;
        return fail("file.holds-text", {
            message:
                line > 0
                    ? msg('{path} still contains "{text}" (line {line}). Remove it.', { path, text: unwanted, line })
                    : msg('{path} still contains "{text}". Remove it.', { path, text: unwanted }),
            expected: msg('no "{text}"', { text: unwanted }),
            found: unwanted,
            ...(line > 0 && { excerpt: around(content, line), at: { path, line } }),
        });
    }
    if (spec.matches !== undefined && !(await toPattern(spec.matches)).test(content))
        return fail("file.no-match", {
            message: spec.wanted
                ? msg("{path} is incomplete. This step asks for {wanted}.", { path, wanted: authored(spec.wanted) })
                : msg("{path} does not contain what this step asks for. Compare it with the step's instructions.", {
                      path,
                  }),
            expected: spec.wanted ? authored(spec.wanted) : msg("what the step shows"),
            found: msg("a file without it"),
            excerpt: firstLines(content),
        });
    return undefined;
}

const oneSpace = (words: string) => words.replace(/\s+/g, " ").trim();
