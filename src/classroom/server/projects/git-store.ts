/** A class's repositories on disk, for git to work on. They are a cache: each is rebuilt from the database when it is needed. */
import { randomUUID } from "node:crypto";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import pLimit from "p-limit";
import type { Selection } from "../../../course/workspace/transfer/incoming";
import { oneAtATime, type Exclusively } from "../../../shared/async/exclusively";
import type { Stop } from "../../../shared/async/lifetime";
import { LIMITS } from "../../api/limits";
import { commitFiles } from "../../git/commit-files";
import type { ClassDatabase } from "../data/database";
import { notFound, refusal } from "../refusal";
import { addPush, headsOf, requestsOf, seedOf, teamOfRepository, usageOf, type Push } from "./data/repositories";
import { submitPush, type Submission } from "./data/submissions";
import { BareRepository, MAIN, type StagedPush } from "./git/bare-repository";
import type { Upload } from "./git/bodies";
import { DiskWatch } from "./git/disk";
import { PendingPushes } from "./git/pending-pushes";
import { refsNamed } from "./git/protocol";
import { limitNotes, outcomeNotes, unsubmittedNotes } from "./git/push-notes";

interface ArrivedPush extends Pick<Push, "student" | "at"> {
    upload: Upload;
    /** Throws if the student may no longer push. */
    authorize(): void;
}

interface Received {
    /** git's. */
    response: Buffer;
    /** Lines for the student. */
    notes: string[];
}

/** Shared by all classes. Only this work holds a push in memory. */
const withSlot = pLimit(LIMITS.concurrentPushes);

const overQuota = () =>
    refusal(
        "class.quota",
        `A repository takes at most ${LIMITS.repositoryBytes >> 20} MB of the server's disk, where each push is stored twice, and ${LIMITS.pushes} pushes.`,
        "Take large files out of the commits that you have not pushed.",
    );

const tooManyRefs = () =>
    refusal(
        "class.quota",
        `A repository can have at most ${LIMITS.refs} branches and tags.`,
        "Push fewer, or delete some first.",
    );

export class GitStore {
    readonly pushes = new PendingPushes();
    readonly disk: DiskWatch;
    readonly #root: string;
    readonly #built = new Map<number, BareRepository>();
    readonly #repositoryTurns = new Map<number, Exclusively>();
    readonly #studentTurns = new Map<number, Exclusively>();
    #isStopped = false;

    constructor(private readonly db: ClassDatabase) {
        this.#root = join(db.folder, "git-cache");
        this.disk = new DiskWatch(db.folder);
    }

