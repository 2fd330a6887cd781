/** One instruction that a Dockerfile must contain. */
import * as v from "valibot";
import { knownInstructions, plainArguments, type Instruction } from "./dockerfile";
import { execForm } from "./exec-form";
import { fail } from "./failures";
import { spellingsOf, usualArguments, usualCommands } from "./spellings";
import { count, pattern, texts, wanted as words } from "../../fields";
import { times, type Fail } from "../../outcome";
import { toPattern, type Pattern } from "../../patterns/patterns";

const instructionName = v.pipe(
    v.string(),
    v.transform(name => name.toUpperCase()),
    v.check(name => knownInstructions.includes(name), "is not a Dockerfile instruction"),
);

/** "RUN", or "RUN pip install": an instruction, and a text that its arguments contain. */
const place = (description: string) =>
    v.pipe(
        v.string(),
        v.check(
            words => knownInstructions.includes(words.split(" ")[0]!.toUpperCase()),
            "must begin with a Dockerfile instruction",
        ),
        v.description(description),
    );

export const instructionSchema = v.strictObject({
    name: v.pipe(instructionName, v.description("`COPY`.")),
    arguments: v.optional(
        v.pipe(
            texts(
                "Its complete arguments, or a list of alternatives. Spellings with the same effect count, here and in the other fields: `./` and `.`, the list and plain forms of COPY, `pip`, `pip3` and `python -m pip`.",
            ),
            v.check(all => all.length > 0 && !all.includes(""), "must not be empty"),
        ),
    ),
    contains: v.optional(texts("Texts that its arguments must contain.")),
    matches: v.optional(pattern("A regular expression that its arguments must match.")),
    wanted: words("`FROM python:3.13-slim`"),
    form: v.optional(v.pipe(v.picklist(["exec", "shell"]), v.description("exec: a list; shell: a line."))),
    before: v.optional(place("An instruction that must come after it: `RUN`, or `RUN pip install`.")),
    after: v.optional(place("An instruction that must come before it.")),
    count: v.optional(count("How many there must be.")),
});

export type InstructionSpec = v.InferOutput<typeof instructionSchema>;

