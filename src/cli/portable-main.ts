/** The command line of a portable folder, bundled into its portable/server.mjs. Start files: src/hosting/portable/start-files.ts. */
import { fileURLToPath } from "node:url";
import { classInSite } from "./commands/class/in-site";
import { printCommandAs } from "./command-name";
import { dispatch } from "./dispatch";
import { serveSite } from "./commands/serve-site";

const site = fileURLToPath(new URL("..", import.meta.url));

printCommandAs("node portable/server.mjs");
process.exitCode = await dispatch(
    {
        serve: async () => serveSite(site),
        class: async () => classInSite(site),
    },
    process.argv.slice(2),
);
