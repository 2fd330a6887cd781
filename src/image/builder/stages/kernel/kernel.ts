import { cp, mkdir, readFile, rm } from "node:fs/promises";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { root } from "../../../../shared/node/project";
import { run } from "../../stage-runner/program";
import { defineStage, hashPath, type Stage } from "../../stage-runner/stage";
import type { Inputs } from "../inputs";
import { checkKernelConfig, unpackKernel } from "./kernel-source";

const CONFIG = join(root, "vm-images/kernel.config");
const COMPILER = join(root, "vm-images/kernel-cc.sh");

/** Objects that a 32-bit build of kernel.config compiles; only for the displayed percentage. */
const OBJECTS = 1650;

/** Debian's kernel source, built without modules for one 32-bit processor. Output: bzImage. */
export async function kernelStage({ workshop, lock, debian }: Inputs): Promise<Stage> {
    return defineStage(workshop, {
        name: "kernel",
        code: [import.meta.filename],
        inputs: [JSON.stringify(lock.debian.kernelSource), await hashPath(CONFIG), await hashPath(COMPILER)],
        needs: [],
        async run({ out, log, signal, progress }) {
            const context = { log, signal };
            const work = join(out, "work");
            await mkdir(work);
            progress("fetching the source");
            const [source] = await (await debian()).files(lock.debian.kernelSource);
            progress("unpacking the source");
            const tree = await unpackKernel(source!, work, context);

            // fixed, so that the same source produces the same kernel on every machine
            const env = {
                KBUILD_BUILD_USER: "drydock",
                KBUILD_BUILD_HOST: "drydock",
                KBUILD_BUILD_TIMESTAMP: "2025-01-01",
                KCONFIG_ALLCONFIG: CONFIG,
                PCH_FOLDER: join(work, "pch"),
            };
            await mkdir(env.PCH_FOLDER);
            // a copy, because make splits a path with spaces
            await cp(COMPILER, join(work, "cc"));
            const make = ["-C", tree, "ARCH=i386", `CC=${join(work, "cc")}`];
            await run("make", ["-s", ...make, "allnoconfig"], { ...context, env });
            checkKernelConfig(await readFile(CONFIG, "utf8"), await readFile(join(tree, ".config"), "utf8"));
            let objects = 0;
            // behind the stages that run beside it: they form a chain that uses one core, and make fills whatever is left
            await run("nice", ["-n", "5", "make", ...make, `-j${availableParallelism()}`, "bzImage"], {
                ...context,
                env,
                onLine: line => {
                    if (/^\s+(CC|AS)\s/.test(line))
                        progress(`compiling, ${Math.min(99, Math.round((++objects / OBJECTS) * 100))} %`);
                },
            });
            await cp(join(tree, "arch/x86/boot/bzImage"), join(out, "bzImage"));
            await cp(join(tree, ".config"), join(out, "config"));
            await rm(work, { recursive: true });
        },
    });
}
