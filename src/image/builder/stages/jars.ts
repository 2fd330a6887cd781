import { fetchJars } from "../pins/jars";
import { defineStage, type Stage } from "../stage-runner/stage";
import type { Inputs } from "./inputs";

/** The Java libraries of the image in this folder of vm-images/hub, if it has any. */
export function jarsStage({ workshop, lock }: Inputs, folder: string): Stage | undefined {
    const pins = lock.jars?.[folder];
    if (!pins) return undefined;
    return defineStage(workshop, {
        name: `jars-${folder}`,
        code: [import.meta.filename],
        inputs: [JSON.stringify(pins)],
        needs: [],
        run: ({ out, log, signal }) => fetchJars(pins, out, { log, signal }),
    });
}
