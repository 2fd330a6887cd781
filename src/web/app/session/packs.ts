/** Asks the server for the image, the packs and the checkpoint that a lesson or a command needs, and follows their builds. */
import * as v from "valibot";
import { abortable, delay, limited } from "../../../shared/async/abort";
import { deferred } from "../../../shared/async/deferred";
import { DrydockError } from "../../../shared/errors";
import { estimate } from "../../../shared/text/estimate";
import {
    checkpointPack,
    IMAGE_PACK,
    packPath,
    packStatusSchema,
    type PackStatus,
} from "../../../shared/domain/pack-status";
import { Store, type Readable } from "../../../shared/state/store";
import { msg } from "../../../shared/i18n/message";
import type { Bundle } from "../../../sandbox/internet/internet";
import {
    holdsImage,
    notBuilt,
    readUnbuilt,
    type BuildPack,
    type UnbuiltPack,
} from "../../../sandbox/internet/packs/unbuilt";
import { checkpointStem } from "../../../course/format/cluster-setup/checkpoint-stem";
import { CLUSTERS, LARGE_KINDS } from "../../../course/format/cluster-setup/registry";
import type { Lesson } from "../../../course/format/lesson";
import { indexesUsedBy } from "../../../course/format/requirements/uses-packages";
import type { AwaitedPack } from "../../ui/packs/awaited-pack";

/** Milliseconds between two requests for a pack's status. */
const POLL = 1_000;

/** Milliseconds. The guest's agent gives a request up after five minutes, with a message that explains nothing. */
const PATIENCE = 270_000;

/** What is followed, with the words for it. */
type Subject = UnbuiltPack & Pick<AwaitedPack, "title" | "holdsVm">;

const IMAGE: Subject = { name: IMAGE_PACK, repositories: [], title: msg("the VM image"), holdsVm: true };

const subjectOf = (pack: UnbuiltPack): Subject => ({
    ...pack,
    title: pack.index === undefined ? pack.name : msg("the pack {name}", { name: pack.name }),
    holdsVm: false,
});

function largeCheckpointOf(lesson: Lesson): Subject | undefined {
    const kind = LARGE_KINDS.find(one => checkpointStem(lesson) === `cluster-${one}`);
    if (!kind) return undefined;
    const title = msg("the {kind} cluster", { kind: CLUSTERS[kind].title });
    return { name: checkpointPack(kind), repositories: [], title, holdsVm: true };
}

const needsConfirmation = (status: PackStatus | undefined): status is PackStatus & { state: "idle" | "failed" } =>
    (status?.state === "idle" || status?.state === "failed") && status.confirm === true;

/** `fetch`, with a path relative to the site. */
export type AskServer = (path: string, init: RequestInit) => Promise<Response>;

export class PagePacks {
    readonly #awaited = new Store<readonly AwaitedPack[]>([]);
    readonly #builds = new Map<string, Promise<void>>();
    readonly #image: Promise<void>;
    /** Ends the wait of a VM that another has replaced. */
    #starting = new AbortController();
    /** The button of what that VM waits for. It outlives a poll, during which the student may press it. */
    #chosen = deferred<boolean>();

