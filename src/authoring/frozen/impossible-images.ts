/** Names the images that a project cannot get, before minutes are spent on its build. */
import { DrydockError } from "../../shared/errors";
import { parseImage, sameImage } from "../../shared/domain/image-reference";
import { adviceOn, spelled } from "../../sandbox/internet/hub/image-families";
import { attempt, wordsOf } from "../../sandbox/internet/mirror/answers";
import { isMissing, isOtherRegistry, OTHER_REGISTRIES, type Mirror } from "../../sandbox/internet/mirror/mirror";
import { shelfOf, type BundledImage } from "../lint/lint";
import type { ProjectImage } from "./project-images";

export interface ImageSources {
    catalogue: readonly BundledImage[];
    mirror: Mirror;
    standIns: boolean;
}

/** Rejects with "frozen.impossible-image", which lists them all. */
export async function refuseImpossible(images: readonly ProjectImage[], sources: ImageSources): Promise<void> {
    const lines = new Set<string>();
    for (const { ref, file, line } of images) {
        const problem = await problemOf(ref, sources);
        if (problem !== undefined) lines.add(`  ${file}:${line}: ${ref}: ${problem}`);
    }
    if (lines.size > 0)
        throw new DrydockError(
            "frozen.impossible-image",
            `The VM cannot get these images:\n${[...lines].join("\n")}`,
            "Nothing was built, and the course is unchanged. docs/reference/catalogue.md lists the images that are always there.",
        );
}

async function problemOf(ref: string, { catalogue, mirror, standIns }: ImageSources): Promise<string | undefined> {
    if (catalogue.some(image => sameImage(image.ref, ref))) return undefined;
    const { registry, repository, tag, digest } = parseImage(ref);
    if (registry !== "docker.io" && !isOtherRegistry(registry))
        return `Only Docker Hub and ${OTHER_REGISTRIES.join(", ")} are mirrored, not ${registry}.`;
    const name = registry === "docker.io" ? repository : `${registry}/${repository}`;
    const found = await attempt(mirror.open(`images/${name}/manifests/${digest ?? tag}`));
    if (!(found instanceof DrydockError)) return void (await found.body.cancel());
    const { standIn, always, because, instead, nearest } = adviceOn(name, tag ?? "latest", shelfOf(catalogue));
    const mayStandIn = standIn !== undefined && digest === undefined;
    if (mayStandIn && (standIns || always)) return undefined;
    const cause =
        isMissing(found) && because !== undefined
            ? `It is not available: ${because}.`
            : isMissing(found) || found.code === "mirror.other-platform"
              ? found.message
              : wordsOf(found);
    const advice = mayStandIn
        ? `With --stand-ins, ${spelled(standIn)} takes its place.`
        : (instead ?? (nearest && `Nearest: ${spelled(nearest)}.`));
    return advice === undefined ? cause : `${cause} ${advice}`;
}
