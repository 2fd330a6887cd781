/** A Dockerfile's instructions as the checks compare them. */
import { msg, sentences, type Translatable } from "../../../../shared/i18n/message";
import { closest } from "../../../../shared/text/closest";
import { repairedList } from "./exec-form";

export interface Instruction {
    /** Capital letters: "COPY". */
    name: string;
    /** Counts from 1. */
    line: number;
    /** Without flags and line breaks; several spaces become one. */
    arguments: string;
    flags: string[];
    /** exec: a JSON list. */
    form: "exec" | "shell";
    /** Number of the build stage, from 0; -1 before the first FROM. */
    stage: number;
}

export const knownInstructions = [
    "ADD",
    "ARG",
    "CMD",
    "COPY",
    "ENTRYPOINT",
    "ENV",
    "EXPOSE",
    "FROM",
    "HEALTHCHECK",
    "LABEL",
    "MAINTAINER",
    "ONBUILD",
    "RUN",
    "SHELL",
    "STOPSIGNAL",
    "USER",
    "VOLUME",
    "WORKDIR",
];

export interface Mistake {
    line: number;
    code:
        "file.unknown-instruction" | "file.no-from" | "file.no-arguments" | "file.no-destination" | "file.broken-list";
    message: Translatable;
    expected: Translatable;
    found: string;
}

/** The first mistake that would stop a build. */
export function mistakeIn(instructions: readonly Instruction[], path: string): Mistake | undefined {
    for (const { name, line, arguments: words, form } of instructions) {
        if (!knownInstructions.includes(name)) {
            const near = closest(name, knownInstructions);
            return {
                line,
                code: "file.unknown-instruction",
                message: sentences(
                    msg("Line {line} of {path} begins with {word}, which is not a Dockerfile instruction.", {
                        line,
                        path,
                        word: name,
                    }),
                    near
                        ? msg("Did you mean {instruction}?", { instruction: near })
                        : msg("If it continues the previous line, end that line with a backslash."),
                ),
                expected: near ?? msg("an instruction"),
                found: name,
            };
        }
        if (words === "")
            return {
                line,
                code: "file.no-arguments",
                message: msg("{instruction} in line {line} of {path} has no arguments. Add them, or remove the line.", {
                    instruction: name,
                    line,
                    path,
                }),
                expected: msg("{instruction} and its arguments", { instruction: name }),
                found: name,
            };
        if (
            (name === "COPY" || name === "ADD") &&
            (isJsonList(words) ? (JSON.parse(words) as string[]) : words.split(" ")).length < 2
        )
            return {
                line,
                code: "file.no-destination",
                message: msg(
                    "{instruction} in line {line} of {path} has no destination. After the source, write where it goes in the image; a dot means the working directory.",
                    { instruction: name, line, path },
                ),
                expected: msg("a source and a destination"),
                found: `${name} ${words}`,
            };
        if (form === "shell" && /^\[/.test(words) && ["CMD", "ENTRYPOINT"].includes(name) && !isJsonList(words))
            return {
                line,
                code: "file.broken-list",
                message: msg(
                    "The list after {instruction} in line {line} of {path} is malformed, so Docker reads it as a shell command. Put every word in double quotes, with commas between them: `{instruction} {list}`.",
                    { instruction: name, line, path, list: repairedList(words) },
                ),
                expected: repairedList(words),
                found: words,
            };
    }
    const first = instructions.find(one => one.name !== "ARG");
    if (instructions.length > 0 && first?.name !== "FROM")
        return {
            line: first?.line ?? 1,
            code: "file.no-from",
            message: msg(
                "{path} must begin with FROM and the image to build on, but it begins with {instruction}. Put FROM on the first line.",
                { path, instruction: first?.name ?? "ARG" },
            ),
            expected: "FROM",
            found: first?.name ?? "ARG",
        };
    return undefined;
}

/** "a  \\\n  b" -> "a b" */
export const oneLine = (words: string): string =>
    words
        .replace(/[\\`]\r?\n/g, " ")
        .replace(/\s+/g, " ")
        .trim();

/** Arguments in one spelling: the spaces of a list and "./" before a path make no difference. */
export function plainArguments(words: string): string {
    const line = oneLine(words);
    if (isJsonList(line)) return JSON.stringify(JSON.parse(line));
    return line
        .split(" ")
        .map(word => (word === "./" ? "." : word.replace(/^\.\/(?=.)/, "").replace(/(?<=.)\/$/, "")))
        .join(" ");
}

export function isJsonList(words: string): boolean {
    try {
        const list: unknown = JSON.parse(words);
        return Array.isArray(list) && list.every(word => typeof word === "string");
    } catch {
        return false; // the caller reports it
    }
}
