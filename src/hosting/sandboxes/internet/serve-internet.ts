/** A sandbox has no network. The gateway answers its requests from the catalogue, frozen projects and the mirror. */
import type { Duplex } from "node:stream";
import { withClassGit } from "../../../sandbox/internet/class-git";
import { abortable } from "../../../shared/async/abort";
import type { Stop } from "../../../shared/async/lifetime";
import { DrydockError } from "../../../shared/errors";
import type { Agent } from "../../../machine/agent/agent";
import { connectAgent } from "../../../machine/agent/connect";
import type { FrozenCourse } from "../../../sandbox/internet/frozen/files";
import { withFrozen } from "../../../sandbox/internet/frozen/with-frozen";
import type { BlobSource } from "../../../sandbox/internet/hub/blob-source";
import type { Bundle, Internet } from "../../../sandbox/internet/internet";
import type { Mirror, MirrorFile } from "../../../sandbox/internet/mirror/mirror";
import { withDefaultIndexes } from "../../../sandbox/internet/default-indexes/with-default-indexes";
import { withMirror } from "../../../sandbox/internet/mirror/with-mirror";
import { bundledSites, routeInternet, type BundledSites } from "../../../sandbox/internet/router";
import type { GuestRelay } from "../../../sandbox/relay/guest-relay";
import { imageBundle, type NodeInternetOptions } from "../../../image/headless/headless-internet";
import { currentImage } from "../../../image/store/current-image";
import type { GuestNetwork } from "../../gateway/guest-network";
import { Budget } from "./budget";
import { limitedLink } from "./limited-link";
import { limitedRequests } from "./limited-requests";
import { CPU, limitBroken, SESSION } from "./limits";
import { sandboxRelay, type RelaySource } from "./sandbox-relay";
import { sandboxStorage } from "./storage/sandbox-storage";

/** Sandboxes that get the same object share the parsed catalogue. */
export interface InternetSources {
    mirror: Mirror | undefined;
    relay?: RelaySource | undefined;
    /** Whether the real image comes before the catalogue's in a lesson. */
    prefersMirror?(lesson: string): boolean;
    /** The courses whose frozen projects answer in a lesson. */
    frozenFor(lesson: string): Promise<readonly FrozenCourse[]>;
    buildPack?: NodeInternetOptions["buildPack"];
    /** The current image's when left out. */
    imageFolder?: string;
}

interface Catalogue extends BundledSites {
    bundle: Bundle;
    report: (error: DrydockError) => void;
}

const catalogues = new WeakMap<InternetSources, Catalogue>();

/** Not by session: a sandbox can end its session to get a new one. */
const budgets = new WeakMap<GuestNetwork, Budget>();
const relays = new WeakMap<GuestNetwork, GuestRelay>();

/**
 * `link`: the raw stream of the sandbox's second agent, which is destroyed at the end. Resolves when the session is over
 * or `signal` has aborted. Rejects with "sandboxes.limit" if the session was cut, and as `currentImage` does.
 */
export async function serveInternet(
    link: Duplex,
    network: GuestNetwork,
    sources: InternetSources,
    signal: AbortSignal,
    onServing?: () => void,
): Promise<void> {
    const budget = budgets.get(network) ?? new Budget();
    budgets.set(network, budget);
    const relay = relays.get(network) ?? sandboxRelay(network, sources.relay);
    relays.set(network, relay);
    let detach: Stop | undefined;
    const port = limitedLink(link, budget);
    let agent: Agent | undefined;
    try {
        const catalogue = await catalogueOf(sources);
        // the student may have stopped or replaced the agent, which is no fault of the server
        agent = await connectAgent(port, { signal, limits: SESSION }).catch(() => undefined);
        if (!agent) return;
        const serving = serve(
            agent,
            relay.watch(internetOf(agent, network, sources, catalogue, budget)),
            network,
            budget,
        );
        detach = relay.attach(agent.connections);
        onServing?.();
        await abortable(serving, signal);
    } catch (thrown) {
        if (!signal.aborted) throw thrown;
    } finally {
        detach?.();
        agent?.close();
        link.destroy();
    }
}

function serve(agent: Agent, internet: Internet, { traffic }: GuestNetwork, budget: Budget): Promise<void> {
    return new Promise((resolve, cut) => {
        agent.serve(limitedRequests(internet, { budget, traffic, cut }));
        void agent.end.then(reason =>
            reason instanceof DrydockError && reason.code === "agent.limit"
                ? cut(limitBroken(reason.message))
                : resolve(),
        );
    });
}

async function catalogueOf(sources: InternetSources): Promise<Catalogue> {
    const folder = sources.imageFolder ?? (await currentImage()).folder;
    let catalogue = catalogues.get(sources);
    if (!catalogue) {
        const { bundle, buildPack } = imageBundle(folder, sources.buildPack);
        const report = reporter();
        catalogue = { ...bundledSites(bundle, { buildPack, report }), bundle, report };
        catalogues.set(sources, catalogue);
    }
    return catalogue;
}

/** Prints each problem of the server's own files once. A student could fill the log with the others. */
function reporter(): Catalogue["report"] {
    const printed = new Set<string>();
    return ({ code, message, advice }) => {
        if (!/^(pack\.|frozen\.|hub\.catalogue-)/.test(code) || printed.has(message)) return;
        printed.add(message);
        console.error(`${message} ${advice}`);
    };
}

function internetOf(
    agent: Agent,
    network: GuestNetwork,
    sources: InternetSources,
    catalogue: Catalogue,
    budget: Budget,
): Internet {
    const { bundle, indexes, report } = catalogue;
    // Files are metered where they are read: a request for a layer's last byte hashes all of it.
    const metered = <File extends MirrorFile>(files: { open(path: string, signal?: AbortSignal): Promise<File> }) => ({
        async open(path: string, signal?: AbortSignal): Promise<File> {
            const file = await files.open(path, signal);
            return { ...file, body: budget.metered(file.body) };
        },
    });
    const images: BlobSource = {
        ...catalogue.images,
        open: async (digest, signal) => budget.metered(await catalogue.images.open(digest, signal)),
    };
    const courses = async (): Promise<FrozenCourse[]> =>
        (await sources.frozenFor(network.lesson)).map(course => ({ ...course, files: metered(course.files) }));

    const guest = { standIns: network.standIns, onServer: true, report };
    const bundled = routeInternet(
        { indexes, images },
        { ...guest, hubStorage: () => sandboxStorage(agent.files), beforeHashing: () => budget.turn(CPU.password) },
    );
    const frozen = withFrozen(bundled, { ...guest, bundle, courses });
    const isFirst = (): boolean => sources.prefersMirror?.(network.lesson) ?? false;
    const anyRegistry = (): boolean => relays.get(network)!.isOn;
    const mirrored = withMirror(frozen, sources.mirror && metered(sources.mirror), { ...guest, isFirst, anyRegistry });
    return withClassGit(
        withDefaultIndexes(mirrored),
        () => network.git,
        () => network.repository,
    );
}
