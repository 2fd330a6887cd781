/** Names the images that a project cannot get, before minutes are spent on its build. */
import * as v from "valibot";
import { GUEST_ARCHITECTURES } from "../../shared/domain/platform";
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
    const found = await attempt(platformsOf(mirror, name, digest ?? tag ?? "latest"));
    if (Array.isArray(found) && GUEST_ARCHITECTURES.some(one => found.includes(`linux/${one}`))) return undefined;
    const { standIn, always, because, instead, nearest } = adviceOn(name, tag ?? "latest", shelfOf(catalogue));
    const mayStandIn = standIn !== undefined && digest === undefined;
    if (mayStandIn && (standIns || always)) return undefined;
    const cause = Array.isArray(found)
        ? `It exists for ${found.join(", ") || "other platforms"}, but not for linux/amd64.`
        : !isMissing(found)
          ? wordsOf(found)
          : because === undefined
            ? found.message
            : `It is not available: ${because}.`;
    const advice = mayStandIn
        ? `With --stand-ins, ${spelled(standIn)} takes its place.`
        : (instead ?? (nearest && `Nearest: ${spelled(nearest)}.`));
    return advice === undefined ? cause : `${cause} ${advice}`;
}

const platformSchema = v.object({ os: v.optional(v.string()), architecture: v.optional(v.string()) });

const manifestSchema = v.union([
    v.object({ manifests: v.array(v.object({ platform: v.optional(platformSchema, {}) })) }),
    v.object({ config: v.object({ digest: v.string() }) }),
]);

/** Such as "linux/arm64". Rejects as the mirror does, or with "frozen.unreadable-image". */
async function platformsOf(mirror: Mirror, name: string, reference: string): Promise<string[]> {
    const read = async <S extends v.GenericSchema>(schema: S, path: string): Promise<v.InferOutput<S>> => {
        const text = await new Response((await mirror.open(`images/${name}/${path}`)).body).text();
        const { success, output } = v.safeParse(v.pipe(v.string(), v.parseJson(), schema), text);
        if (success) return output;
        throw new DrydockError("frozen.unreadable-image", "It is not a container image.", "Check its name.");
    };
    const manifest = await read(manifestSchema, `manifests/${reference}`);
    const platforms =
        "manifests" in manifest
            ? manifest.manifests.map(({ platform }) => platform)
            : [await read(platformSchema, `blobs/${manifest.config.digest}`)];
    const names = new Set(platforms.map(({ os, architecture }) => `${os}/${architecture}`));
    // an attestation is for "unknown/unknown"
    return [...names].filter(one => /^\w+\/\w+$/.test(one) && !one.startsWith("un"));
}
