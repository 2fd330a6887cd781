/** A reverse proxy that serves a site below /drydock/, and nothing else. */
import { request } from "node:http";
import { connect } from "node:net";
import { pipeline } from "node:stream";
import { onTestFinished } from "vitest";
import { listen } from "../../../src/hosting/server/listen";

const PREFIX = "/drydock";
const HOST = "127.0.0.1";

/** `port`: of the site. Resolves to its public address. */
export async function pathProxy(port: () => number): Promise<string> {
    const proxy = await listen(
        (incoming, outgoing) => {
            const { url = "", method, headers } = incoming;
            if (!url.startsWith(`${PREFIX}/`)) return void outgoing.writeHead(404).end();
            const options = { host: HOST, port: port(), path: url.slice(PREFIX.length), method, headers, agent: false };
            const forwarded = request(options, response =>
                pipeline(response, outgoing.writeHead(response.statusCode!, response.headers), () => undefined),
            );
            incoming.pipe(forwarded.on("error", () => outgoing.destroy()));
        },
        0,
        HOST,
        undefined,
        ({ url = "", headers }, socket) => {
            const site = connect(port(), HOST);
            const lines = Object.entries(headers).map(([name, value]) => `${name}: ${String(value)}\r\n`);
            site.write(`GET ${url.slice(PREFIX.length)} HTTP/1.1\r\n${lines.join("")}\r\n`);
            pipeline(socket, site, socket, () => undefined);
        },
    );
    onTestFinished(() => proxy.close());
    return `http://localhost:${proxy.port}${PREFIX}/`;
}
