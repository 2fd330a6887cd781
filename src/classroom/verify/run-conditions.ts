/** What a run of a project's tests would depend on, on this computer. */
import { solvedPart } from "../../authoring/passes/solved-part";
import { testedItems } from "../../course/project/run-rubric";
import { currentImage } from "../../image/store/current-image";
import type { FrozenCourse } from "../../sandbox/internet/frozen/files";
import { DrydockError } from "../../shared/errors";
import { fingerprintOf } from "../../shared/node/file-hash";
import type { Conditions } from "../grades/marking/runs";
import type { SourceLesson } from "./catalog";

const digestOf = (value: unknown): string => fingerprintOf(Buffer.from(JSON.stringify([value]))).sha256;

/** Empty without a VM image, so that stored results can be marked on a computer that has none. */
async function catalogueParts(): Promise<Conditions["catalogue"]> {
    try {
        const { preloaded, packs = [] } = (await currentImage()).manifest;
        return { preloaded: digestOf(preloaded), ...Object.fromEntries(packs.map(({ name, id }) => [name, id])) };
    } catch (thrown) {
        if (thrown instanceof DrydockError && thrown.code === "image.missing") return {};
        throw thrown;
    }
}

/** Rejects as `withSeed` throws. */
export async function conditionsOf(
    lesson: Pick<SourceLesson, "withSeed">,
    frozen: readonly FrozenCourse[],
    mirror: { from: object; allow: readonly string[]; internet?: object } | undefined,
): Promise<Conditions> {
    const project = lesson.withSeed("");
    const steps = testedItems(project).map(step => ({ ...(step.revealed ?? step), id: step.id }));
    return {
        tests: digestOf(solvedPart({ ...project, steps })),
        mirror: mirror
            ? digestOf([
                  Object.entries(mirror.from).sort(),
                  mirror.allow.toSorted(),
                  ...(mirror.internet ? [mirror.internet] : []),
              ])
            : null,
        frozen: digestOf(frozen.flatMap(({ projects }) => projects.map(({ files }) => files))),
        catalogue: await catalogueParts(),
    };
}
