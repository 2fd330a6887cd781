/**
 * One repository in git's cache. A push is received in a staging repository that borrows its objects, and is moved in
 * only when the database has it. So readers need no lock, and a refused push leaves nothing behind.
 */
import { copyFile, mkdir, readdir, rename, rm, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { STARTER_TAG } from "../../../../shared/domain/class-git";
import { DrydockError } from "../../../../shared/errors";
import { runGit } from "../../../git/run-git";
import type { Push } from "../data/repositories";
import { diskUsage, saysDiskIsFull } from "./disk";

/** Object ids by the names of their refs. */
export type Refs = ReadonlyMap<string, string>;

export const MAIN = "refs/heads/main";

/** No push can remove a commit of main, and nothing is pruned, so a submission stays as it was. */
const SETTINGS = [
    "receive.fsckObjects=true",
    "receive.denyNonFastForwards=true",
    "receive.autogc=false",
    "receive.unpackLimit=1",
    "pack.threads=1",
    "pack.windowMemory=64m",
    "repack.writeBitmaps=false",
    "core.fsync=none",
].flatMap(setting => ["-c", setting]);

/** Listed for one push. */
const MOST_COMMITS = 200;

/** A repack must be able to save this many bytes, and a quarter of the repository. */
const LEAST_WASTE = 1 << 20;

/** The push that causes a repack waits for it. */
const REPACK_MILLISECONDS = 30_000;

/** How often a push is measured while git unpacks it. */
const MEASURE_MILLISECONDS = 250;

export const serviceCommand = (service: string, folder: string, ...flags: string[]): string[] => [
    ...SETTINGS,
    service,
    "--stateless-rpc",
    ...flags,
    folder,
];

/** A hidden ref cannot be changed. The listing must show it, or `git push --tags` would try to create it. */
const receiveCommand = (folder: string): string[] => [
    ...["-c", `receive.hideRefs=refs/tags/${STARTER_TAG}`],
    ...serviceCommand("receive-pack", folder),
];

async function refsIn(folder: string): Promise<Refs> {
    const listing = await runGit(["--git-dir", folder, "for-each-ref", "--format=%(refname) %(objectname)"]);
    return new Map(
        listing
            .toString()
            .split("\n")
            .filter(Boolean)
            .map(line => line.split(" ") as [string, string]),
    );
}

async function newCommits(folder: string, before: Iterable<string>): Promise<Push["commits"]> {
    const format = "--format=%H%x00%<(100,trunc)%an%x00%<(200,trunc)%s";
    const input = [...before].map(id => `^${id}\n`).join("");
    const log = await runGit(
        ["--git-dir", folder, "log", "--branches", "--stdin", `--max-count=${MOST_COMMITS}`, "--reverse", format],
        { input },
    );
    return log
        .toString()
        .split("\n")
        .filter(Boolean)
        .map(line => {
            const [commit = "", author = "", subject = ""] = line.split("\0").map(field => field.trim().slice(0, 400));
            return { commit, author, subject };
        });
}

/** git exits with 0 when it could not store a push, and says why in its response. */
function requireSpace(response: Buffer): Buffer {
    if (saysDiskIsFull(response.toString("latin1")))
        throw new DrydockError("git.failed", "git failed: No space left on device.", "Free some space.");
    return response;
}

export interface StagedPush {
    /** git's, for the client. */
    response: Buffer;
    /** As they would be. */
    refs: Refs;
    commits: Push["commits"];
    /** What it would add to the disk. */
    bytes: number;
}

/** Only one of its methods may run at a time. They reject as `runGit` and the file system do. */
export class BareRepository {
    refs: Refs = new Map();
    /** On disk. */
    bytes = 0;
    /** Its size after the last repack, and that of the requests since. */
    #neededBytes = 0;
    readonly #staging: string;

    constructor(readonly folder: string) {
        this.#staging = `${folder}.staging`;
    }

    /** `head`: where the requests must leave main. */
    async build(seed: Uint8Array, requests: Iterable<Uint8Array>, head: string | undefined): Promise<void> {
        const { folder } = this;
        await this.remove();
        await runGit(["init", "--quiet", "--bare", "--template=", "--initial-branch=main", folder]);
        await runGit(["--git-dir", folder, "fast-import", "--quiet"], { input: seed });
        this.bytes = this.#neededBytes = await diskUsage(folder);
        for (const input of requests) {
            requireSpace(await runGit(receiveCommand(folder), { input }));
            await this.compact(input.byteLength);
        }
        await this.#packRefs();
        this.refs = await refsIn(folder);
        if (head !== undefined && this.refs.get(MAIN) !== head)
            throw new DrydockError(
                "git.failed",
                `git could not restore the commit ${head}.`,
                "Check the server's git.",
            );
    }

    /** Changes nothing until `accept`. Resolves to undefined if the push takes more than `room` bytes. Call `unstage` afterwards. */
    async stage(request: Uint8Array, room: number): Promise<StagedPush | undefined> {
        const staging = this.#staging;
        await mkdir(join(staging, "objects/info"), { recursive: true });
        await mkdir(join(staging, "objects/pack"));
        await mkdir(join(staging, "refs"));
        await writeFile(join(staging, "objects/info/alternates"), `../../${basename(this.folder)}/objects\n`);
        for (const name of ["HEAD", "config", "packed-refs"])
            await copyFile(join(this.folder, name), join(staging, name));

        // git completes a thin pack with the objects that it refers to, so a small request can write gigabytes
        const overflow = new AbortController();
        const measure = async (): Promise<void> => {
            if ((await diskUsage(staging)) > room) overflow.abort();
        };
        const timer = setInterval(() => void measure().catch(() => overflow.abort()), MEASURE_MILLISECONDS);
        try {
            const response = await runGit(receiveCommand(staging), { input: request, signal: overflow.signal });
            requireSpace(response);
            const bytes = await diskUsage(staging);
            if (bytes > room) return undefined;
            const [refs, commits] = [await refsIn(staging), await newCommits(staging, this.refs.values())];
            await writeFile(join(staging, "new-refs"), [...refs].map(([name, id]) => `${id} ${name}\n`).join(""));
            return { response, refs, commits, bytes };
        } catch (thrown) {
            if (overflow.signal.aborted) return undefined;
            throw thrown;
        } finally {
            clearInterval(timer);
        }
    }

    /** It only renames, so it needs no space. git finds a pack by its index, and objects by refs: hence the order. */
    async accept({ refs }: StagedPush): Promise<void> {
        const [from, to] = [join(this.#staging, "objects/pack"), join(this.folder, "objects/pack")];
        const isIndex = (name: string): number => Number(name.endsWith(".idx"));
        for (const name of (await readdir(from)).sort((a, b) => isIndex(a) - isIndex(b)))
            await rename(join(from, name), join(to, name));
        await rename(join(this.#staging, "new-refs"), join(this.folder, "packed-refs"));
        this.refs = refs;
    }

    unstage(): Promise<void> {
        return rm(this.#staging, { recursive: true, force: true, maxRetries: 3 });
    }

    async remove(): Promise<void> {
        await this.unstage();
        await rm(this.folder, { recursive: true, force: true, maxRetries: 3 });
    }

    /** After a request of this size. Drops the copies that thin packs have brought; git's readers survive a repack. */
    async compact(requestBytes: number): Promise<void> {
        this.#neededBytes += requestBytes;
        this.bytes = await diskUsage(this.folder);
        if (this.bytes - this.#neededBytes < Math.max(LEAST_WASTE, this.#neededBytes / 4)) return;
        // a later push may rely on the objects of a deleted branch, and must do the same when it is replayed
        const repack = ["repack", "-a", "-d", "-n", "-q", "--keep-unreachable"];
        try {
            await this.#packRefs();
            await runGit([...SETTINGS, "--git-dir", this.folder, ...repack], {
                signal: AbortSignal.timeout(REPACK_MILLISECONDS),
            });
        } catch {
            // it is as usable as before, and the quota counts what it takes
        }
        this.bytes = this.#neededBytes = await diskUsage(this.folder);
    }

    async #packRefs(): Promise<void> {
        await runGit(["--git-dir", this.folder, "pack-refs", "--all"]);
    }
}
