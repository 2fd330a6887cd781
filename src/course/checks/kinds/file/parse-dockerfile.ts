/** Reads a Dockerfile with the parser that the editor's help uses. It is large, so the checks load this module on demand. */
import { DockerfileParser, JSONInstruction } from "dockerfile-ast";
import { oneLine, type Instruction } from "./dockerfile";

export function parseDockerfile(text: string): Instruction[] {
    let stage = -1;
    return DockerfileParser.parse(text)
        .getInstructions()
        .map(instruction => {
            const name = instruction.getKeyword().toUpperCase();
            if (name === "FROM") stage++;
            const whole = instruction.getRawArgumentsContent() ?? "";
            const flags = /^(--\S+\s+)+/.exec(whole)?.[0] ?? "";
            const isList =
                instruction instanceof JSONInstruction &&
                instruction.getOpeningBracket() !== null &&
                instruction.getClosingBracket() !== null;
            return {
                name,
                line: instruction.getRange().start.line + 1,
                arguments: oneLine(whole.slice(flags.length)),
                flags: flags
                    .trim()
                    .split(/\s+/)
                    .filter(flag => flag !== ""),
                form: isList ? "exec" : "shell",
                stage,
            };
        });
}
