/** `page` */
import { parseArgs } from "node:util";
import { ensurePage } from "../../hosting/server/page";
import type { Command } from "../command";

export const page: Command = {
    name: "page",
    summary: "build the page unless it is up to date",
    help: `npm run drydock -- page

Builds the page into dist/ and compresses it, unless it was built from exactly these sources. Commands that need the page do that
by themselves; \`npm pack\` runs this one.`,

    async run(argv) {
        parseArgs({ args: argv, options: {} });
        console.log(await ensurePage());
        return 0;
    },
};
