/** The sandbox's internet under Node, answered from an image's folder. */
import type { DrydockError } from "../../shared/errors";
import type { Readable } from "../../shared/state/store";
import type { FrozenCourse } from "../../sandbox/internet/frozen/files";
import { withFrozen } from "../../sandbox/internet/frozen/with-frozen";
import type { HubStorage } from "../../sandbox/internet/hub/storage/storage";
import type { Bundle, Internet } from "../../sandbox/internet/internet";
import { cannotBuild, type UnbuiltPack } from "../../sandbox/internet/packs/unbuilt";
import { createInternet } from "../../sandbox/internet/router";
import type { BuiltImage } from "../store/current-image";
import { createFileBundle } from "../store/file-bundle";

export interface NodeInternetOptions {
    standIns: Readable<boolean>;
    /** Where pushed images are. */
    hub: HubStorage;
    /** Those whose frozen projects answer. */
    courses: () => Promise<readonly FrozenCourse[]>;
    /** Builds a pack that a request needs, and resolves to an image that has it. Such requests fail when left out. */
    buildPack?: (pack: UnbuiltPack) => Promise<BuiltImage>;
}

const report = (error: DrydockError): void => console.error(`${error.message} ${error.advice}`);

export function createNodeInternet(
    { folder }: BuiltImage,
    { standIns, hub, courses, buildPack }: NodeInternetOptions,
): Internet {
    let files = createFileBundle(folder);
    const bundle: Bundle = { open: (path, signal) => files.open(path, signal) };
    const internet = createInternet(bundle, {
        standIns,
        report,
        buildPack: buildPack
            ? async pack => void (files = createFileBundle((await buildPack(pack)).folder))
            : cannotBuild,
        hubStorage: async () => hub,
    });
    return withFrozen(internet, { standIns, report, bundle, courses });
}
