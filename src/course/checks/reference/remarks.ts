/**
 * What the linter says about a check beyond its fields: expressions that cannot be used, and checks that the student
 * must ask for.
 */
import * as re2 from "re2js";
import type { GenericSchema } from "valibot";
import { DrydockError } from "../../../shared/errors";
import type { CheckKind } from "../check";
import { isPattern, isWanted } from "../fields";
import { compilePattern } from "../patterns/patterns";
import { checkKinds } from "../registry";

export interface Remark {
    /** Where, below the check's fields: ["header", "Server"]. */
    path: (string | number)[];
    code: string;
    message: string;
    advice: string;
    /** For information only: nothing is wrong. */
    note?: true;
}

export interface LintedKind extends CheckKind {
    /** `written`: the fields as the author wrote them; `spec`: as the schema returned them. */
    remarks(written: unknown, spec: unknown): Remark[];
}

/** The registry's kinds, for the linter. The page does not use this, because it loads the engine for expressions. */
export const lintedKinds: ReadonlyMap<string, LintedKind> = new Map(
    [...checkKinds].map(([name, kind]) => [
        name,
        {
            ...kind,
            remarks: (written: unknown, spec: unknown) => [
                ...patternRemarks(kind.schema, written),
                ...wordsRemarks(kind.schema, written),
                ...(TEXT_KINDS.includes(name) ? spellingRemarks(name, kind.schema, written) : []),
                ...(name === "container" ? mountRemarks(spec as { mounts?: Record<string, string> }) : []),
                ...actsRemarks(kind, written, spec),
            ],
        },
    ]),
);

const USE_RE2 =
    "Write it in RE2's syntax, which takes linear time for any text: https://github.com/google/re2/wiki/Syntax";

function patternRemarks(schema: GenericSchema, written: unknown): Remark[] {
    return patternsIn(schema as Level, written, []).flatMap(({ path, source }): Remark[] => {
        try {
            const { notLinear } = compilePattern(re2, source);
            if (notLinear === undefined) return [];
            const message = `The regular expression ${source} runs by backtracking and may hit its step limit on a long text: ${notLinear}.`;
            return [{ path, code: "lesson.slow-pattern", message, advice: USE_RE2, note: true }];
        } catch (thrown) {
            if (!(thrown instanceof DrydockError)) throw thrown;
            return [
                {
                    path,
                    code: "lesson.bad-pattern",
                    message: thrown.message,
                    advice: USE_RE2,
                },
            ];
        }
    });
}

/** These read what the student typed or wrote, and the same thing has many spellings there. */
const TEXT_KINDS = ["command", "file"];

function spellingRemarks(name: string, schema: GenericSchema, written: unknown): Remark[] {
    return patternsIn(schema as Level, written, []).map(({ path }) => ({
        path,
        code: "lesson.pattern-on-spelling",
        message: `A regular expression on ${name === "command" ? "a typed line" : "a file"} refuses right solutions that are spelled differently.`,
        advice: `Check the outcome instead: a container, an image, a response, or a script on a scratch copy.${name === "command" ? ' Otherwise use "ran" or "prints".' : ""}`,
        note: true,
    }));
}

/** An expression is for machines: where the student would read it, the author should say it in words. */
function wordsRemarks(schema: GenericSchema, written: unknown): Remark[] {
    const speechless = patternsIn(schema as Level, written, [])
        .filter(({ unsaid }) => unsaid)
        .map(({ path }) => path);
    return speechless.slice(0, 1).map(path => ({
        path,
        code: "lesson.pattern-without-words",
        message: "This check has a regular expression, and no words for the student.",
        advice: 'Add "wanted:" beside it: what the check looks for, as it follows "This step asks for".',
        note: true,
    }));
}

/** Docker reports both sides of a mount as absolute paths or volume names, so anything else never matches. */
function mountRemarks({ mounts = {} }: { mounts?: Record<string, string> }): Remark[] {
    return Object.entries(mounts).flatMap(([folder, source]): Remark[] => {
        const advice = !folder.startsWith("/")
            ? "Use an absolute path in the container, such as /data."
            : /^(\/.*|\w[\w.-]*)$/.test(source)
              ? undefined
              : "Use a volume's name, or a folder's absolute path, such as /workspace/data.";
        if (advice === undefined) return [];
        const message = `No container can have "${source}" mounted at "${folder}", so this check never passes.`;
        return [{ path: ["mounts", folder], code: "lesson.bad-mount", message, advice, note: true }];
    });
}

function actsRemarks({ name, acts }: CheckKind, written: unknown, spec: unknown): Remark[] {
    if (!acts?.with(spec) || ["reads", "scratch"].some(field => fieldOf(written, field) !== undefined)) return [];
    return [
        {
            path: [],
            code: "lesson.check-acts",
            message: `This ${name} check may change something in the VM, so it does not run automatically: the step passes only when the student presses Check.`,
            advice: "Say `reads: true` if it only reads; the step can then pass by itself. Say `reads: false` if it changes something.",
            note: true,
        },
    ];
}

/** The parts of valibot's schemas that are walked through. */
interface Level extends GenericSchema {
    entries?: Record<string, Level>;
    wrapped?: Level;
    item?: Level;
    value?: Level;
    options?: Level[];
}

interface FoundPattern {
    path: (string | number)[];
    source: string;
    /** The fields around it could say it in words, and do not. */
    unsaid: boolean;
}

function patternsIn(schema: Level, written: unknown, path: (string | number)[], unsaid = false): FoundPattern[] {
    if (typeof written === "string") return couldBePattern(schema) ? [{ path, source: written, unsaid }] : [];
    if (typeof written !== "object" || written === null) return [];
    if (schema.wrapped) return patternsIn(schema.wrapped, written, path, unsaid);
    if (schema.type === "union")
        return (schema.options ?? []).flatMap(option => patternsIn(option, written, path, unsaid));
    const { item } = schema;
    if (Array.isArray(written))
        return item ? written.flatMap((one, at) => patternsIn(item, one, [...path, at], unsaid)) : [];
    const sayable = Object.values(schema.entries ?? {}).some(saysInWords);
    const silent = sayable ? fieldOf(written, "wanted") === undefined : unsaid;
    return Object.entries(written).flatMap(([name, value]) => {
        const inner = schema.entries?.[name] ?? schema.value;
        return inner ? patternsIn(inner, value, [...path, name], silent) : [];
    });
}

const saysInWords = (schema: Level): boolean =>
    isWanted(schema) || (schema.wrapped !== undefined && saysInWords(schema.wrapped));

const couldBePattern = (schema: Level): boolean =>
    isPattern(schema) ||
    (schema.wrapped !== undefined && couldBePattern(schema.wrapped)) ||
    (schema.type === "union" && (schema.options ?? []).some(couldBePattern));

const fieldOf = (written: unknown, name: string): unknown =>
    typeof written === "object" && written !== null ? Reflect.get(written, name) : undefined;
