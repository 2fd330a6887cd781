/** The sandbox's internet under Node, answered from an image's folder. */
import type { DrydockError } from "../../shared/errors";
import type { Readable } from "../../shared/state/store";
import type { FrozenCourse } from "../../sandbox/internet/frozen/files";
import { withFrozen } from "../../sandbox/internet/frozen/with-frozen";
import type { HubStorage } from "../../sandbox/internet/hub/storage/storage";
import type { Bundle, Internet } from "../../sandbox/internet/internet";
import { cannotBuild, type BuildPack, type UnbuiltPack } from "../../sandbox/internet/packs/unbuilt";
import { createInternet } from "../../sandbox/internet/router";
import type { BuiltImage } from "../store/current-image";
import { createFileBundle } from "../store/file-bundle";

export interface NodeInternetOptions {
    standIns: Readable<boolean>;
    /** The guest is a sandbox on a server. */
    onServer?: boolean | undefined;
    /** Where pushed images are. */
    hub: HubStorage;
    /** Those whose frozen projects answer. */
    courses: () => Promise<readonly FrozenCourse[]>;
    /** Builds a pack that a request needs, and resolves to an image that has it. Such requests fail when left out. */
    buildPack?: (pack: UnbuiltPack) => Promise<BuiltImage>;
}

const report = (error: DrydockError): void => console.error(`${error.message} ${error.advice}`);

/** An image's files. After `buildPack`, they are those of the image that `build` made. */
export function imageBundle(
    folder: string,
    build: NodeInternetOptions["buildPack"],
): { bundle: Bundle; buildPack: BuildPack } {
    let files = createFileBundle(folder);
    return {
        bundle: { open: (path, signal) => files.open(path, signal) },
        buildPack: build ? async pack => void (files = createFileBundle((await build(pack)).folder)) : cannotBuild,
    };
}

export function createNodeInternet({ folder }: BuiltImage, options: NodeInternetOptions): Internet {
    const { standIns, onServer, hub, courses } = options;
    const { bundle, buildPack } = imageBundle(folder, options.buildPack);
    const internet = createInternet(bundle, { standIns, onServer, report, buildPack, hubStorage: async () => hub });
    return withFrozen(internet, { standIns, report, bundle, courses });
}
