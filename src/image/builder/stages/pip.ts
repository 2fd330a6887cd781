import { cp, mkdir, readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { root } from "../../../shared/node/project";
import type { ImageLock } from "../pins/lock";
import type { PipPins } from "../pins/pinned";
import { fetchSources, projectOf } from "../pins/pip";
import { fetchWheels, writeWheelIndex } from "../pins/wheels";
import { run } from "../stage-runner/program";
import { defineStage, hashPath, type Stage } from "../stage-runner/stage";
import { ADD_BYTECODE, addBytecode, interpreterPackages } from "./wheels";
import type { Inputs } from "./inputs";

const COMPILE = join(root, "vm-images/wheels/compile.sh");

const pinsOf = ({ pip }: ImageLock): PipPins => pip ?? { wheels: [], sources: [], buildTools: [] };

/** Normalised names of the pack's packages. */
export function pipProjects(lock: ImageLock): string[] {
    const { wheels, sources } = pinsOf(lock);
    return [...new Set([...wheels, ...sources].map(projectOf))].sort();
}

/** The Python packages beyond the core's, in the same form. Output: pip/. */
export async function pipStage(inputs: Inputs, base: Stage): Promise<Stage> {
    const { workshop, lock, wishes, debian } = inputs;
    const { python } = wishes.wheels;
    const { wheels } = pinsOf(lock);
    const interpreter = interpreterPackages(python, lock.debian.archive);
    const compiled = await compiledWheelsStage(inputs, base);
    return defineStage(workshop, {
        name: "pip-wheels",
        code: [import.meta.filename],
        inputs: [python, JSON.stringify([wheels, interpreter]), await hashPath(ADD_BYTECODE)],
        needs: [base, compiled],
        async run(context) {
            const folder = join(context.out, "pip");
            context.progress("fetching wheels");
            await fetchWheels(wheels, python, folder, context);
            await cp(compiled.folder, folder, { recursive: true });
            context.progress("adding bytecode");
            await addBytecode(folder, python, base, async to => (await debian()).download(interpreter, to), context);
            await writeWheelIndex(folder, context);
        },
    });
}

/** Built with the compilers and headers of the full python image. Output: the wheels. */
async function compiledWheelsStage({ workshop, lock, wishes, debian }: Inputs, base: Stage): Promise<Stage> {
    const { sources, buildTools } = pinsOf(lock);
    const packages = lock.debian.images["python-full"] ?? {};
    return defineStage(workshop, {
        name: "compiled-wheels",
        code: [import.meta.filename],
        inputs: [JSON.stringify([sources, buildTools, packages]), await hashPath(COMPILE)],
        needs: [base],
        async run(context) {
            const work = join(context.out, "work");
            const pool = join(work, "packages");
            await mkdir(pool, { recursive: true });
            context.progress("fetching sources and compilers");
            await run("tar", ["-xf", join(base.folder, "root.tar"), "-C", work, "--exclude=./dev/*"], context);
            await (await debian()).download(packages, pool);
            for (const file of await readdir(pool))
                await run("dpkg-deb", ["--extract", join(pool, file), work], context);
            await fetchSources(sources, join(work, "sources"), context);
            await fetchWheels(buildTools, wishes.wheels.python, join(work, "tools"), context);
            await cp(COMPILE, join(work, "compile.sh"));
            context.progress("compiling");
            await run("setarch", ["i686", "chroot", work, "/usr/bin/env", "-i", "/bin/sh", "/compile.sh"], context);
            await cp(join(work, "wheels"), context.out, { recursive: true });
            await rm(work, { recursive: true });
        },
    });
}
