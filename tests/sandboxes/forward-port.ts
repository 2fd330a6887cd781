import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer, type AddressInfo } from "node:net";

/** A listening socket stays in the network namespace where it was made, whichever process accepts on it. */
const RELAY = `
process.on("disconnect", () => process.exit());
process.on("message", (address, server) => {
    server.on("connection", client => {
        const target = net.connect({ ...address, noDelay: true });
        stream.pipeline(client.setNoDelay(), target, client, () => target.destroy());
    });
    process.send("ready");
});`;

/** A free port of this computer's loopback that leads to the port `target` of `host` in the namespaces of `pid`. */
export async function forwardPort(pid: number, target: number, host = "127.0.0.1") {
    const server = createServer();
    await once(server.listen(0, "127.0.0.1"), "listening");
    const { port } = server.address() as AddressInfo;
    const argv = ["-t", String(pid), "-n", process.execPath, "--eval", RELAY];
    const relay = spawn("nsenter", argv, { stdio: ["ignore", "ignore", "inherit", "ipc"] });
    relay.send({ port: target, host }, server);
    const [said] = (await Promise.race([once(relay, "message"), once(relay, "exit")])) as [unknown];
    server.close();
    if (said !== "ready") throw new Error(`Port ${target} could not be forwarded`);
    return { port, stop: () => void relay.kill() };
}