    /** The cache is empty at the start and after the end. */
    start(): Stop {
        const clear = (): void => rmSync(this.#root, { recursive: true, force: true, maxRetries: 3 });
        clear();
        return () => {
            this.#isStopped = true;
            clear();
        };
    }

    /** Resolves to the bare repository's folder, which pushes never make unreadable. Rejects with "class.disk-full", and as `runGit` does. */
    async open(repository: number): Promise<string> {
        return (this.#built.get(repository) ?? (await this.#inTurn(repository, () => this.#build(repository)))).folder;
    }

    /** Rejects as `open` and `commitFiles` do. */
    async filesOf({ repository, commit }: Pick<Submission, "repository" | "commit">): Promise<Selection> {
        return commitFiles(await this.open(repository), commit);
    }

    /** A new path, for a push to wait in. */
    spoolFile(): string {
        return join(this.#root, `${randomUUID()}.push`);
    }

    /**
     * Resolves once the push is in the database, or git has declined it. A student has one push in the queue at a time,
     * and their others wait behind it. Rejects with a refusal, and as `runGit` does.
     */
    receive(repository: number, push: ArrivedPush): Promise<Received> {
        const arrived = performance.now();
        return turnOf(
            this.#studentTurns,
            push.student,
        )(() =>
            this.#inTurn(repository, () => {
                if (performance.now() - arrived > LIMITS.queueSeconds * 1_000)
                    throw refusal("class.busy", "The push has waited too long.", "Try again.");
                return this.#receive(repository, push);
            }),
        );
    }

    /** So that a deleted student leaves nothing behind. The other repositories stay readable. */
    async removeDeleted(): Promise<void> {
        for (const [repository, inTurn] of this.#repositoryTurns) {
            if (teamOfRepository(this.db, repository)) continue;
            await inTurn(() => {
                this.#built.delete(repository);
                return this.#bare(repository).remove();
            });
        }
    }

    async #receive(repository: number, { upload, ...push }: ArrivedPush): Promise<Received> {
        const { db } = this;
        const request = await upload.read();
        push.authorize();
        const named = refsNamed(upload.head);
        if (!named && /^[0-9a-f]{44} /.test(request.toString("latin1", 0, 45))) throw tooManyRefs();
        if (!named) throw refusal("class.bad-request", "The request is not a push.", "Use git to push.");
        const bare = await this.#build(repository);
        const { pushes, bytes } = usageOf(db, repository);
        const room = LIMITS.repositoryBytes - bytes - bare.bytes - request.byteLength;
        if (pushes >= LIMITS.pushes || room < 0) throw overQuota();
        try {
            const staged = await bare.stage(request, room);
            if (!staged || staged.bytes + JSON.stringify(staged.commits).length > room) throw overQuota();
            const { response, refs, commits } = staged;
            if (refs.size > Math.max(LIMITS.refs, bare.refs.size)) throw tooManyRefs();
            const unsubmitted = () => unsubmittedNotes(db, teamOfRepository(db, repository)!, named);
            if (isDeepStrictEqual(refs, bare.refs)) return { response, notes: unsubmitted() };
            const head = refs.get(MAIN) === bare.refs.get(MAIN) ? null : refs.get(MAIN)!;
            const notes = await db.write(() => {
                push.authorize();
                addPush(db, repository, { ...push, head, commits, request });
                if (head === null) return unsubmitted();
                const pushed = { ...push, commit: head };
                const outcome = submitPush(db, repository, pushed);
                return outcomeNotes(db, teamOfRepository(db, repository)!, pushed, outcome);
            });
            await this.#accept(repository, bare, staged, request.byteLength);
            return { response, notes: [...notes, ...(head === null ? [] : await limitNotes(bare.folder, head))] };
        } finally {
            await bare.unstage();
        }
    }

    /** The database has the push, so it has succeeded whatever happens to the cache. */
    async #accept(repository: number, bare: BareRepository, staged: StagedPush, requestBytes: number): Promise<void> {
        try {
            await bare.accept(staged);
            await bare.compact(requestBytes);
            this.disk.succeeded();
        } catch {
            this.#built.delete(repository);
        }
    }

    #inTurn<T>(repository: number, work: () => Promise<T>): Promise<T> {
        const unlessStopped = async (): Promise<T> => {
            if (this.#isStopped) throw refusal("class.busy", "The class server is stopping.", "Try again later.");
            try {
                return await work();
            } catch (thrown) {
                throw this.disk.failed(thrown);
            }
        };
        return turnOf(this.#repositoryTurns, repository)(() => withSlot(unlessStopped));
    }

    #bare(repository: number): BareRepository {
        return new BareRepository(join(this.#root, `${repository}.git`));
    }

    /** Unless it is built already. */
    async #build(repository: number): Promise<BareRepository> {
        const { db } = this;
        const built = this.#built.get(repository);
        if (built) return built;
        if (!teamOfRepository(db, repository)) throw notFound("repository");
        const bare = this.#bare(repository);
        try {
            await bare.build(
                seedOf(db, repository),
                requestsOf(db, repository),
                headsOf(db, repository).at(-1)?.commit,
            );
        } catch (thrown) {
            const failure = this.disk.failed(thrown); // while it still takes up its space
            await bare.remove();
            throw failure;
        }
        this.#built.set(repository, bare);
        this.disk.succeeded();
        return bare;
    }
}

function turnOf(turns: Map<number, Exclusively>, key: number): Exclusively {
    if (!turns.has(key)) turns.set(key, oneAtATime());
    return turns.get(key)!;
}