    /** `isImagePending`: the server is still building the VM image, and all else waits for that. */
    constructor(
        private readonly bundle: Bundle,
        private readonly ask: AskServer,
        isImagePending = false,
    ) {
        this.#image = isImagePending ? this.#followImage().finally(() => this.#hide(IMAGE)) : Promise.resolve();
    }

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
                    msg("The server is still building the pack {pack}.", { pack: pack.name }),
                    msg("Run the command again when the bar at the top of the page is gone."),
                ),
        });

    /** Resolves when the lesson's packs are built. Rejects with the first failure; the other builds continue. */
    async forLesson(lesson: Lesson): Promise<void> {
        await this.#image;
        // they are built with its checkpoint, if the student confirms that
        if (needsConfirmation(await this.#checkpointStatus(lesson))) return;
        await this.forLiveSetup(lesson);
    }

    /** As `forLesson`, for a machine that uses no prebuilt checkpoint. */
    async forLiveSetup(lesson: Lesson): Promise<void> {
        await this.#image;
        const indexes = indexesUsedBy(lesson);
        const needed = (await readUnbuilt(this.bundle)).filter(
            pack => indexes.includes(pack.index ?? "") || lesson.requires.images.some(ref => holdsImage(pack, ref)),
        );
        await Promise.all(needed.map(pack => this.#built(pack)));
    }

    /** Whether the lesson starts from a large cluster's checkpoint, and this server has yet to build it. Never rejects. */
    async lacksCheckpoint(lesson: Lesson): Promise<boolean> {
        const status = await this.#checkpointStatus(lesson);
        return status !== undefined && status.state !== "built";
    }

    /**
     * Resolves when a VM can start: the server has the image and, for a fresh VM of this lesson, its checkpoint. Rejects if
     * the checkpoint's build fails, and with an AbortError at the next call.
     */
    async forVm(lesson: Lesson | undefined): Promise<void> {
        this.#starting.abort();
        const { signal } = (this.#starting = new AbortController());
        await abortable(this.#image, signal);
        if (!lesson || !(await this.lacksCheckpoint(lesson))) return;
        const checkpoint = largeCheckpointOf(lesson)!;
        this.#chosen = deferred(); // an earlier press was not meant for this build
        try {
            await this.#confirmed(checkpoint, signal);
            await this.#follow(checkpoint, signal);
        } finally {
            this.#hide(checkpoint);
        }
    }

    /** Resolves when the server has all that the lesson needs. Nobody can confirm a long build here, so it rejects instead. */
    async forDownload(lesson: Lesson): Promise<void> {
        const status = await this.#checkpointStatus(lesson);
        if (needsConfirmation(status))
            throw new DrydockError(
                "pack.not-built",
                msg('"{lesson}" needs {cluster}, which the server has not built yet.', {
                    lesson: lesson.title,
                    cluster: largeCheckpointOf(lesson)!.title,
                }),
                msg("Download other lessons or parts, or open this lesson and have it built, which takes {time}.", {
                    time: estimate(status.seconds ?? 0),
                }),
            );
        const lacks = status !== undefined && status.state !== "built";
        await Promise.all([this.forLesson(lesson), lacks && this.#follow(largeCheckpointOf(lesson)!)]);
    }

    /** undefined: the lesson needs none, or the server does not say. Offline, the checkpoint may be among the downloads. */
    async #checkpointStatus(lesson: Lesson): Promise<PackStatus | undefined> {
        const checkpoint = largeCheckpointOf(lesson);
        return checkpoint && this.#status(checkpoint, "GET").catch(() => undefined);
    }

    #built(pack: UnbuiltPack): Promise<void> {
        const subject = subjectOf(pack);
        const build =
            this.#builds.get(pack.name) ??
            this.#follow(subject).finally(() => {
                this.#builds.delete(pack.name);
                this.#hide(subject);
            });
        this.#builds.set(pack.name, build);
        return build;
    }

    /** Resolves when the student agrees to the build, or it needs no agreement: somebody else may start it meanwhile. */
    async #confirmed(pack: Subject, signal: AbortSignal): Promise<void> {
        for (;;) {
            const status = await this.#status(pack, "GET", signal);
            if (!needsConfirmation(status)) return;
            const chosen = await this.#showAndWait(signal, build => ({
                ...pack,
                state: "offered",
                seconds: status.seconds,
                build,
            }));
            if (chosen) return;
        }
    }

    async #follow(pack: Subject, signal?: AbortSignal): Promise<void> {
        let status = await this.#status(pack, "POST", signal);
        while (status.state !== "built") {
            if (status.state === "failed")
                throw new DrydockError(
                    "pack.failed",
                    pack.holdsVm
                        ? msg("The server could not build {pack}: {cause}", { pack: pack.title, cause: status.cause })
                        : msg("The server could not build the pack {pack}: {cause}", {
                              pack: pack.name,
                              cause: status.cause,
                          }),
                    msg(
                        "Tell whoever hosts Drydock; the server's terminal has the details. The next request tries again.",
                    ),
                );
            const progress = status.state === "building" ? status.progress : msg("Waiting for another build");
            this.#show({ ...pack, state: "building", progress, seconds: status.seconds });
            await delay(POLL, signal);
            // idle: the server was restarted, and has forgotten the request
            status = await this.#status(pack, status.state === "idle" ? "POST" : "GET", signal);
        }
    }

    /** Never rejects: nothing works without the image, so the page waits through a failure and a restart of the server. */
    async #followImage(): Promise<void> {
        const away = {
            state: "building",
            progress: msg("The server is not responding. Is it still running?"),
        } as const;
        for (let method: "GET" | "POST" = "GET"; ;) {
            const status: PackStatus | typeof away = await this.#status(IMAGE, method).catch(() => away);
            if (status.state === "built") return;
            const chosen: boolean = await this.#showAndWait(undefined, build =>
                status.state === "failed"
                    ? { ...IMAGE, ...status, build }
                    : { ...IMAGE, progress: msg("Starting"), ...status, state: "building" },
            );
            method = chosen ? "POST" : "GET";
        }
    }

    /** Waits until the next poll is due. True, and sooner, if the student has chosen to build it. */
    async #showAndWait(signal: AbortSignal | undefined, shown: (build: () => void) => AwaitedPack): Promise<boolean> {
        this.#show(shown(() => this.#chosen.resolve(true)));
        const chosen = await Promise.race([this.#chosen.promise, delay(POLL, signal).then(() => false)]);
        if (chosen) this.#chosen = deferred();
        return chosen;
    }

    #show(pack: AwaitedPack): void {
        const shown = new Map(this.#awaited.state.map(one => [one.name, one]));
        this.#awaited.set([...shown.set(pack.name, pack).values()]);
    }

    #hide({ name }: Subject): void {
        this.#awaited.set(this.#awaited.state.filter(one => one.name !== name));
    }

    async #status(pack: UnbuiltPack, method: "GET" | "POST", signal?: AbortSignal): Promise<PackStatus> {
        let response: Response;
        try {
            response = await this.ask(packPath(pack.name), { method, headers: { "X-Drydock": "1" } });
        } catch (thrown) {
            throw new DrydockError(
                "internet.unreachable",
                msg("The server did not respond while the page waited for the pack {pack}.", { pack: pack.name }),
                msg("Check that Drydock's server is still running, then try again."),
                { cause: thrown },
            );
        }
        // a server that builds nothing responds with an error or a web page
        const status = v.safeParse(packStatusSchema, await response.json().catch(() => undefined));
        signal?.throwIfAborted();
        if (status.success) return status.output;
        if ((await readUnbuilt(this.bundle)).some(one => one.name === pack.name)) throw notBuilt(pack);
        return { state: "built" };
    }
}
