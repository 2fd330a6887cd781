/** Resolves vm-images/packages.json into vm-images/image.lock.json. */
import { isDeepStrictEqual } from "node:util";
import satisfies from "semver/functions/satisfies";
import { DrydockError } from "../../../shared/errors";
import { openDebian } from "./archive/open";
import { resolveConda } from "./conda";
import { refuseOlderPins } from "./downgrades";
import { resolveGoModules } from "./go-modules";
import { resolveJars } from "./jars";
import { differences, lockPath, readLock, readWishes, saveLock, today, type ImageLock } from "./lock";
import { resolveNpmPackages, type NpmContext } from "./npm-packages";
import { resolveNpmProgram } from "./npm-program";
import type { PinnedNpmPackage } from "./pinned";
import { resolvePip, resolveSources } from "./pip";
import { resolveDebian } from "./resolve-debian";
import { resolveWheels } from "./wheels";

/**
 * Pins the mirrors' current versions. With `keep`, the core's wheels, the npm packages and the date stay, so that adding a
 * package rebuilds only its pack. Resolves to the lines that say what changed.
 */
export async function writeLock(
    context: NpmContext & { progress(text: string): void },
    keep = false,
): Promise<string[]> {
    const wishes = await readWishes();
    const before = await readLock().catch((thrown: unknown) => {
        if (keep || (thrown instanceof DrydockError && thrown.code === "image.lock-newer")) throw thrown;
        return undefined; // none yet, or in an older format: then everything is new
    });
    const kept = keep ? before : undefined;
    context.progress("resolving Debian packages");
    const debian = await resolveDebian(openDebian(context), wishes);
    if (before) refuseOlderPins(before.debian, debian);
    context.progress("resolving wheels");
    const wheels = kept?.wheels ?? (await resolveWheels(wishes.wheels, context));
    const pip = await resolvePip(wishes.pip, { python: wishes.wheels.python, wheels }, context);
    const imageWheels: ImageLock["imageWheels"] = {};
    for (const [folder, wanted] of Object.entries(wishes.imageWheels))
        imageWheels[folder] = await resolveWheels(
            { ...wishes.wheels, requirements: ["--no-deps", ...wanted] },
            context,
        );
    const imageSources: ImageLock["imageSources"] = {};
    for (const [folder, wanted] of Object.entries(wishes.imageSources))
        imageSources[folder] = await resolveSources(wanted, context);
    context.progress("resolving Go modules");
    const goModules = await resolveGoModules(wishes.goModules, context);
    context.progress("resolving jars");
    const jars: ImageLock["jars"] = {};
    for (const [folder, wanted] of Object.entries(wishes.jars)) jars[folder] = await resolveJars(wanted, context);
    context.progress("resolving npm packages");
    const lock: ImageLock = {
        format: 1,
        date: kept?.date ?? today(),
        debian,
        wheels,
        pip,
        npm: await addNpmPackages(kept?.npm ?? [], wishes.npm, context),
        goModules,
        conda: kept?.conda ?? (await resolveConda(wishes.conda, context)),
        npmProgram: await resolveNpmProgram(wishes.npmProgram, context),
        yarnProgram: await resolveNpmProgram(wishes.yarnProgram, context),
        corepackProgram: await resolveNpmProgram(wishes.corepackProgram, context),
        jars,
        imageWheels,
        imageSources,
    };
    const changes = differences(before, lock);
    if (changes.length > 0 || !isDeepStrictEqual(before?.debian, debian)) await saveLock(lock, lockPath);
    return changes;
}

async function addNpmPackages(
    pinned: readonly PinnedNpmPackage[],
    wishes: readonly string[],
    context: NpmContext,
): Promise<PinnedNpmPackage[]> {
    const unmet = wishes.filter(wish => {
        const [name, range = "*"] = wish.split(/(?<=.)@/);
        return !pinned.some(one => one.name === name && satisfies(one.version, range));
    });
    const all = [...(await resolveNpmPackages(unmet, context)), ...pinned];
    const unique = new Map(all.map(one => [`${one.name}@${one.version}`, one]));
    return [...unique].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, one]) => one);
}
