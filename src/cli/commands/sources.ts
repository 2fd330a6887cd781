/** `sources OUT`: the source code that goes with a published image. */
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { cacheFolder } from "../../shared/node/cache";
import { callerPath } from "../../shared/node/caller-path";
import { currentImage } from "../../image/store/current-image";
import { usage } from "../../shared/node/usage";
import { readInventory } from "../../image/licenses/inventory";
import { readPagePackages } from "../../image/licenses/page-packages";
import { collect, noteMissing, openCollection } from "../../image/licenses/sources/collection";
import { listSources } from "../../image/licenses/sources/list";
import { ensurePage } from "../../hosting/server/page";
import type { Command } from "../command";

export const sources: Command = {
    name: "sources",
    summary: "collect the source code of what a site distributes",
    help: `npm run drydock -- sources OUT [--pack NAME]… [--only NAME]… [--list]

Collects the sources of the current VM image and of the page, in the versions that NOTICES.txt lists. The GPL obliges whoever
publishes the image to provide them. They come from the build's Debian mirror, and through pip, npm and go with this computer's own
settings. Each download is checked by its hash; OUT/SHA256SUMS lists all files.

Run it again to resume. What it cannot get is named in OUT/MISSING.txt, and the exit status is then 1. Debian's mirrors drop
replaced versions, so collect soon after a build, or run it again with DRYDOCK_DEBIAN_MIRROR set to a snapshot of that day.

  --pack NAME   only the base, the page, the core and this pack; may be repeated (default: all packs of the image)
  --only NAME   only the source of this name, such as busybox; may be repeated
  --list        print what would be collected; OUT is not needed`,

    async run(argv) {
        const { values, positionals } = parseArgs({
            args: argv,
            allowPositionals: true,
            options: {
                pack: { type: "string", multiple: true },
                only: { type: "string", multiple: true },
                list: { type: "boolean" },
            },
        });
        const [typed, ...more] = positionals;
        if ((typed === undefined && !values.list) || more.length > 0)
            throw usage("sources", "name one folder to collect the sources in");
        const out = callerPath(typed ?? "");
        if (!values.list) await openCollection(out);
        const { folder: image } = await currentImage();
        const page = await readPagePackages(await ensurePage());
        const log = join(cacheFolder(), "logs", "sources.log");
        await mkdir(join(cacheFolder(), "logs"), { recursive: true });
        await writeFile(log, "");
        console.error("Reading the image ...");
        const all = await listSources(await readInventory(image, values.pack), page, { image, log });

        const names = all.map(({ name }) => name);
        const unknown = values.only?.find(name => !names.includes(name));
        if (unknown !== undefined) throw usage("sources", `there is no source "${unknown}"; --list prints them`);
        const chosen = all.filter(({ name }) => values.only?.includes(name) ?? true);
        if (values.list) {
            console.log(chosen.map(({ folder }) => folder).join("\n"));
            return 0;
        }
        const { fetched, present, missing } = await collect(out, chosen, line => console.error(line));
        await noteMissing(out, missing);
        console.log(`${out}: ${fetched.length} fetched, ${present.length} there already, ${missing.length} missing.`);
        for (const { folder, why } of missing) console.log(`  ${folder}: ${why}`);
        if (missing.length > 0) console.log(`The clients' output is in ${log}.`);
        return missing.length > 0 ? 1 : 0;
    },
};
