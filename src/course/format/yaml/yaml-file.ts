/** YAML with the line of every value, and schema issues as sentences. */
import * as v from "valibot";
import { isAlias, isMap, isNode, isPair, isScalar, isSeq, visit, type Node } from "yaml";
import { suggestion } from "../../../shared/text/closest";
import { messageOf } from "../../../shared/errors";
import type { Problem } from "../lesson";
import { levelsBelow, levelsOf } from "../schema/schema-levels";
import { asWritten } from "./yaml-as-written";
import { parseYaml, type YamlDocument } from "./yaml-document";
import { isFields, outdented, shapeAdvice } from "./yaml-shape";
import { mendSlips } from "./yaml-typos";
import { surprisesIn } from "./yaml-surprises";

type Path = readonly (string | number)[];

/** Counted from 1. */
type Place = Pick<Problem, "line" | "column">;

export class YamlFile {
    readonly problems: Problem[] = [];
    /** Plain data; undefined if the text is not YAML. */
    readonly value: unknown;
    readonly #parsed: YamlDocument;
    readonly #text: readonly string[];

    /** `firstLine`: the line of the file at which `text` begins, counted from 1. */
    constructor(
        readonly file: string,
        text: string,
        readonly firstLine = 1,
    ) {
        this.#text = text.split("\n");
        this.#parsed = parseYaml(text);
        if (this.#parsed.document.errors.some(({ code }) => code !== "DUPLICATE_KEY")) {
            const mended = mendSlips(text);
            for (const { line, ...slip } of mended.slips)
                this.problems.push({ file, line: line + firstLine - 1, code: "lesson.bad-yaml", ...slip });
            if (mended.slips.length > 0) this.#parsed = parseYaml(mended.text);
        }
        const { document, refusal } = this.#parsed;
        if (refusal) {
            const { offset, ...said } = refusal;
            this.problems.push({ file, ...this.#placeAt(offset), ...said });
        }
        let broken = false;
        for (const error of document.errors) {
            const repeated = error.code === "DUPLICATE_KEY";
            if (broken && !repeated) continue; // it follows from the first
            broken ||= !repeated;
            this.problems.push({
                file,
                ...this.#placeAt(error.pos[0]),
                code: repeated ? "lesson.duplicate-id" : "lesson.bad-yaml",
                message: repeated
                    ? "This key appears a second time."
                    : `This is not YAML: ${error.message.replace(/ at line \d+.*$/s, "")}.`,
                advice: repeated
                    ? "Rename or remove one of them."
                    : (errorAdvice[/^\s*```/.test(text) ? "FENCE" : error.code] ??
                      "Check indentation, colons and quotes; put text with a colon in double quotes."),
            });
        }
        this.value = refusal || document.errors.length > 0 ? undefined : this.#plainData();
    }

    #plainData(): unknown {
        const { document } = this.#parsed;
        // a key is text: 1.10 is not 1.1
        visit(document, { Pair: (_index, { key }) => void (isScalar(key) && (key.value = key.source ?? key.value)) });
        try {
            return document.toJS({ maxAliasCount: -1 }); // parseYaml has counted them
        } catch (thrown) {
            // the tags and merge keys of YAML 1.1 are checked only now
            this.problem([], "lesson.bad-yaml", `This is not YAML: ${messageOf(thrown)}.`, "Write the values out.");
            return undefined;
        }
    }

    /** Adds a note for each value that is valid, but probably not what was meant. */
    noteSurprises(): this {
        if (this.value === undefined || this.problems.length > 0) return this;
        for (const { offset, ...said } of surprisesIn(this.#parsed.document, this.#text.join("\n")))
            this.problems.push({ file: this.file, ...this.#placeAt(offset), ...said, note: true });
        return this;
    }

    /** Line of the value at `path`, or of the nearest value above it. */
    lineOf(path: Path): number {
        return this.#placeOf(path).line;
    }

    #placeOf(path: Path): Place {
        let at: unknown = this.#parsed.document.contents;
        let place = this.#placeOfNode(at) ?? { line: this.firstLine };
        for (const key of path) {
            let next: unknown;
            if (isMap(at)) {
                const pair = at.items.find(
                    item =>
                        isPair(item) &&
                        (isScalar(item.key) ? String(item.key.value) : String(item.key)) === String(key),
                );
                if (!pair) break;
                place = this.#placeOfNode(pair.key) ?? place;
                next = pair.value;
            } else if (isSeq(at)) {
                next = at.items[Number(key)];
                place = this.#placeOfNode(next) ?? place;
            } else break;
            at = next;
        }
        return place;
    }

    #nodeAt(path: Path): unknown {
        return path.reduce<unknown>((at, key) => {
            const node = isAlias(at) ? this.#parsed.targets.get(at) : at;
            return isMap(node) || isSeq(node) ? node.get(key, true) : undefined;
        }, this.#parsed.document.contents);
    }

    /** Parses `value` (by default the whole file), which is at `path`; each issue becomes a problem with its line. */
    check<Output>(
        schema: v.GenericSchema<unknown, Output>,
        path: Path = [],
        value: unknown = this.value,
    ): Output | undefined {
        const result = v.safeParse(
            schema,
            asWritten(value, levelsOf(schema), this.#nodeAt(path), this.#parsed.targets),
        );
        if (result.success) return result.output;
        for (const issue of result.issues) this.#report(schema, path, issue);
        return undefined;
    }

    problem(path: Path, code: string, message: string, advice: string): void {
        this.remark(path, { code, message, advice });
    }

    /** For a rule that is newer than the format: lessons that break it stay valid. */
    note(path: Path, code: string, message: string, advice: string): void {
        this.remark(path, { code, message, advice, note: true });
    }

    remark(path: Path, said: Omit<Problem, "file" | "line" | "column">): void {
        this.problems.push({ file: this.file, ...this.#placeOf(path), ...said });
    }

    #report(schema: v.GenericSchema, path: Path, issue: v.BaseIssue<unknown>): void {
        // a union's own issue hides the issue of the option that was meant
        const inner = issue.type === "union" ? issue.issues?.[0] : undefined;
        const at = [...(issue.path ?? []), ...(inner?.path ?? [])].map(item => item.key as string | number);
        const told = inner ?? issue;
        const where = [...path, ...at];
        const name = where.length === 0 ? "the file" : `"${where.join(".")}"`;
        const last = at.at(-1);
        if (told.type === "strict_object" && told.expected === "never") {
            const fields = fieldsAt(schema, at.slice(0, -1));
            // valibot stops at the first
            const given = (inner ?? issue).path?.at(-1)?.input;
            const others = isFields(given)
                ? Object.keys(given).filter(key => key !== last && !fields.includes(key))
                : [];
            for (const field of [String(last), ...others]) {
                const advice =
                    field === "solve" && fields.includes("hints")
                        ? 'Put the solution in solve.sh, below "## step: <id>".'
                        : `Remove or correct it. ${suggestion(field, fields)}`;
                const place = [...where.slice(0, -1), field];
                this.problem(place, "lesson.unknown-field", `There is no field "${place.join(".")}".`, advice);
            }
        } else if (told.received === "undefined" && last !== undefined) {
            this.problem(
                where,
                "lesson.missing-field",
                `The field ${name} is missing.`,
                `Add "${last}:"${told.expected && told.expected !== `"${String(last)}"` ? ` (${wanted(told.expected)})` : ""}.`,
            );
        } else if (told.kind === "validation") {
            this.problem(
                where,
                "lesson.bad-value",
                `${capital(name)} ${told.message}.`,
                outdentedAdvice(told.input) ?? `Its value is ${shown(told.input)}.`,
            );
        } else {
            this.problem(
                where,
                "lesson.bad-value",
                `${capital(name)} must be ${wanted(told.expected ?? "something else")}, not ${shown(told.input)}.`,
                shapeAdvice(told.expected, told.input, this.#text[this.lineOf(where) - this.firstLine] ?? "") ??
                    "Correct the value.",
            );
        }
    }

    #placeOfNode(node: unknown): Place | undefined {
        return isNode(node) && (node as Node).range ? this.#placeAt((node as Node).range![0]) : undefined;
    }

    #placeAt(offset: number): Place {
        const { line, col } = this.#parsed.lines.linePos(offset);
        return { line: line + this.firstLine - 1, column: col };
    }
}

const errorAdvice: Partial<Record<string, string>> = {
    FENCE: "Remove the lines of ``` around it: they belong to the page that it was copied from.",
    TAB_AS_INDENT: "Indent with spaces: YAML takes no tabs.",
};

function outdentedAdvice(input: unknown): string | undefined {
    const found = outdented(input);
    return found && `Indent the fields of "${found.name}" by two more spaces: ${Object.keys(found.fields).join(", ")}.`;
}

/** The names of the fields that the schema has at `path`. */
const fieldsAt = (schema: v.GenericSchema, path: Path): string[] =>
    path.reduce(levelsBelow, levelsOf(schema)).flatMap(level => Object.keys(level.entries ?? {}));

function wanted(expected: string): string {
    const words: Record<string, string> = {
        string: "text",
        number: "a number",
        boolean: "true or false",
        Array: "a list",
        Object: "fields with values",
    };
    return (
        words[expected] ??
        (expected.includes(" | ")
            ? `one of ${expected
                  .replace(/^\(|\)$/g, "")
                  .split(" | ")
                  .map(part => words[part] ?? part)
                  .join(", ")}`
            : expected)
    );
}

function shown(input: unknown): string {
    if (input === null) return "empty";
    if (Array.isArray(input)) return `a list of ${input.length}`;
    const text = JSON.stringify(input) ?? typeof input;
    return text.length > 60 ? `${text.slice(0, 57)}...` : text;
}

const capital = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);
