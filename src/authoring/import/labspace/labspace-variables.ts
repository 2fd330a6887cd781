/**
 * Labspace variables: `::variableDefinition` asks the student, `::variableSetButton` sets a value, `$$name$$` shows it. A lesson
 * chooses values for each student instead, written {{name}}.
 */
import { outsideCode } from "../lines";
import type { ImportReport, Place } from "../report";
import { nameFor } from "../words";

export interface Variable {
    /** As the lesson calls it. */
    name: string;
    /** undefined: it has one value, which stands in the text itself. */
    choose: string[] | undefined;
    /** What stands for it in the lesson. */
    text: string;
}

interface Section {
    file: string;
    text: string;
}

/** A value goes into checks.yaml as it is, where quotes, a `#` or a colon before a space would change the YAML. */
const harmless = /^[\p{L}\p{N}_./](?:[\p{L}\p{N}_./@+=-]|[: ](?=[\p{L}\p{N}/]))*$/u;

const madeUp = ["moby", "gordon", "captain"];

/** By the name that the source uses. */
export function findVariables(sections: readonly Section[], report: ImportReport): Map<string, Variable> {
    const everything = sections.map(({ text }) => text).join("\n");
    const values = new Map<string, { place: Place; prompt: string | undefined; values: string[] }>();
    const entry = (name: string, place: Place) => {
        const known = values.get(name) ?? { place, prompt: undefined, values: [] };
        values.set(name, known);
        return known;
    };
    for (const { file, text } of sections)
        text.split("\n").forEach((line, index) =>
            outsideCode(line, plain => {
                const place = { file, line: index + 1 };
                for (const [, name = "", fields = ""] of plain.matchAll(/::variableDefinition\[([^\]]+)\]\{([^}]*)\}/g))
                    entry(name.trim(), place).prompt = attributesOf(fields).prompt ?? "";
                for (const [, fields = ""] of plain.matchAll(/::variableSetButton\[[^\]]*\]\{([^}]*)\}/g))
                    for (const [name, value] of settingsOf(attributesOf(fields))) entry(name, place).values.push(value);
                return plain;
            }),
        );
    const found = new Map<string, Variable>();
    const names = new Set<string>();
    for (const [source, { place, prompt, values: set }] of values) {
        const distinct = [...new Set(set)];
        const name = nameFor(nameOf(source, everything), names, "value");
        if (!distinct.every(value => harmless.test(value))) {
            found.set(source, { name, choose: undefined, text: distinct[0]! });
            report.add(
                "import.changed",
                place,
                `The student set ${source} with a button; a lesson's variable cannot hold its values, so it is always "${distinct[0]!}".`,
                "Rewrite what does not fit that value.",
            );
            continue;
        }
        const choose = distinct.length >= 2 ? distinct : distinct.length === 1 ? [distinct[0]!, distinct[0]!] : madeUp;
        found.set(source, { name, choose, text: `{{${name}}}` });
        report.add(
            distinct.length === 0 ? "import.made-up" : "import.changed",
            place,
            distinct.length === 0
                ? `The Labspace asks the student for ${source}${prompt ? ` ("${prompt}")` : ""}; a lesson cannot ask, so it chooses: ${choose.join(", ")}.`
                : `The student set ${source} with a button; a lesson chooses the value for each student: ${distinct.join(", ")}.`,
            "Write values that make sense below vars in lesson.md.",
        );
    }
    return found;
}

/** `variables="a=1,b=2"`, or `variable="a" value="1"`. */
const settingsOf = ({ variables, variable, value }: Record<string, string>): [string, string][] =>
    variables === undefined
        ? variable === undefined
            ? []
            : [[variable, value ?? ""]]
        : variables.split(",").map(pair => {
              const at = pair.indexOf("=");
              return [pair.slice(0, at).trim(), pair.slice(at + 1).trim()];
          });

/** `a="b" c=1 d` as an object; a word alone is "". */
export function attributesOf(fields: string): Record<string, string> {
    const found: Record<string, string> = {};
    for (const [, name = "", quoted, single, bare] of fields.matchAll(
        /([\w-]+)(?:\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s"']+)))?/g,
    ))
        found[name] = quoted ?? single ?? bare ?? "";
    return found;
}

/** Lower-case words joined by hyphens; not one that the text uses for something of Docker's: {{json}}. */
function nameOf(source: string, everything: string): string {
    const plain =
        source
            .replace(/([a-z0-9])([A-Z])/g, "$1-$2")
            .toLowerCase()
            .replace(/[^a-z0-9]+/g, "-")
            .replace(/^-+|-+$/g, "") || "value";
    return everything.includes(`{{${plain}}}`) ? `${plain}-value` : plain;
}
