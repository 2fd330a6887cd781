/** The code that a run loads, as inputs: one for each part of src, each check kind and each npm package. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { CodeGraph, hashOfFiles, type CodeFile } from "../../image/fingerprint/code-graph";
import { root } from "../../shared/node/project";
import { VM, type Inputs } from "./inputs";

/** Their sentences go to people. Those of other folders may go to the guest's programs, or be what a test expects. */
const SPEAKS_TO_PEOPLE = /^src\/(authoring|course\/(checks|runner|format(?!\/cluster)))\//;

/** A native guest loads it too, but runs none of it. */
const EMULATOR = "src/machine/v86/node/node-machine.ts";

const groupOf = (path: string): string =>
    /^(tests|src\/(shared|authoring|cli|course\/checks\/kinds\/[^/]+|[^/]+(\/[^/]+(?=\/))?))/.exec(path)?.[0] ?? path;

/** Returns a function from entry modules to their inputs. `skips`: as in `CodeGraph.closure`. */
export function codeInputs(folder = root): (entries: readonly string[], skips?: (path: string) => boolean) => Inputs {
    const graph = new CodeGraph(path => (SPEAKS_TO_PEOPLE.test(path) ? "sentences" : "errors"), folder);
    const manifest = JSON.parse(readFileSync(join(folder, "package.json"), "utf8")) as Record<string, Inputs>;
    const versions = { ...manifest.devDependencies, ...manifest.dependencies };
    return (entries, skips = () => false) => {
        const native = graph.closure(
            entries.filter(path => path !== EMULATOR),
            path => path === EMULATOR || skips(path),
        );
        const groups = new Map<string, CodeFile[]>();
        const inputs: Inputs = {};
        for (const [path, file] of graph.closure(entries, skips)) {
            const prefix = native.has(path) ? "" : `${VM} `;
            const name = native.has(path) ? `code ${groupOf(path)}` : `${VM} code`;
            groups.set(name, [...(groups.get(name) ?? []), file]);
            for (const used of file.packages) inputs[`${prefix}package ${used}`] = versions[used] ?? "unlisted";
        }
        for (const [name, files] of groups) inputs[name] = hashOfFiles(files);
        return inputs;
    };
}
