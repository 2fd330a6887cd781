import { cp, mkdir, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { ImageLock } from "../pins/lock";
import type { PipPins } from "../pins/pinned";
import { fetchSources, projectOf } from "../pins/pip";
import { fetchWheels, writeWheelIndex } from "../pins/wheels";
import { withPython } from "../python/pyodide";
import { addBytecode } from "../python/wheel-bytecode";
import { defineStage, type Stage } from "../stage-runner/stage";
import type { Inputs } from "./inputs";

/** Programs in Rust. A copy with bytecode would double their size for three small modules. */
const WITHOUT_BYTECODE = ["uv", "uv-build"];

const pinsOf = ({ pip }: ImageLock): PipPins => pip ?? { wheels: [], sources: [] };

/** Normalised names of the pack's packages. */
export function pipProjects(lock: ImageLock): string[] {
    const { wheels, sources } = pinsOf(lock);
    return [...new Set([...wheels, ...sources].map(projectOf))].sort();
}

/**
 * The Python packages beyond the core's, in the same form. Lockfiles name wheels as they were published, so this pack has
 * all of those too, the large ones of `core` included. Output: pip/.
 */
export function pipStage({ workshop, lock, wishes }: Inputs, core: Stage): Stage {
    const { python } = wishes.wheels;
    const { wheels, sources, otherPlatforms = {} } = pinsOf(lock);
    return defineStage(workshop, {
        name: "pip-wheels",
        code: [import.meta.filename],
        inputs: [python, JSON.stringify([wheels, sources, otherPlatforms])],
        needs: [core],
        async run(context) {
            const folder = join(context.out, "pip");
            context.progress("fetching wheels");
            const published = join(context.out, "published");
            const inCore = await readdir(join(core.folder, "python"));
            const ofCore = lock.wheels.filter(({ filename }) => !inCore.includes(filename));
            await fetchWheels([...wheels, ...ofCore], python, published, context);
            await mkdir(folder);
            for (const { filename } of wheels.filter(one => !WITHOUT_BYTECODE.includes(projectOf(one))))
                await cp(join(published, filename), join(folder, filename));
            await fetchSources(sources, folder, context);
            context.progress("adding bytecode");
            await withPython(python, context, pyodide => addBytecode(folder, pyodide));
            await cp(published, folder, { recursive: true });
            await rm(published, { recursive: true });
            await writeWheelIndex(folder);
            const index = JSON.parse(await readFile(join(folder, "index.json"), "utf8")) as object;
            await writeFile(join(folder, "index.json"), `${JSON.stringify({ ...index, otherPlatforms })}\n`);
        },
    });
}
