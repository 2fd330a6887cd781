import { cp, mkdir, readdir, rm, stat } from "node:fs/promises";
import { join } from "node:path";
import { DrydockError } from "../../../shared/errors";
import { root } from "../../../shared/node/project";
import { run } from "../stage-runner/program";
import type { Versions } from "../pins/debian";
import { fetchWheels, writeWheelIndex } from "../pins/wheels";
import { defineStage, hashPath, type Stage, type StageContext } from "../stage-runner/stage";
import type { Inputs } from "./inputs";

export const ADD_BYTECODE = join(root, "vm-images/wheels/add-bytecode.py");

/** A larger wheel is there only with its bytecode: two of each would take the place of other packages. */
const MOST_TWICE = 300_000;

/** Wheels with their bytecode, small ones also as PyPI has them, and their index. Output: python/. */
export async function wheelsStage({ workshop, lock, wishes, debian }: Inputs, base: Stage): Promise<Stage> {
    const { python } = wishes.wheels;
    const interpreter = interpreterPackages(python, lock.debian.archive);
    return defineStage(workshop, {
        name: "wheels",
        code: [import.meta.filename],
        inputs: [python, JSON.stringify([lock.wheels, interpreter]), await hashPath(ADD_BYTECODE)],
        needs: [base],
        async run(context) {
            const folder = join(context.out, "python");
            context.progress("fetching wheels");
            await fetchWheels(lock.wheels, python, folder, context);
            context.progress("compiling");
            await addBytecode(folder, python, base, async to => (await debian()).download(interpreter, to), context);
            await writeWheelIndex(folder, context);
        },
    });
}

export function interpreterPackages(python: string, archive: Versions): Versions {
    const names = [`python${python}-minimal`, `libpython${python}-minimal`, `libpython${python}-stdlib`, "libexpat1"];
    const missing = names.find(name => archive[name] === undefined);
    if (missing !== undefined)
        throw new DrydockError(
            "image.no-package",
            `debian.lab lacks ${missing}, which compiles the Python packages.`,
            `Add python3 to "archive" in vm-images/packages.json and pin it: npm run drydock -- image lock`,
        );
    return Object.fromEntries(names.map(name => [name, archive[name]!]));
}

/** Bytecode fits only one version of Python, so the guest's own compiles it; a 64-bit host can run that too. */
export async function addBytecode(
    folder: string,
    python: string,
    base: Stage,
    downloadInterpreter: (to: string) => Promise<void>,
    context: StageContext,
): Promise<void> {
    const work = join(context.out, "work");
    const pool = join(work, "packages");
    await mkdir(pool, { recursive: true });
    await run("tar", ["-xf", join(base.folder, "root.tar"), "-C", work, "--exclude=./dev/*"], context);
    await downloadInterpreter(pool);
    for (const file of await readdir(pool)) await run("dpkg-deb", ["--extract", join(pool, file), work], context);
    await cp(folder, join(work, "from"), { recursive: true });
    await mkdir(join(work, "to"));
    await cp(ADD_BYTECODE, join(work, "add-bytecode.py"));
    await run("chroot", [work, `/usr/bin/python${python}`, "-I", "/add-bytecode.py", "/from", "/to"], context);
    for (const name of await readdir(folder)) {
        const path = join(folder, name);
        if ((await stat(path)).size > MOST_TWICE) await rm(path);
    }
    await cp(join(work, "to"), folder, { recursive: true });
    await rm(work, { recursive: true });
}
