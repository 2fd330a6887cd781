/** A class's repositories on disk, for git to work on. They are a cache: each is rebuilt from the database when it is needed. */
import { rmSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import pLimit, { type LimitFunction } from "p-limit";
import { forLinux, type ProjectFiles } from "../../../course/project/submitted-files";
import type { Selection } from "../../../course/workspace/transfer/incoming";
import { STARTER_TAG } from "../../../shared/domain/class-git";
import { LIMITS } from "../../api/limits";
import { commitFiles } from "../../git/commit-files";
import { runGit } from "../../git/run-git";
import type { ClassDatabase } from "../data/database";
import { refusal } from "../refusal";
import { addPush, requestsOf, seedOf, usageOf, type Push } from "./data/repositories";
import { submitPush, type Submission } from "./data/submissions";

/** No push can remove a commit of main or the starter's tag, and nothing is pruned, so a submission stays as it was. */
const SETTINGS = [
    "receive.fsckObjects=true",
    "receive.denyNonFastForwards=true",
    "receive.autogc=false",
    "receive.unpackLimit=1",
    `receive.hideRefs=refs/tags/${STARTER_TAG}`,
    "pack.threads=1",
    "core.fsync=none",
].flatMap(setting => ["-c", setting]);

/** Listed for one push. */
const MOST_COMMITS = 200;

export const serviceCommand = (service: string, folder: string, ...flags: string[]): string[] => [
    ...SETTINGS,
    service,
    "--stateless-rpc",
    ...flags,
    folder,
];

/** The same for every team, so that a student who changes teams can merge their work. */
export function seedFrom(starter: ProjectFiles): Buffer {
    const data = (bytes: Buffer): Buffer[] => [Buffer.from(`data ${bytes.byteLength}\n`), bytes, Buffer.from("\n")];
    const files = [...starter].flatMap(([path, written]) => {
        const { content, mode } = forLinux(path, written);
        return [Buffer.from(`M ${mode.toString(8)} inline ${JSON.stringify(path)}\n`), ...data(Buffer.from(content))];
    });
    return Buffer.concat([
        Buffer.from("commit refs/heads/main\ncommitter Drydock <drydock@class.internal> 946684800 +0000\n"),
        ...data(Buffer.from("Add the starter files\n")),
        ...files,
        Buffer.from(`reset refs/tags/${STARTER_TAG}\nfrom refs/heads/main\n`),
    ]);
}

/** Object ids by the names of their refs. */
async function refsIn(folder: string): Promise<Map<string, string>> {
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

export class GitStore {
    readonly #root: string;
    readonly #built = new Set<number>();
    readonly #turns = new Map<number, LimitFunction>();

    constructor(private readonly db: ClassDatabase) {
        this.#root = join(db.folder, "git-cache");
    }

    /** Resolves to the bare repository's folder. Rejects as `runGit` does. */
    open(repository: number): Promise<string> {
        return this.#inTurn(repository, folder => Promise.resolve(folder));
    }

    /** Rejects as `commitFiles` does. */
    async filesOf({ repository, commit }: Submission): Promise<Selection> {
        return commitFiles(await this.open(repository), commit);
    }

    /** Resolves to git's response once the push is in the database. Rejects with "class.quota", and as `runGit` does. */
    receive(repository: number, push: Pick<Push, "student" | "at" | "request">): Promise<Buffer> {
        const { db } = this;
        return this.#inTurn(repository, async folder => {
            const { pushes, bytes } = usageOf(db, repository);
            if (pushes >= LIMITS.pushes || bytes + push.request.byteLength > LIMITS.repositoryBytes)
                throw refusal(
                    "class.quota",
                    `A repository takes at most ${LIMITS.repositoryBytes >> 20} MB, in ${LIMITS.pushes} pushes.`,
                    "Take large files out of the commits that you have not pushed.",
                );
            const before = await refsIn(folder);
            // until the database has it too; a refused push may also leave objects behind
            this.#built.delete(repository);
            const response = await runGit(serviceCommand("receive-pack", folder), { input: push.request });
            const after = await refsIn(folder);
            if (JSON.stringify([...before]) === JSON.stringify([...after])) return response;
            const main = after.get("refs/heads/main")!;
            const head = main === before.get("refs/heads/main") ? null : main;
            const commits = await newCommits(folder, before.values());
            await db.write(() => {
                addPush(db, repository, { ...push, head, commits });
                if (head !== null) submitPush(db, repository, { ...push, commit: head });
            });
            this.#built.add(repository);
            return response;
        });
    }

    /** At the start and the end, and so that a deleted student leaves nothing behind. */
    clear(): void {
        this.#built.clear();
        rmSync(this.#root, { recursive: true, force: true, maxRetries: 3 });
    }

    #inTurn<T>(repository: number, work: (folder: string) => Promise<T>): Promise<T> {
        const turn = this.#turns.get(repository) ?? pLimit(1);
        this.#turns.set(repository, turn);
        const folder = join(this.#root, `${repository}.git`);
        return turn(async () => {
            if (!this.#built.has(repository)) await this.#build(repository, folder);
            return work(folder);
        });
    }

    async #build(repository: number, folder: string): Promise<void> {
        await rm(folder, { recursive: true, force: true });
        await runGit(["init", "--quiet", "--bare", "--template=", "--initial-branch=main", folder]);
        await runGit(["--git-dir", folder, "fast-import", "--quiet"], { input: seedOf(this.db, repository) });
        for (const input of requestsOf(this.db, repository))
            await runGit(serviceCommand("receive-pack", folder), { input });
        this.#built.add(repository);
    }
}
