import { cp, mkdir, readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { root } from "../../../shared/node/project";
import type { Versions } from "../pins/debian";
import { DEBIAN_WHEELS, type ImageLock } from "../pins/lock";
import type { PinnedWheel, PipPins } from "../pins/pinned";
import { fetchSources, projectOf } from "../pins/pip";
import { fetchWheels } from "../pins/wheels";
import { run } from "../stage-runner/program";
import { defineStage, hashPath, type Stage } from "../stage-runner/stage";
import { publishWheels } from "./wheels";
import type { Inputs } from "./inputs";

/** What from-debian.sh makes. PyPI has no wheels of them for 32-bit x86, and they are too large to compile. */
export const PROJECTS_FROM_DEBIAN = ["numpy", "pandas"];

const pinsOf = ({ pip }: ImageLock): PipPins => pip ?? { wheels: [], sources: [], buildTools: [] };

/** Normalised names of the pack's packages. */
export function pipProjects(lock: ImageLock): string[] {
    const { wheels, sources } = pinsOf(lock);
    return [...new Set([...wheels, ...sources].map(projectOf)), ...PROJECTS_FROM_DEBIAN].sort();
}

/** The Python packages beyond the core's, in the same form. Output: pip/. */
export async function pipStage(inputs: Inputs, base: Stage): Promise<Stage> {
    const { workshop, lock, wishes } = inputs;
    const { python } = wishes.wheels;
    const { wheels, sources } = pinsOf(lock);
    const { images } = lock.debian;
    const recipes: Recipe[] = [
        { name: "compiled-wheels", script: "compile.sh", packages: images["python-full"] ?? {}, sources },
        {
            name: "wheels-from-debian",
            script: "from-debian.sh",
            packages: { ...images.python, ...images[DEBIAN_WHEELS] },
            sources: [],
        },
    ];
    const own = await Promise.all(recipes.map(recipe => ownWheelsStage(inputs, base, recipe)));
    return defineStage(workshop, {
        name: "pip-wheels",
        code: [import.meta.filename],
        inputs: [python, JSON.stringify(wheels)],
        needs: own,
        async run(context) {
            const folder = join(context.out, "pip");
            context.progress("fetching wheels");
            await fetchWheels(wheels, python, folder, context);
            for (const stage of own) await cp(stage.folder, folder, { recursive: true });
            await publishWheels(folder, python, context);
        },
    });
}

interface Recipe {
    name: string;
    /** In vm-images/wheels. It runs in a Debian root with `packages` unpacked. */
    script: string;
    packages: Versions;
    sources: readonly PinnedWheel[];
}

/** Output: the wheels. */
async function ownWheelsStage({ workshop, lock, wishes, debian }: Inputs, base: Stage, recipe: Recipe): Promise<Stage> {
    const { name, packages, sources } = recipe;
    const { buildTools } = pinsOf(lock);
    const script = join(root, "vm-images/wheels", recipe.script);
    return defineStage(workshop, {
        name,
        code: [import.meta.filename],
        inputs: [JSON.stringify([sources, buildTools, packages]), await hashPath(script)],
        needs: [base],
        needsRoot: true,
        async run(context) {
            const work = join(context.out, "work");
            const pool = join(work, "packages");
            await mkdir(pool, { recursive: true });
            context.progress("fetching sources and tools");
            await run("tar", ["-xf", join(base.folder, "root.tar"), "-C", work, "--exclude=./dev/*"], context);
            await (await debian()).download(packages, pool);
            for (const file of await readdir(pool))
                await run("dpkg-deb", ["--extract", join(pool, file), work], context);
            await fetchSources(sources, join(work, "sources"), context);
            await fetchWheels(buildTools, wishes.wheels.python, join(work, "tools"), context);
            await cp(script, join(work, "build.sh"));
            context.progress("building");
            await run("setarch", ["i686", "chroot", work, "/usr/bin/env", "-i", "/bin/sh", "/build.sh"], context);
            await cp(join(work, "wheels"), context.out, { recursive: true });
            await rm(work, { recursive: true });
        },
    });
}
