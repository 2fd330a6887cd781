import type { Agent, LayerChange } from "../../machine/agent/agent";
import { asDrydockError, DrydockError, isAbort } from "../../shared/errors";
import { Lifetime, type Stop } from "../../shared/async/lifetime";
import { Rereading } from "../../shared/state/rereading";
import type { Feed } from "../../shared/state/store";
import { WhileWatched } from "../../shared/state/while-watched";
import { msg } from "../../shared/i18n/message";
import type { Docker, DockerEvent, ImageSummary } from "../../machine/docker/docker";
import { readInstructions } from "../../machine/docker/image-config";
import { toSteps } from "./image-steps";
import type { Images, ImagesState, ImageStep, Layer, LayeredImage } from "./layers";

/** Events come in bursts: a build names an image several times. */
const GATHER_MILLISECONDS = 250;

/** Layers whose files are remembered: they never change. */
const REMEMBERED = 50;

export interface ImagesGuest {
    agent: Pick<Agent, "readLayer"> & { files: Pick<Agent["files"], "read"> };
    docker: { images: Pick<Docker["images"], "list" | "inspect" | "history"> };
    events: Pick<Feed<DockerEvent>, "listen">;
}

const nothing: ImagesState = { known: false, problem: undefined, images: [] };

/** One for all machines of a session. */
export class ImagesWatch extends WhileWatched<ImagesGuest, ImagesState> implements Images {
    readonly #changes = new Map<string, readonly LayerChange[]>();

    constructor() {
        super(nothing);
    }

    override start(guest: ImagesGuest): Stop {
        const stop = super.start(guest);
        return () => {
            stop();
            this.#changes.clear();
        };
    }

    async steps(image: LayeredImage, signal: AbortSignal): Promise<readonly ImageStep[]> {
        const { docker, agent } = this.#running();
        const [sizes, instructions] = await Promise.all([
            docker.images.history(image.id, signal),
            readInstructions(agent.files, image.id, signal),
        ]);
        // the engine lists the last instruction first
        const bytes = sizes.map(entry => entry.bytes).reverse();
        return toSteps(instructions, bytes, image.layers);
    }

    async changes(layer: Layer, signal: AbortSignal): Promise<readonly LayerChange[]> {
        const known = this.#changes.get(layer.folder);
        if (known) return known;
        const found = await this.#running().agent.readLayer(layer.folder, layer.below, signal);
        this.#changes.set(layer.folder, found);
        if (this.#changes.size > REMEMBERED) this.#changes.delete(this.#changes.keys().next().value!);
        return found;
    }

    #running(): ImagesGuest {
        if (this.source) return this.source;
        throw new DrydockError("lab.no-machine", msg("The engine is not running."), msg("Wait until it has started."));
    }

    protected follow({ docker, events }: ImagesGuest): Stop {
        const lifetime = new Lifetime();
        const abort = new AbortController();
        const { signal } = abort;
        lifetime.add(() => abort.abort());
        /** By the image's id. An image that was removed and pulled again has other folders. */
        const layers = new Map<string, readonly Layer[]>();
        const rereading = new Rereading(async () => {
            try {
                const images: LayeredImage[] = [];
                for (const { id, tags, bytes } of (await docker.images.list(signal)).sort(byNameAndAge)) {
                    const found = layers.get(id) ?? (await layersOf(docker, id, signal));
                    if (!found) continue;
                    layers.set(id, found);
                    images.push({ id, names: tags, bytes, layers: found });
                }
                if (!signal.aborted) this.tell({ known: true, problem: undefined, images });
            } catch (thrown) {
                if (signal.aborted || isAbort(thrown)) return;
                const problem = asDrydockError(
                    thrown,
                    "lab.unread",
                    msg("The engine's images could not be read."),
                    msg("The next change of an image tries again."),
                );
                this.tell({ problem });
            }
        });
        lifetime.add(rereading.stop);
        lifetime.add(
            events.listen(({ type, action, id }) => {
                if (type !== "image" && type !== "builder") return;
                if (action === "delete") layers.delete(id);
                rereading.soon(GATHER_MILLISECONDS);
            }),
        );
        void rereading.now();
        return lifetime.end;
    }
}

function byNameAndAge(one: ImageSummary, other: ImageSummary): number {
    return Number(one.tags.length === 0) - Number(other.tags.length === 0) || other.created - one.created;
}

/** undefined if the image has gone meanwhile. */
async function layersOf(docker: ImagesGuest["docker"], id: string, signal: AbortSignal): Promise<Layer[] | undefined> {
    const details = await docker.images.inspect(id, signal);
    return details?.layerFolders.map((folder, at, folders) => ({ folder, below: folders.slice(0, at).reverse() }));
}
