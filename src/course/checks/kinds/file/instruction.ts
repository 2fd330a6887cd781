/** One instruction that a Dockerfile must contain. */
import * as v from "valibot";
import { list, msg, sentences, type Translatable } from "../../../../shared/i18n/message";
import { knownInstructions, plainArguments, type Instruction } from "./dockerfile";
import { execForm } from "./exec-form";
import { fail } from "./failures";
import { spellingsOf, usualArguments, usualCommands } from "./spellings";
import { count, pattern, texts, wanted as words } from "../../fields";
import type { Fail } from "../../outcome";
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
            message: sentences(
                msg(
                    "{path} has `{instruction}` {count, plural, =1 {once} =2 {twice} other {# times}}, but this step asks for {wanted}.",
                    { path, instruction: expected, count: fitting.length, wanted: wanted.count },
                ),
                fitting.length > wanted.count ? msg("Remove the rest.") : msg("Add what is missing."),
            ),
            expected: `${wanted.count}`,
            found: `${fitting.length}`,
        });
    }
    if (same.length === 0)
        return fail("file.no-instruction", {
            message: msg("{path} has no {name}. Add `{instruction}`.", { path, name, instruction: expected }),
            expected,
            found: msg("no {instruction}", { instruction: name }),
        });
    if (fitting.length === 0) return wrongArguments(wanted, same, path);
    const inForm = fitting.filter(one => wanted.form === undefined || one.form === wanted.form);
    if (inForm.length === 0)
        return fail("file.wrong-form", {
            message:
                wanted.form === "exec"
                    ? msg(
                          "{instruction} in line {line} of {path} is written in shell form. Write it as a list: `{instruction} {list}`.",
                          { instruction: name, line: fitting[0]!.line, path, list: execForm(fitting[0]!.arguments) },
                      )
                    : msg(
                          "{instruction} in line {line} of {path} is written in exec form. Write it as a plain command, without brackets and commas.",
                          { instruction: name, line: fitting[0]!.line, path },
                      ),
            expected: wanted.form === "exec" ? msg("exec form") : msg("shell form"),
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
    const lines = list(
        same.map(one => one.line),
        "commas",
    );
    const isDescribed = wanted.matches === undefined || wanted.wanted !== undefined;
    return fail("file.wrong-arguments", {
        message: isDescribed
            ? msg("{path} has {name} (line {lines}), but not `{instruction}`. Correct it or add it, and save.", {
                  path,
                  name: wanted.name,
                  lines,
                  instruction: inWords(wanted),
              })
            : msg(
                  "{path} has {instruction} (line {lines}), but not with the arguments that this step asks for. Compare it with the step's instructions, and save.",
                  { path, instruction: wanted.name, lines },
              ),
        expected: isDescribed
            ? inWords(wanted)
            : msg("the {instruction} that the step describes", { instruction: wanted.name }),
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
    for (const other of [wanted.before, wanted.after])
        if (other !== undefined && !all.some(isAt(other, all)))
            return fail("file.no-instruction", {
                message: msg("{path} has no `{instruction}`. Add it.", { path, instruction: other }),
                expected: other,
                found: msg("no {instruction}", { instruction: other }),
            });
    const { move, expected } = rightPlace(wanted, path, one.line);
    return fail("file.wrong-order", {
        message: sentences(
            move,
            msg("The order decides what exists when an instruction runs, and what is rebuilt after a change."),
        ),
        expected,
        found: msg("line {line}", { line: one.line }),
        at: { path, line: one.line },
        excerpt: all.map(each => `${each === one ? ">" : " "} ${each.line}  ${each.name} ${each.arguments}`).join("\n"),
    });
}

function rightPlace(
    wanted: InstructionSpec,
    path: string,
    line: number,
): { move: Translatable; expected: Translatable } {
    const { before: next = "", after: previous = "" } = wanted;
    const instruction = inWords(wanted);
    if (previous === "")
        return {
            move: msg("Move `{instruction}` before {next} in {path}; it is in line {line}.", {
                instruction,
                next,
                path,
                line,
            }),
            expected: msg("before {next}", { next }),
        };
    if (next === "")
        return {
            move: msg("Move `{instruction}` after {previous} in {path}; it is in line {line}.", {
                instruction,
                previous,
                path,
                line,
            }),
            expected: msg("after {previous}", { previous }),
        };
    return {
        move: msg("Move `{instruction}` before {next} and after {previous} in {path}; it is in line {line}.", {
            instruction,
            next,
            previous,
            path,
            line,
        }),
        expected: msg("before {next} and after {previous}", { next, previous }),
    };
}

/** As it would stand in the file, and so never translated. */
const inWords = ({ wanted: said, name, arguments: all, contains }: InstructionSpec) =>
    said?.replaceAll("`", "") ?? [name, all?.[0] ?? contains?.join(" … ") ?? ""].join(" ").trim();
