/** Reads a Dockerfile with the parser that the editor's help uses. It is large, so the checks load this module on demand. */
import { DockerfileParser, JSONInstruction, ModifiableInstruction } from "dockerfile-ast";
import "../../../../shared/dockerfile-ast-patch";
import { oneLine, type Instruction } from "./dockerfile";

export function parseDockerfile(text: string): Instruction[] {
    let stage = -1;
    return DockerfileParser.parse(text)
        .getInstructions()
        .map(instruction => {
            const name = instruction.getKeyword().toUpperCase();
            if (name === "FROM") stage++;
            const whole = instruction.getRawArgumentsContent() ?? "";
            const isList =
                instruction instanceof JSONInstruction &&
                instruction.getOpeningBracket() !== null &&
                instruction.getClosingBracket() !== null;
            return {
                name,
                line: instruction.getRange().start.line + 1,
                arguments: oneLine(whole.replace(/^(--\S+\s+)+/, "")),
                flags: instruction instanceof ModifiableInstruction ? instruction.getFlags().map(String) : [],
                form: isList ? "exec" : "shell",
                stage,
            };
        });
}
