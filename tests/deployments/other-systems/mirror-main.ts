/**
 * Run by the Node.js under test. Arguments: the cache's limit in bytes, the upstreams as JSON, and paths, which it opens all at
 * once. Prints a line for each: its digest, or why there is none.
 */
import { join } from "node:path";
import { openPullThrough, type PullThroughOptions } from "../../../src/hosting/mirror/pull-through";
import { digestOf } from "../../../src/sandbox/internet/hub/digest";
import { messageOf } from "../../../src/shared/errors";
import { cacheFolder } from "../../../src/shared/node/cache";

const [limit, upstreams, ...paths] = process.argv.slice(2) as [string, string, ...string[]];
const mirror = await openPullThrough({
    upstreams: JSON.parse(upstreams) as PullThroughOptions["upstreams"],
    folder: join(cacheFolder(), "mirror"),
    limit: Number(limit),
    tell: console.error,
});
const digestAt = async (path: string): Promise<string> =>
    digestOf(await new Response((await mirror.open(path)).body).bytes());
console.log((await Promise.all(paths.map(path => digestAt(path).catch(messageOf)))).join("\n"));
