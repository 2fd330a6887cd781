/** What serves the page's guest, wherever it runs: its internet, the packs, and the server that may host it. */
import { Store } from "../../../shared/state/store";
import { memoryStorage } from "../../../sandbox/internet/hub/storage/storage";
import type { Lesson } from "../../../course/format/lesson";
import type { Internet } from "../../../sandbox/internet/internet";
import { isOwnWork } from "../session/real-images";
import { withClassGit } from "../../../sandbox/internet/class-git";
import { openedLinkId, profileStorage } from "../../../shared/browser/profile";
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
import { PageRelay } from "../session/page-relay";
import type { GuestRelay } from "../../../sandbox/relay/guest-relay";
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
    testInternet: (project: Lesson) => { internet: Internet; hasRealImages: boolean; connections: GuestRelay };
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
    // with --internet, whoever runs the server has agreed, but not to a link
    const isGiven = config.relay !== undefined && !config.mirrorOffer && !isFramed();
    const consent = mayAsk || isGiven ? rememberedConsent(isGiven && !openedLinkId() ? "on" : "unasked") : undefined;
    const offer = config.relay &&
        consent && { ...config.relay, consent, site: new URL("..", base), credential: () => inClass?.classroom.token };
    const relay = new PageRelay(offer);
    const anyRegistry = (): boolean => relay.mode.state === "on";
    const parts = {
        anyRegistry,
        consent: mayAsk ? consent : undefined,
        base,
        bundle,
        held,
        config,
        buildPack: packs.build,
        tell,
    };
    const testInternet: GuestServices["testInternet"] = ({ id }) => ({
        internet: createPageInternet({
            ...parts,
            standIns: new Store(true),
            presentId: () => id,
            prefersMirror: () => true,
            hub: memoryStorage(),
        }),
        hasRealImages: config.mirror === true || consent?.choice.state === "on",
        connections: relay.forGuest(),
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
    return { held, packs, remote, network: createNetwork(internet, standIns, consent, relay), testInternet };
}

/** A profile's, so a link has its own. An answer under "drydock.mirror" was about the mirror alone, and does not count. */
function rememberedConsent(unlessStored: "on" | "unasked"): MirrorConsent {
    const [kept, key] = [new KeptValues(() => profileStorage()), "drydock.internet"];
    const stored = kept.read(key, "choice about internet access", text => (text === "on" ? "on" : "off"));
    return new MirrorConsent(stored ?? unlessStored, choice => kept.write(key, choice), openedLinkId() !== undefined);
}
