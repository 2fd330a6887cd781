/** The relay's endpoint, for a test's namespace. It listens on a socket that its parent has opened outside. */
import { once } from "node:events";
import { createServer } from "node:http";
import type { Server } from "node:net";
import { RelayEndpoint } from "../../src/hosting/relay/endpoint";
import { Relays, type RelaySettings } from "../../src/hosting/relay/relays";

const [settings, listener] = (await once(process, "message")) as [RelaySettings, Server];
const { upgrade } = new RelayEndpoint(new Relays(settings)).serve({}, { isPersonal: true });
createServer()
    .on("upgrade", upgrade)
    .listen(listener, () => process.send!("listening"));
process.on("disconnect", () => process.exit());
