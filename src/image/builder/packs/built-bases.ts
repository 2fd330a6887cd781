/** Chooses among the bases that the cache has for this source. */
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { DrydockError } from "../../../shared/errors";
import { stagesFolder } from "../../../shared/node/cache";
import type { BuiltImage } from "../../store/current-image";
import { baseIdOf } from "../../../machine/image/base";
import type { BaseManifest } from "../../../machine/image/image";
import type { BaseStages, Plan, PlannedBase } from "../plan";
import { readBase, type BaseRecord } from "../stages/base";
import { readPack } from "./pack-stage";

/** Of all main bases in the cache, whatever their sources were. */
async function baseRecords(): Promise<BaseRecord[]> {
    const names = await readdir(stagesFolder()).catch(() => []); // nothing built yet
    const folders = names.filter(name => /^base-[0-9a-f]+$/.test(name)).map(name => join(stagesFolder(), name));
    const records = folders.map(folder =>
        readBase(folder).catch((thrown: NodeJS.ErrnoException) => {
            if (thrown.code === "ENOENT") return []; // another build has just pruned it
            throw thrown;
        }),
    );
    return (await Promise.all(records)).flat();
}

/** Those with the most layers first. */
async function* builtBases(plan: Plan): AsyncGenerator<PlannedBase> {
    for (const { layered } of (await baseRecords()).sort((one, other) => other.layered.length - one.layered.length)) {
        const base = await plan.base(layered);
        if (base.stage.isBuilt()) yield base;
    }
}

/** The one with the most layers; if none is built, the one without layers. */
export async function bestBase(plan: Plan): Promise<PlannedBase> {
    for await (const base of builtBases(plan)) return base;
    return plan.base([]);
}

/** The base of `image`. Rejects with "image.outdated" unless the plan's built stages give all that the image has. */
export async function baseOfImage(plan: Plan, { manifest }: BuiltImage): Promise<PlannedBase> {
    for (const { name, id } of manifest.packs ?? []) {
        const stage = plan.packs.get(name)?.stage;
        if (!stage?.isBuilt() || (await readPack(stage.folder)).id !== id) throw outdated(`the pack ${name}`);
    }
    if (manifest.bareBase && !(await gives(await plan.bareBase(), manifest.bareBase))) throw outdated("the bare base");
    for await (const base of builtBases(plan)) if (await gives(base, manifest)) return base;
    throw outdated("the base");
}

const gives = async ({ stage }: BaseStages, base: BaseManifest): Promise<boolean> =>
    stage.isBuilt() && baseIdOf((await readBase(stage.folder)).manifest) === baseIdOf(base);

const outdated = (part: string): DrydockError =>
    new DrydockError(
        "image.outdated",
        `Nothing can be added to the VM image in use: the sources or pins of ${part} have changed since it was built.`,
        "On the server, run `npm start` again or `npm run drydock -- image build`. The packs that are built keep working until then.",
    );
