import { join } from "node:path";
import { fetchGoModules } from "../pins/go-modules";
import { defineStage, type Stage } from "../stage-runner/stage";
import type { Inputs } from "./inputs";

/** What go.lab serves. Output: go/ with index.json and the modules' files. */
export function goModulesStage({ workshop, lock }: Inputs): Stage {
    return defineStage(workshop, {
        name: "go-modules",
        code: [import.meta.filename],
        inputs: [JSON.stringify(lock.goModules)],
        needs: [],
        run: ({ out, log, signal }) => fetchGoModules(lock.goModules, join(out, "go"), { log, signal }),
    });
}
