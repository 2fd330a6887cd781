/** The files that people double-click: for each system, one per command of the bundled server. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";

/** How a start file's name begins, and the command in src/cli/portable-main.ts that it runs. */
const launchers: Record<string, string> = {
    start: "serve",
    class: "class",
};

const template = (name: string): Promise<string> => readFile(join(import.meta.dirname, "start", name), "utf8");

export const portableReadme = async (): Promise<string> => (await template("README.txt")).replaceAll("\n", "\r\n");

/** By name. */
export async function startFiles(): Promise<Map<string, string>> {
    const [shell, batch] = await Promise.all([template("start.sh"), template("start.cmd")]);
    return new Map(
        Object.entries(launchers).flatMap(([name, command]) => [
            [`${name}-linux.sh`, shell.replaceAll("@COMMAND@", command)],
            [`${name}-macos.command`, shell.replaceAll("@COMMAND@", command)],
            // cmd.exe can miss a label in a file with LF
            [`${name}-windows.cmd`, batch.replaceAll("@COMMAND@", command).replaceAll("\n", "\r\n")],
        ]),
    );
}
