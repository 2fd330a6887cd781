import { join } from "node:path";
import { root } from "../../../shared/node/project";
import { buildGo, GO_TESTS } from "../stage-runner/go";
import { defineStage, hashPath, type Stage } from "../stage-runner/stage";
import { compileC, cToolchainStage, type CProgram } from "../toolchain/c";
import type { Inputs } from "./inputs";

const RUNTIME = join(root, "vm-images/runtime");
const AGENT = join(root, "vm-images/agent");

/**
 * The programs that are called in place of crun, of containerd's shim, of the client's plugins and of the engine's
 * network hook. Output: runtime, crun-errors.so (which crun loads), shim, plugin, setkey.
 */
export async function runtimeStage(inputs: Inputs): Promise<Stage> {
    const toolchain = await cToolchainStage(inputs);
    return defineStage(inputs.workshop, {
        name: "runtime",
        code: [import.meta.filename],
        inputs: [await hashPath(RUNTIME)],
        needs: [toolchain],
        async run(context) {
            const compile = (kind: CProgram["kind"], name: string, ...files: string[]) => {
                const sources = files.map(file => join(RUNTIME, file));
                return compileC(toolchain, { kind, sources, output: join(context.out, name) }, context);
            };
            const parts = ["config.c", "head-start.c", "json.c", "oom-report.c", "package-settings.c", "words.c"];
            await compile("static", "runtime", "runtime.c", ...parts);
            await compile("shared", "crun-errors.so", "crun-errors.c");
            await compile("static", "shim", "shim.c");
            await compile("static", "plugin", "plugin.c");
            await compile("static", "setkey", "setkey.c");
        },
    });
}

/** The guest agent, statically linked. Output: agent. */
export async function agentStage({ workshop }: Inputs): Promise<Stage> {
    return defineStage(workshop, {
        name: "agent",
        code: [import.meta.filename],
        inputs: [await hashPath(AGENT, GO_TESTS)],
        needs: [],
        async run({ out, log, signal }) {
            await buildGo(AGENT, join(out, "agent"), { log, signal });
        },
    });
}