export async function instructionProblem(
    wanted: InstructionSpec,
    all: readonly Instruction[],
    path: string,
): Promise<Fail | undefined> {
    const { name } = wanted;
    const same = all.filter(one => one.name === name && (wanted.count !== undefined || !isOverridden(one, all)));
    const expected = inWords(wanted);
    const matching = wanted.matches === undefined ? undefined : await toPattern(wanted.matches);
    const fitting = same.filter(one => fits(wanted, matching, spellingsOf(one, all)));
    if (wanted.count !== undefined) {
        if (fitting.length === wanted.count) return undefined;
        return fail("file.wrong-count", {
            message: `${path} has \`${expected}\` ${times(fitting.length)}, but this step asks for ${wanted.count}. ${fitting.length > wanted.count ? "Remove the rest." : "Add what is missing."}`,
            expected: `${wanted.count}`,
            found: `${fitting.length}`,
        });
    }
    if (same.length === 0)
        return fail("file.no-instruction", {
            message: `${path} has no ${name}. Add \`${expected}\`.`,
            expected,
            found: `no ${name}`,
        });
    if (fitting.length === 0) return wrongArguments(wanted, same, path);
    const inForm = fitting.filter(one => wanted.form === undefined || one.form === wanted.form);
    if (inForm.length === 0)
        return fail("file.wrong-form", {
            message: `${name} in line ${fitting[0]!.line} of ${path} is written in ${fitting[0]!.form} form. ${wanted.form === "exec" ? `Write it as a list: \`${name} ${execForm(fitting[0]!.arguments)}\`.` : "Write it as a plain command, without brackets and commas."}`,
            expected: `${wanted.form} form`,
            found: `${name} ${fitting[0]!.arguments}`,
            at: { path, line: fitting[0]!.line },
        });
    return inForm.some(one => inPlace(wanted, one, all)) ? undefined : wrongOrder(wanted, inForm[0]!, all, path);
}

/** Only the last CMD and the last ENTRYPOINT of a stage take effect. */
const isOverridden = ({ name, stage, line }: Instruction, all: readonly Instruction[]): boolean =>
    (name === "CMD" || name === "ENTRYPOINT") &&
    all.some(other => other.name === name && other.stage === stage && other.line > line);

function fits(wanted: InstructionSpec, matching: Pattern | undefined, spellings: readonly string[]): boolean {
    // an image that has `python3` may have no `python`, and the build would not show that
    const isProgram = wanted.name === "CMD" || wanted.name === "ENTRYPOINT";
    const usual = (whole: string) => (isProgram ? plainArguments(whole) : usualArguments(wanted.name, whole));
    return (
        (wanted.arguments === undefined || wanted.arguments.some(one => spellings.includes(usual(one)))) &&
        (wanted.contains ?? []).every(part => contains(spellings, part)) &&
        (!matching || spellings.some(one => matching.test(one)))
    );
}

/** A single word is taken literally: "python3" may be a package, and "python" is part of too many other words. */
function contains(spellings: readonly string[], part: string): boolean {
    const usual = part.includes(" ") ? usualCommands(part) : part;
    return spellings.some(one => one.includes(part) || one.includes(usual));
}

function wrongArguments(wanted: InstructionSpec, same: readonly Instruction[], path: string): Fail {
    const found = same.map(one => `${one.name} ${one.arguments}`);
    const lines = same.map(one => one.line).join(", ");
    const isDescribed = wanted.matches === undefined || wanted.wanted !== undefined;
    return fail("file.wrong-arguments", {
        message: isDescribed
            ? `${path} has ${wanted.name} (line ${lines}), but not \`${inWords(wanted)}\`. Correct it or add it, and save.`
            : `${path} has ${wanted.name} (line ${lines}), but not with the arguments that this step asks for. Compare it with the step's instructions, and save.`,
        expected: isDescribed ? inWords(wanted) : `the ${wanted.name} that the step describes`,
        found: found.join("; "),
        excerpt: same.map(one => `${one.line}  ${one.name} ${one.arguments}`).join("\n"),
        at: { path, line: same[0]!.line },
    });
}

const isAt = (where: string, all: readonly Instruction[]) => {
    const [name, ...words] = where.split(" ");
    return (one: Instruction) => one.name === name!.toUpperCase() && contains(spellingsOf(one, all), words.join(" "));
};

/** Order counts within one build stage. */
function inPlace(wanted: InstructionSpec, one: Instruction, all: readonly Instruction[]): boolean {
    const others = all.filter(other => other !== one && other.stage === one.stage);
    const first = wanted.before === undefined ? undefined : others.find(isAt(wanted.before, all));
    const last = wanted.after === undefined ? undefined : others.find(isAt(wanted.after, all));
    return (
        (wanted.before === undefined || (first !== undefined && one.line < first.line)) &&
        (wanted.after === undefined || (last !== undefined && one.line > last.line))
    );
}

function wrongOrder(wanted: InstructionSpec, one: Instruction, all: readonly Instruction[], path: string): Fail {
    const where = [wanted.before && `before ${wanted.before}`, wanted.after && `after ${wanted.after}`]
        .filter(part => part)
        .join(" and ");
    for (const other of [wanted.before, wanted.after])
        if (other !== undefined && !all.some(isAt(other, all)))
            return fail("file.no-instruction", {
                message: `${path} has no \`${other}\`. Add it.`,
                expected: other,
                found: `no ${other}`,
            });
    return fail("file.wrong-order", {
        message: `Move \`${inWords(wanted)}\` ${where} in ${path}; it is in line ${one.line}. The order decides what exists when an instruction runs, and what is rebuilt after a change.`,
        expected: where,
        found: `line ${one.line}`,
        at: { path, line: one.line },
        excerpt: all.map(each => `${each === one ? ">" : " "} ${each.line}  ${each.name} ${each.arguments}`).join("\n"),
    });
}

/** As it would stand in the file. */
const inWords = ({ wanted: said, name, arguments: all, contains }: InstructionSpec) =>
    said?.replaceAll("`", "") ?? [name, all?.[0] ?? contains?.join(" … ") ?? ""].join(" ").trim();
