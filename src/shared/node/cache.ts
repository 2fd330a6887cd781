/** Where built things are kept, shared by every clone on the machine. */
import { existsSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { invokingUser } from "./account";

/** `$DRYDOCK_CACHE`, else `$XDG_CACHE_HOME/drydock`, else `~/.cache/drydock`. Under sudo, `~` is the invoking user's. */
export function cacheFolder(): string {
    if (process.env.DRYDOCK_CACHE) return process.env.DRYDOCK_CACHE;
    if (process.env.XDG_CACHE_HOME) return join(process.env.XDG_CACHE_HOME, "drydock");
    const own = join(homedir(), ".cache/drydock");
    const user = invokingUser();
    if (!user) return own;
    const invokers = join(user.home, ".cache/drydock");
    // Earlier releases built into root's cache under sudo, and students' checkpoints need the images that are there.
    return hasImages(own) && !hasImages(invokers) ? own : invokers;
}

const hasImages = (cache: string): boolean => existsSync(join(cache, "images"));

export const imagesFolder = (): string => join(cacheFolder(), "images");
export const stagesFolder = (): string => join(cacheFolder(), "stages");
