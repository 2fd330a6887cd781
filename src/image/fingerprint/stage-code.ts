/** The code that decides a stage's output: its modules, and all that they import. */
import { relative, resolve, sep } from "node:path";
import { CodeGraph, hashOfFiles, type CodeFile } from "./code-graph";
import { root } from "../../shared/node/project";

/** A wrong entry here keeps a stale build, so a module that merely seems harmless does not belong in it. */
const LEFT_OUT = new Set([
    // It calls the stage, and a stage that throws has no output.
    "src/image/builder/stage-runner/stage.ts",
    "src/shared/errors.ts",
    // The computer on which a step runs. Like the host's for other stages, it does not decide the output.
    "src/image/builder/guest-step/boot.ts",
    // Tables. A stage has its own rows among its inputs, so that adding an image does not rebuild all others.
    "src/image/builder/stages/container-images.ts",
    "src/image/builder/packs/list.ts",
]);

const graph = new CodeGraph();

/** `modules`: absolute, or from the project's root. */
export const stageFiles = (modules: readonly string[]): Map<string, CodeFile> =>
    graph.closure(
        modules.map(path => relative(root, resolve(root, path)).replaceAll(sep, "/")),
        path => LEFT_OUT.has(path),
    );

export const hashOfStageCode = (modules: readonly string[]): string => hashOfFiles(stageFiles(modules).values());
