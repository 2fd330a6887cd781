/** Arguments: the cache's folder, then paths of a mirror that takes any registry. Prints each file's digest, or why there is none. */
import { readFile } from "node:fs/promises";
import { openPullThrough } from "../../../../src/hosting/mirror/pull-through";
import { publicFetch } from "../../../../src/hosting/outbound/fetch";
import { digestOf } from "../../../../src/sandbox/internet/hub/digest";
import { messageOf } from "../../../../src/shared/errors";

const [folder, ...paths] = process.argv.slice(2) as [string, ...string[]];
const mirror = await openPullThrough({
    upstreams: {},
    anyRegistry: publicFetch(),
    folder,
    limit: 1e8,
    tell: console.error,
});
for (const path of paths)
    console.log(await mirror.file(path).then(async file => digestOf(await readFile(file)), messageOf));
