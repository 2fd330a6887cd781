/** Which stage needs which. Planning only hashes inputs: it builds nothing and needs no network. */
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { cacheFolder } from "../../shared/node/cache";
import type { UnbuiltPack } from "../../sandbox/internet/packs/unbuilt";
import { bundleImagesStage, parseImageName } from "./bundle/images";
import { linkedStages } from "./linked/stage";
import { BARE_BASE_IMAGES } from "./packs/bare-images";
import { ADDED_IMAGES, CORE, packs, type Pack, type PackageIndex } from "./packs/list";
import { packStage } from "./packs/pack-stage";
import { checkingDownloads } from "./pins/check-downloads";
import { openDebian } from "./pins/archive/open";
import type { Debian } from "./pins/debian";
import type { ImageLock } from "./pins/lock";
import { readPins, type Pins } from "./pins/pins";
import { prefetchStage } from "./prefetch/stage";
import { baseStage } from "./stages/base";
import { compressedBaseStage } from "./stages/compressed-base";
import { condaStage } from "./stages/conda";
import { pinnedRefsOf } from "./stages/container-image";
import { repositoryOf, type ContainerImage } from "./stages/container-images";
import { hubStage } from "./stages/containers";
import { debianRootStage } from "./stages/debian-root";
import { debsStage } from "./stages/debs";
import { diskStage } from "./stages/disk";
import { emulatorStage } from "./stages/emulator";
import { goModulesStage } from "./stages/go-modules";
import { guestGitStage } from "./stages/guest-git";
import { imageDebsStage } from "./stages/image-debs";
import { containerImageStages } from "./hub/image-stages";
import type { Inputs } from "./stages/inputs";
import { debianKernelStage } from "./stages/kernel/debian-kernel";
import { npmPackagesStage } from "./stages/npm-packages";
import { pipProjects, pipStage } from "./stages/pip";
import { agentStage, runtimeStage } from "./stages/programs";
import { snapshotStage } from "./stages/snapshot";
import { trustStage } from "./stages/certificates/trust";
import { wheelsStage } from "./stages/wheels";
import type { Stage, Workshop } from "./stage-runner/stage";

export interface PlannedPack {
    stage: Stage;
    /** What an image says of the pack while it lacks it. */
    unbuilt: UnbuiltPack;
}

export interface BaseStages {
    stage: Stage;
    /** Only `stage` reads these. The snapshot fits the very disk that it booted, not another from the same inputs. */
    disk: Stage;
    snapshot: Stage;
    /** Takes the place of `stage` in an image once it is built. */
    compressed: Stage;
}

export interface PlannedBase extends BaseStages {
    prefetch: Stage;
}

export interface Plan {
    packs: ReadonlyMap<string, PlannedPack>;
    images: ReadonlyMap<ContainerImage, Stage>;
    indexes: Readonly<Record<PackageIndex, Stage>>;
    /** The base whose disk has the layers of those of these packs that ask for it. */
    base(withPacks: readonly string[]): Promise<PlannedBase>;
    /** The linked modules for an image with these packs. Those that are not built yet are recorded on `base`. */
    modules(base: Stage, packs: readonly string[]): Promise<Stage[]>;
    /** For clusters: see machine/image/bare-base.ts. */
    bareBase(): Promise<BaseStages>;
}

export interface Planning extends Workshop {
    /** The mirror need only have the pins that a stage downloads, not all. */
    onlyAdd?: boolean;
}

export async function openAptIn(log: string, signal?: AbortSignal, lock?: ImageLock): Promise<Debian> {
    await mkdir(join(cacheFolder(), "logs"), { recursive: true });
    return openDebian({ log: join(cacheFolder(), "logs", log), signal, lock });
}

