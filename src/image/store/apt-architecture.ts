import { readdir } from "node:fs/promises";
import { join } from "node:path";

/** Of the pack apt, as Debian spells it: an image of a release up to 1.1 has "i386". `suite` is its folder below dists/. */
export async function aptArchitecture(suite: string): Promise<string> {
    const [lists] = await readdir(join(suite, "main"));
    return lists!.replace("binary-", "");
}
