import { join } from "node:path";
import { root } from "../../src/shared/node/project";
import { plainEnvironment, serving } from "../deployments/programs";

/** One process, so that a signal reaches the server itself. */
export const CLI = [
    process.execPath,
    "--import",
    "tsx",
    "--disable-warning=ExperimentalWarning",
    join(root, "src/cli/main.ts"),
];

/** A server of the command line. */
export async function startCli(argv: string[], env: NodeJS.ProcessEnv) {
    const server = await serving([...CLI, ...argv, "--json"], { cwd: root, env: { ...plainEnvironment(), ...env } });
    return {
        ...server,
        stop: async () => void (await server.stop()),
        kill: async () => void (await server.stop("SIGKILL")),
    };
}
