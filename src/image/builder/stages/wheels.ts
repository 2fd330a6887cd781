import { join } from "node:path";
import { fetchWheels, writeWheelIndex } from "../pins/wheels";
import { withPython } from "../python/pyodide";
import { addBytecode } from "../python/wheel-bytecode";
import { defineStage, type Stage, type StageContext } from "../stage-runner/stage";
import type { Inputs } from "./inputs";

/** Wheels with their bytecode, small ones also as PyPI has them, and their index. Output: python/. */
export function wheelsStage({ workshop, lock, wishes }: Inputs): Stage {
    const { python } = wishes.wheels;
    return defineStage(workshop, {
        name: "wheels",
        code: [import.meta.filename],
        inputs: [python, JSON.stringify(lock.wheels)],
        needs: [],
        async run(context) {
            const folder = join(context.out, "python");
            context.progress("fetching wheels");
            await fetchWheels(lock.wheels, python, folder, context);
            await publishWheels(folder, python, context);
        },
    });
}

/** Turns a folder of wheels into what python.lab serves. */
export async function publishWheels(folder: string, version: string, context: StageContext): Promise<void> {
    context.progress("adding bytecode");
    await withPython(version, context, python => addBytecode(folder, python));
    await writeWheelIndex(folder);
}
