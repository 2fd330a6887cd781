/** Paths as the person typed them: `npm run` changes into the project's folder, whatever folder they are in. */
import { writeFile } from "node:fs/promises";
import { resolve } from "node:path";
import { DrydockError } from "../errors";

export const callerPath = (typed: string): string => resolve(process.env.INIT_CWD ?? process.cwd(), typed);

/** Writes the file that a person named, and resolves with its full path. Rejects with "output.cannot-write". */
export async function writeOutput(typed: string, content: string | Uint8Array): Promise<string> {
    const path = callerPath(typed);
    try {
        await writeFile(path, content);
    } catch (thrown) {
        throw new DrydockError(
            "output.cannot-write",
            `The file ${path} could not be written.`,
            "Name a file in a folder that exists and that you may write to.",
            { cause: thrown },
        );
    }
    return path;
}
