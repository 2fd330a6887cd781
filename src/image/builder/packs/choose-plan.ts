/** Chooses which parts a build has compiled. It never goes back to Debian's where the cache has a base with ours. */
import type { BuiltImage } from "../../store/current-image";
import { baseIdOf } from "../../../machine/image/base";
import type { Plan } from "../plan";
import { COMPILED_PARTS, type CompiledPart } from "../stages/inputs";
import { baseRecords, builtBases } from "./built-bases";

export type Planner = (compiled: ReadonlySet<CompiledPart>) => Promise<Plan>;

/** For a new image, with at least the parts `wanted`. */
export async function bestPlan(planWith: Planner, wanted: readonly CompiledPart[] = []): Promise<Plan> {
    const withWanted = (parts: readonly CompiledPart[]): Set<CompiledPart> =>
        new Set(COMPILED_PARTS.filter(part => parts.includes(part) || wanted.includes(part)));
    const inCache = new Map((await baseRecords()).map(({ compiled = [] }) => [compiled.join(), compiled]));
    for (const parts of [...inCache.values()].sort((one, other) => other.length - one.length)) {
        const plan = await planWith(new Set(parts));
        if ((await builtBases(plan).next()).done) continue;
        return withWanted(parts).size === parts.length ? plan : planWith(withWanted(parts));
    }
    // No base fits the sources. What was compiled for an earlier one may still do, and then it costs nothing.
    const { compiledStages } = await planWith(new Set(COMPILED_PARTS));
    return planWith(withWanted(COMPILED_PARTS.filter(part => compiledStages[part]?.isBuilt())));
}

export async function compiledIn({ manifest }: BuiltImage): Promise<Set<CompiledPart>> {
    const record = (await baseRecords()).find(one => baseIdOf(one.manifest) === baseIdOf(manifest));
    // an image from elsewhere, or of a release up to 1.0.0, has no record
    return new Set(record?.compiled ?? (manifest.initrd ? [] : COMPILED_PARTS));
}
