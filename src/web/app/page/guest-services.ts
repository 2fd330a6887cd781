/** What serves the page's guest, wherever it runs: its internet, the packs, and the server that may host it. */
import { Store } from "../../../shared/state/store";
import { memoryStorage } from "../../../sandbox/internet/hub/storage/storage";
import type { Lesson } from "../../../course/format/lesson";
import type { Internet } from "../../../sandbox/internet/internet";
import { isOwnWork } from "../session/real-images";
import { withClassGit } from "../../../sandbox/internet/class-git";
import { siteStorage } from "../../../shared/browser/site";
import { KeptValues } from "../../../shared/storage/saved-values";
import { isFramed } from "../startup/framed";
import { isLoopbackHost } from "../../../shared/domain/loopback";
import { createHttpBundle } from "../../../sandbox/internet/http-bundle";
import { HeldFiles } from "../prefetch/held-files";
import type { ServerGuest } from "../server-guest/server-guest";
import { MirrorConsent } from "../../../sandbox/internet/mirror/consent";
import { createNetwork } from "../session/network";
import { PagePacks } from "../session/packs";
import { createPageInternet } from "../session/page-internet";
import type { Claim } from "./claim-lesson";
import type { Page, Site } from "./page";
import type { Visit } from "./visit";

export interface GuestServices {
    held: HeldFiles;
    packs: PagePacks;
    /** undefined: the guest runs in the VM. */
    remote: ServerGuest | undefined;
    network: ServerGuest["network"] | ReturnType<typeof createNetwork>;
    /** For a VM that tests this project. It sees none of the student's pushed images. */
    testInternet: (project: Lesson) => { internet: Internet; hasRealImages: boolean };
}

export async function openGuestServices(
    { opening: { base, nativeSecret }, tell }: Page,
    { config, inClass }: Site,
    { sandbox, standIns, presentLesson, repository }: Claim,
    { drill }: Visit,
): Promise<GuestServices> {
    const presentId = (): string => presentLesson().id;
    const held = new HeldFiles();
    const bundle = held.backing(createHttpBundle(base), "vm/");
    const packs = new PagePacks(bundle, (path, init) => fetch(new URL(`../${path}`, base), init), config.imagePending);
    const remote =
        nativeSecret === undefined
            ? sandbox
            : new (await import("../server-guest/native-guest")).NativeGuest(nativeSecret, standIns, presentId);
    // a page around this one could disguise the question
    const mayAsk = config.mirrorOffer && isLoopbackHost(location.host) && !isFramed();
    const consent = mayAsk ? rememberedConsent() : undefined;
    const parts = { consent, base, bundle, held, config, buildPack: packs.build, tell };
    const testInternet: GuestServices["testInternet"] = ({ id }) => ({
        internet: createPageInternet({
            ...parts,
            standIns: new Store(true),
            presentId: () => id,
            prefersMirror: () => true,
            hub: memoryStorage(),
        }),
        hasRealImages: config.mirror === true || consent?.choice.state === "on",
    });
    if (remote) {
        remote.attempt = drill?.seed;
        return { held, packs, remote, network: remote.network, testInternet };
    }
    const own = createPageInternet({
        ...parts,
        standIns: standIns.on,
        presentId,
        prefersMirror: () => isOwnWork(presentLesson()),
        openHub: drill?.openHub,
    });
    const internet = withClassGit(own, () => inClass?.classroom.git, repository);
    return { held, packs, remote, network: createNetwork(internet, standIns, consent), testInternet };
}

/** The site's and not a profile's, so that it also holds in an opened link. */
function rememberedConsent(): MirrorConsent {
    const [kept, key] = [new KeptValues(siteStorage), "drydock.mirror"];
    const stored = kept.read(key, "choice about the mirror", text => (text === "on" ? "on" : "off"));
    return new MirrorConsent(stored ?? "unasked", choice => kept.write(key, choice));
}
