/** How much of the disk git's cache takes, and what happens when there is none left. */
import { lstat, readdir } from "node:fs/promises";
import { join } from "node:path";
import { messageOf, type DrydockError } from "../../../../shared/errors";
import { Store } from "../../../../shared/state/store";
import { LIMITS } from "../../../api/limits";
import { diskFull, hasNoSpace, isFull, spaceAdvice } from "../../data/write-error";
import { refusal } from "../../refusal";

/** The usual unit in which a file system allocates, in bytes. */
const BLOCK = 4096;

/** The warning stays until this much is free, so that one small push does not take it away. */
const RECOVERED_BYTES = 4 << 20;

/** In bytes. What git removes meanwhile counts as nothing. */
export async function diskUsage(path: string): Promise<number> {
    try {
        const entry = await lstat(path);
        if (!entry.isDirectory()) return Math.ceil(entry.size / BLOCK) * BLOCK;
        const sizes = await Promise.all((await readdir(path)).map(name => diskUsage(join(path, name))));
        return sizes.reduce((sum, size) => sum + size, BLOCK);
    } catch (thrown) {
        if ((thrown as NodeJS.ErrnoException).code === "ENOENT") return 0;
        throw thrown;
    }
}

export const saysDiskIsFull = (gitOutput: string): boolean =>
    /No space left on device|Dis[ck] quota exceeded|Out of diskspace/.test(gitOutput);

/** Apart from the database's problem, which the next small write would clear while pushes still fail. */
export class DiskWatch {
    /** For staff. */
    readonly problem = new Store<DrydockError | undefined>(undefined);

    constructor(private readonly folder: string) {}

    /** Returns "class.disk-full" if that is why work on a repository has failed, and otherwise `thrown`. */
    failed(thrown: unknown): unknown {
        // git's output can quote a pushed file, and Node's recursive mkdir reports a full disk as ENOENT
        const isSuspect = saysDiskIsFull(messageOf(thrown)) || (thrown as NodeJS.ErrnoException).syscall === "mkdir";
        if (!isFull(thrown) && !(isSuspect && this.#isShort())) return thrown;
        if (!this.problem.state)
            this.problem.set(
                refusal(
                    "class.disk-full",
                    "The class server's disk is full, so pushes fail, and projects may not open or export.",
                    `${spaceAdvice(this.folder, LIMITS.repositoryBytes)} Students whose pushes failed may need an extension.`,
                    thrown,
                ),
            );
        return diskFull(thrown);
    }

    /** After a push was stored or a repository was built. */
    succeeded(): void {
        if (this.problem.state && !hasNoSpace(this.folder, RECOVERED_BYTES)) this.problem.set(undefined);
    }

    /** git deletes what it could not finish, so a small probe would succeed. */
    #isShort(): boolean {
        return hasNoSpace(this.folder, LIMITS.pushBytes);
    }
}
