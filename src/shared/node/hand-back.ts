/** A native guest needs root. What a command builds under sudo goes into the invoking user's cache, and is that user's. */
import { existsSync } from "node:fs";
import { lchown, lstat, readdir } from "node:fs/promises";
import { dirname, join, resolve, sep } from "node:path";
import { invokingUser, type Account } from "./account";
import { cacheFolder } from "./cache";

/**
 * Under sudo, gives `path` and everything in it to the invoking user, with the folders that lead to it in the cache.
 * Otherwise, or if `path` does not exist, does nothing. Folders named `*.part` below `path` are left to the
 * stage that is writing them.
 */
export async function handBack(path: string): Promise<void> {
    const user = invokingUser();
    if (!user || !existsSync(path)) return;
    const top = resolve(path);
    await giveTree(top, user, (await lstat(top)).dev);
    const cache = resolve(cacheFolder());
    if (top !== cache && !isBelow(top, cache)) return;
    // up to the home, because root may have created ~/.cache too
    for (let at = dirname(top); at === cache || isBelow(at, cache) || isBelow(at, user.home); at = dirname(at))
        if ((await lstat(at)).uid === 0) await lchown(at, user.uid, user.gid);
}

const isBelow = (path: string, folder: string): boolean => path.startsWith(folder + sep);

/** Follows no symbolic link and enters no mount. */
async function giveTree(path: string, user: Account, device: number): Promise<void> {
    try {
        const found = await lstat(path);
        if (found.isDirectory() && found.dev !== device) return;
        if (found.uid !== user.uid) await lchown(path, user.uid, user.gid);
        if (!found.isDirectory()) return;
        for (const entry of await readdir(path, { withFileTypes: true }))
            if (!(entry.isDirectory() && entry.name.endsWith(".part")))
                await giveTree(join(path, entry.name), user, device);
    } catch (thrown) {
        if ((thrown as NodeJS.ErrnoException).code !== "ENOENT") throw thrown; // another build may remove files meanwhile
    }
}
