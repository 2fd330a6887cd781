/** `status` */
import { parseArgs } from "node:util";
import { cacheFolder } from "../../shared/node/cache";
import { projectVersion } from "../../shared/node/project";
import { buildStatus } from "../build/build-status";
import type { Command } from "../command";
import { describeStatus } from "./status-text";

export const status: Command = {
    name: "status",
    summary: "say what is ready, what is being built, and how long the rest takes",
    help: `npm run drydock -- status [--json]

Lists the VM image, its packs and its prebuilt checkpoints: those that are ready, the stages that any process is building in this
cache, and an estimate for the rest. It builds nothing. The estimates are for two cores.

  --json   print {"version", "cache", "image", "canBuild", "site", "building", "packs",
           "lessonCheckpoints", "clusters"} on one line; times are in seconds`,

    async run(argv) {
        const { values } = parseArgs({ args: argv, options: { json: { type: "boolean" } } });
        const [version, cache, state] = [projectVersion(), cacheFolder(), await buildStatus()];
        if (values.json) console.log(JSON.stringify({ version, cache, ...state }));
        else console.log(`Drydock ${version}, with its cache in ${cache}\n\n${describeStatus(state)}`);
        return 0;
    },
};
