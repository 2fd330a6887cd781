/** What serves the page's guest, wherever it runs: its internet, the packs, and the server that may host it. */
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
}

export async function openGuestServices(
    { opening: { base, nativeSecret }, tell }: Page,
    { config }: Site,
    { sandbox, standIns, presentLesson }: Claim,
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
    if (remote) {
        remote.attempt = drill?.seed;
        return { held, packs, remote, network: remote.network };
    }
    // a page around this one could disguise the question
    const mayAsk = config.mirrorOffer && isLoopbackHost(location.host) && !isFramed();
    const consent = mayAsk ? rememberedConsent() : undefined;
    const internet = createPageInternet({
        consent,
        base,
        bundle,
        held,
        config,
        buildPack: packs.build,
        standIns: standIns.on,
        presentId,
        tell,
        openHub: drill?.openHub,
    });
    return { held, packs, remote, network: createNetwork(internet, standIns, consent) };
}

/** The site's and not a profile's, so that it also holds in an opened link. */
function rememberedConsent(): MirrorConsent {
    const [kept, key] = [new KeptValues(siteStorage), "drydock.mirror"];
    const stored = kept.read(key, "choice about the mirror", text => (text === "on" ? "on" : "off"));
    return new MirrorConsent(stored ?? "unasked", choice => kept.write(key, choice));
}
