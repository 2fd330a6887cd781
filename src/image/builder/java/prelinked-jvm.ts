import { readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { readDeb } from "../formats/deb-file";
import { prelink } from "./prelink";

/** If the folder `packages` has Java's runtime, writes a prelinked libjvm.so of its client VM to the folder `out`. */
export async function addPrelinkedJvm(packages: string, out: string): Promise<void> {
    const runtime = (await readdir(packages)).find(name => /^openjdk-\d+-jre-headless_/.test(name));
    if (runtime === undefined) return;
    const { entries } = await readDeb(join(packages, runtime));
    const node = entries.find(({ path }) => path.endsWith("/lib/client/libjvm.so"))?.node;
    if (node?.kind !== "file") throw new Error(`${runtime} has no client VM`);
    prelink(node.data);
    await writeFile(join(out, "libjvm.so"), node.data);
}