/** `pins`: this computer's when left out. */
export async function planImage(workshop: Planning, pins?: Pins): Promise<Plan> {
    const { lock, wishes, bundle } = pins ?? (await readPins());
    let opened: Promise<Debian> | undefined;
    const inputs: Inputs = { workshop, lock, wishes, debian: () => (opened ??= openArchive()) };
    async function openArchive(): Promise<Debian> {
        const debian = await openAptIn("apt.log", workshop.signal, lock);
        return workshop.onlyAdd ? checkingDownloads(debian) : debian;
    }

    const trust = trustStage(inputs);
    const baseRoot = await debianRootStage(inputs, trust, "base-root", lock.debian.base);
    const images = await containerImageStages(inputs, { base: baseRoot, trust });
    const wheels = wheelsStage(inputs);
    const indexes = {
        python: wheels,
        pip: pipStage(inputs, wheels),
        debian: debsStage(inputs, trust, await imageDebsStage(inputs, images)),
        node: npmPackagesStage(inputs),
        go: goModulesStage(inputs),
        conda: condaStage(inputs),
    };
    const added = bundle.items.filter(item => item.kind === "image");
    const offeredRefs = [...images.keys()].flatMap(image => pinnedRefsOf(image, inputs));
    const addedImages = bundleImagesStage(workshop, added, offeredRefs);

    function planPack({ name, index, images: own }: Pack): PlannedPack {
        const parts = [
            ...(own.length > 0
                ? [
                      hubStage(
                          inputs,
                          `images-${name}`,
                          [...images].filter(([one]) => own.includes(one)),
                      ),
                  ]
                : []),
            ...(index ? [indexes[index]] : []),
            ...(name === ADDED_IMAGES ? [addedImages] : []),
        ];
        const repositories =
            name === ADDED_IMAGES
                ? added
                      .map(item => parseImageName(item.name))
                      .map(({ repository, tag }) => ({ name: repository, description: "", tags: [tag] }))
                : own.map(image => ({
                      name: repositoryOf(image),
                      description: image.contents,
                      tags: pinnedRefsOf(image, inputs).map(ref => ref.slice(ref.indexOf(":") + 1)),
                  }));
        const packages = index === "pip" ? pipProjects(lock) : undefined;
        return { stage: packStage(workshop, name, parts), unbuilt: { name, index, packages, repositories } };
    }
    const planned = new Map(packs.map(pack => [pack.name, planPack(pack)]));

    const kernel = await debianKernelStage(inputs);
    const boot = { emulator: emulatorStage(inputs), kernel };
    const system = {
        guestRoot: await debianRootStage(inputs, trust, "guest-root", lock.debian.guest, baseRoot),
        git: guestGitStage(inputs),
        runtime: await runtimeStage(inputs),
        agent: await agentStage(inputs),
        trust,
        modules: kernel,
    };

    async function base(withPacks: readonly string[]): Promise<PlannedBase> {
        const layered = packs.filter(
            ({ name, images }) =>
                withPacks.includes(name) &&
                (name === ADDED_IMAGES ? added.length > 0 : images.some(image => image.preloaded === "layers")),
        );
        const stages = await baseWith(
            "base",
            image =>
                image.preloaded === "image" ||
                (image.preloaded === "layers" && layered.some(pack => pack.images.includes(image))),
            layered.map(pack => pack.name),
        );
        return { ...stages, prefetch: prefetchStage(workshop, stages.stage, planned.get(CORE)!.stage) };
    }

    // a name of its own: a build keeps few outputs of each stage, and new main bases must not displace this one
    const bareBase = (): Promise<BaseStages> => baseWith("bare-base", ({ ref }) => BARE_BASE_IMAGES.includes(ref), []);

    async function baseWith(
        name: string,
        has: (image: ContainerImage) => boolean,
        layered: string[],
    ): Promise<BaseStages> {
        const preloaded = [...images].filter(([image]) => has(image));
        const disk = await diskStage(
            inputs,
            {
                ...system,
                preloaded: hubStage(inputs, "preloaded", preloaded),
                ...(layered.includes(ADDED_IMAGES) && { added: addedImages }),
            },
            preloaded.map(([image]) => image),
        );
        const parts = { ...boot, disk };
        const snapshot = snapshotStage(inputs, parts);
        const stage = baseStage(inputs, { parts, snapshot }, name, layered);
        return { stage, disk, snapshot, compressed: compressedBaseStage(workshop, stage) };
    }

    const modules = async (on: Stage, built: readonly string[]): Promise<Stage[]> =>
        linkedStages(workshop, { base: on, programs: (await base([])).stage.key, packs: planned }, built);

    return { packs: planned, images, indexes, base, modules, bareBase };
}
