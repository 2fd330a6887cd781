/** `serve` in a portable folder. */
import { parseArgs } from "node:util";
import { interrupted } from "../../shared/node/interrupted";
import { networkHosts } from "../../shared/node/network-hosts";
import { embedOriginsOf } from "../../hosting/server/security/embedding";
import { startServer } from "../../hosting/server/server";
import { siteServerOptions } from "../../hosting/site/serve-folder";
import type { Command } from "../command";
import { port } from "../port";
import { embedFlags, portableEmbedHelp } from "../publishing/embed-option";
import { isBehindWslNat, wslAdvice } from "../../shared/node/wsl";
import { prefetchFlags, prefetchHelp, prefetchRate } from "../prefetch";
import { withPrefetch } from "../../hosting/prefetch/route";

const EVERY_ADDRESS = "0.0.0.0";
const DEFAULT_PORT = 5173;

export const serveSite = (folder: string): Command => ({
    name: "serve",
    summary: "serve this folder's site to the network, and print its addresses",
    help: `npm run drydock -- serve [--port N] [--host ADDRESS] [--json]

Serves the site in this folder to everybody on this computer's networks. It writes nothing. The start files run this command, and
pass their options on.

  --port N        the port (default ${DEFAULT_PORT}, or the next free pair)
  --host ADDRESS  where to listen (default ${EVERY_ADDRESS}; localhost for this computer only)
  --json          print {"url", "addresses"} on one line
${portableEmbedHelp}
${prefetchHelp}`,

    async run(argv) {
        const { values } = parseArgs({
            args: argv,
            options: {
                port: { type: "string" },
                host: { type: "string", default: EVERY_ADDRESS },
                json: { type: "boolean", default: false },
                ...embedFlags,
                ...prefetchFlags,
            },
        });
        const { host } = values;
        const wanted = port("serve", values.port, "--port") ?? DEFAULT_PORT;
        const served = withPrefetch(await siteServerOptions(folder), prefetchRate("serve", values));
        const embedOrigins = embedOriginsOf(values["embed-origin"]);
        const server = await startServer({ ...served, embedOrigins, host, port: wanted });
        const { url } = server;
        const hosts = host === EVERY_ADDRESS || host === "::" ? networkHosts() : undefined;
        const addresses = hosts?.map(hostname => Object.assign(new URL(url), { hostname }).href);
        const hasMoved = wanted !== 0 && Number(new URL(url).port || 80) !== wanted;
        const stopped = interrupted();
        console.log(
            values.json
                ? JSON.stringify({ url, addresses: addresses ?? [] })
                : announcement(url, addresses, hasMoved ? wanted : undefined),
        );
        await stopped;
        await server.close();
        return 0;
    },
});

/** `addresses`: undefined if it listens on one address only. `taken`: the port that it could not have. */
export function announcement(url: string, addresses: readonly string[] | undefined, taken?: number): string {
    const [first, ...others] = addresses ?? [];
    const noNetwork = isBehindWslNat()
        ? wslAdvice(url)
        : ["This computer is on no network. Connect it and start Drydock again."];
    return [
        "",
        "Drydock is running. Keep this window open; Ctrl-C stops it.",
        "",
        ...(first === undefined ? [] : [`Students open      ${first}`]),
        ...others.map(address => `  or               ${address}`),
        addresses ? `On this computer   ${url}` : `Open   ${url}`,
        "",
        ...(addresses?.length === 0 ? noNetwork : []),
        ...(first === undefined ? [] : ["If students cannot connect, allow Node.js through this computer's firewall."]),
        ...(taken === undefined
            ? []
            : [`Port ${taken} is in use. Work that students saved at that port does not appear at this one.`]),
        "",
    ]
        .map(line => line && `  ${line}`)
        .join("\n");
}
