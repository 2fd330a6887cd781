/** Asks the server for the packs that a lesson or a command needs, and follows their builds. */
import * as v from "valibot";
import { delay, limited } from "../base/abort";
import { DrydockError } from "../base/errors";
import { checkpointPack, packPath, packStatusSchema, type PackStatus } from "../base/pack-status";
import { Store, type Readable } from "../base/store";
import type { Bundle } from "../internet/internet";
import { holdsImage, notBuilt, readUnbuilt, type BuildPack, type UnbuiltPack } from "../internet/packs/unbuilt";
import { checkpointStem } from "../lesson/cluster/checkpoint-stem";
import { CLUSTER_NAMES, LARGE_KINDS } from "../lesson/cluster/kinds";
import type { Lesson } from "../lesson/lesson";
import { indexesUsedBy } from "../lesson/uses-packages";
import type { AwaitedPack } from "../ui/packs/awaited-pack";

/** Milliseconds between two requests for a pack's status. */
const POLL = 1_000;

/** Milliseconds. The guest's agent gives a request up after five minutes, with a message that explains nothing. */
const PATIENCE = 270_000;

function largeCheckpointOf(lesson: Lesson): UnbuiltPack | undefined {
    const kind = LARGE_KINDS.find(one => checkpointStem(lesson) === `cluster-${one}`);
    if (!kind) return undefined;
    const summary = `the running cluster that ${CLUSTER_NAMES[kind]} lessons start from`;
    return { name: checkpointPack(kind), summary, repositories: [] };
}

/** `fetch`, with a path relative to the site. */
export type AskServer = (path: string, init: RequestInit) => Promise<Response>;

export class PagePacks {
    readonly #awaited = new Store<readonly AwaitedPack[]>([]);
    readonly #builds = new Map<string, Promise<void>>();

    constructor(
        private readonly bundle: Bundle,
        private readonly ask: AskServer,
    ) {}

    get awaited(): Readable<readonly AwaitedPack[]> {
        return this.#awaited;
    }

    /** For a request of the guest. The build is followed further when the request stops waiting. */
    readonly build: BuildPack = pack =>
        limited(() => this.#built(pack), {
            milliseconds: PATIENCE,
            late: () =>
                new DrydockError(
                    "pack.slow",
                    `The server is still building the pack ${pack.name}.`,
                    "Run the command again when the bar at the top of the page is gone.",
                ),
        });

    /** Resolves when the lesson's packs are built. Rejects with the first failure; the other builds continue. */
    async forLesson(lesson: Lesson): Promise<void> {
        const indexes = indexesUsedBy(lesson);
        const needed = (await readUnbuilt(this.bundle)).filter(
            pack => indexes.includes(pack.index ?? "") || lesson.requires.images.some(ref => holdsImage(pack, ref)),
        );
        await Promise.all(needed.map(pack => this.#built(pack)));
    }

    /** Whether the lesson starts from a large cluster's checkpoint, and this server has yet to build it. Never rejects. */
    async lacksCheckpoint(lesson: Lesson): Promise<boolean> {
        const checkpoint = largeCheckpointOf(lesson);
        if (!checkpoint) return false;
        // offline, the checkpoint may be among the downloads
        const status = await this.#status(checkpoint, "GET").catch(() => undefined);
        return status !== undefined && status.state !== "built";
    }

    /** Resolves when that is no longer so. Rejects if the build fails. */
    async forCheckpoint(lesson: Lesson): Promise<void> {
        if (await this.lacksCheckpoint(lesson)) await this.#built(largeCheckpointOf(lesson)!);
    }

    #built(pack: UnbuiltPack): Promise<void> {
        const build =
            this.#builds.get(pack.name) ??
            this.#follow(pack).finally(() => {
                this.#builds.delete(pack.name);
                this.#awaited.set(this.#awaited.state.filter(one => one.name !== pack.name));
            });
        this.#builds.set(pack.name, build);
        return build;
    }

    async #follow(pack: UnbuiltPack): Promise<void> {
        let status = await this.#status(pack, "POST");
        while (status.state !== "built") {
            if (status.state === "failed")
                throw new DrydockError(
                    "pack.failed",
                    `The server could not build the pack ${pack.name}: ${status.cause}`,
                    "Tell whoever hosts Drydock; the server's terminal has the details. The next pull tries again.",
                );
            this.#show(pack, status.state === "building" ? status.progress : "waiting for its turn");
            await delay(POLL);
            // idle: the server was restarted, and has forgotten the request
            status = await this.#status(pack, status.state === "idle" ? "POST" : "GET");
        }
    }

    #show({ name, summary }: UnbuiltPack, progress: string): void {
        const shown = new Map(this.#awaited.state.map(one => [one.name, one]));
        this.#awaited.set([...shown.set(name, { name, summary, progress }).values()]);
    }

    async #status(pack: UnbuiltPack, method: "GET" | "POST"): Promise<PackStatus> {
        let response: Response;
        try {
            response = await this.ask(packPath(pack.name), { method, headers: { "X-Drydock": "1" } });
        } catch (thrown) {
            throw new DrydockError(
                "internet.unreachable",
                `The server did not respond while the page waited for the pack ${pack.name}.`,
                "Check that Drydock's server is still running, then try again.",
                { cause: thrown },
            );
        }
        // a server that builds nothing responds with an error or a web page
        const status = v.safeParse(packStatusSchema, await response.json().catch(() => undefined));
        if (status.success) return status.output;
        if ((await readUnbuilt(this.bundle)).some(one => one.name === pack.name)) throw notBuilt(pack);
        return { state: "built" };
    }
}
