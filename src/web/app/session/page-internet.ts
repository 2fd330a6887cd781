/** The sandbox's internet, answered in the page from the site's files. */
import { DrydockError } from "../../../shared/errors";
import type { Readable } from "../../../shared/state/store";
import { frozenCourses } from "../../../sandbox/internet/frozen/courses";
import { withFrozen } from "../../../sandbox/internet/frozen/with-frozen";
import { createHttpBundle } from "../../../sandbox/internet/http-bundle";
import { browserStorage, memoryStorage, type HubStorage } from "../../../sandbox/internet/hub/storage/storage";
import { createHttpMirror } from "../../../sandbox/internet/mirror/http-mirror";
import { withDefaultIndexes } from "../../../sandbox/internet/default-indexes/with-default-indexes";
import { withOfferedMirror } from "../../../sandbox/internet/mirror/offered-mirror";
import { withMirror } from "../../../sandbox/internet/mirror/with-mirror";
import { createInternet } from "../../../sandbox/internet/router";
import type { Bundle, Internet } from "../../../sandbox/internet/internet";
import type { BuildPack } from "../../../sandbox/internet/packs/unbuilt";
import { usesFrozenOf } from "../../../course/format/lesson-address";
import type { Config } from "../startup/config";
import { explainBundle } from "../offline/not-downloaded";
import { escapePlus } from "../../../shared/domain/plus-in-paths";
import { msg } from "../../../shared/i18n/message";
import type { HeldFiles } from "../prefetch/held-files";
import type { MirrorConsent } from "../../../sandbox/internet/mirror/consent";

interface PageInternetParts {
    /** Address of the image's folder, ending in "/". */
    base: string;
    bundle: Bundle;
    held: HeldFiles;
    config: Config;
    buildPack: BuildPack;
    standIns: Readable<boolean>;
    /** Of the lesson that is open. */
    presentId: () => string;
    /** Whether the mirror's images come before the catalogue's now. */
    prefersMirror?: () => boolean;
    /** Whether the guest has internet access now. */
    anyRegistry?: () => boolean;
    tell: (error: DrydockError) => void;
    /** Where the student has to agree to the mirror. */
    consent?: MirrorConsent | undefined;
    /** For pushed images, in place of the browser's storage. */
    hub?: HubStorage | undefined;
    /** Opens another part of the browser's storage for them. */
    openHub?: (() => Promise<HubStorage>) | undefined;
}

export function createPageInternet(parts: PageInternetParts): Internet {
    const { base, held, config, buildPack, standIns, presentId, tell, consent } = parts;
    const bundle: Bundle = {
        open: (path, signal) => parts.bundle.open(config.escapedPlus ? escapePlus(path) : path, signal),
    };
    const internet = createInternet(explainBundle(bundle, tell), {
        buildPack,
        hubStorage: async () =>
            parts.hub ?? hubStorage(parts.openHub ?? browserStorage, () => tell(pushesNotKept), tell),
        standIns,
        report: tell,
    });
    const frozenFor = frozenCourses(config.frozen ?? [], usesFrozenOf, folder =>
        explainBundle(held.backing(createHttpBundle(new URL(`../${folder}`, base).href), folder), tell),
    );
    const own = withFrozen(internet, { courses: () => frozenFor(presentId()), bundle, standIns, report: tell });
    const mirror = config.mirror || consent ? createHttpMirror(new URL("..", base)) : undefined;
    const isFirst = (): boolean => parts.prefersMirror?.() ?? false;
    const mirrored = withMirror(own, mirror, { standIns, isFirst, anyRegistry: parts.anyRegistry });
    return withDefaultIndexes(
        consent
            ? withOfferedMirror(own, mirrored, { choice: consent.choice, ask: () => consent.ask(), isFirst })
            : mirrored,
    );
}

/**
 * Storage for the images that students push; it survives a reload if the browser allows. `onRefusal` is called if it
 * does not, `tell` about damaged data.
 */
async function hubStorage(
    open: typeof browserStorage,
    onRefusal: () => void,
    tell: (error: DrydockError) => void,
): Promise<HubStorage> {
    try {
        return await open(tell);
    } catch (thrown) {
        console.warn("Could not open the storage for pushed images.", thrown);
        if (thrown instanceof DrydockError && thrown.code === "hub.storage-newer") tell(thrown);
        else onRefusal();
        return memoryStorage();
    }
}

const pushesNotKept = new DrydockError(
    "hub.not-kept",
    msg("Images that you push are lost when you close this page, because the browser does not let it store anything."),
    msg("Leave private browsing, or allow this site to store data, then reload the page."),
);
