/** A student of `serve --sandboxes` without a browser: the page's own machine and agent client. */
import { WebSocket as NodeSocket } from "ws";
import { openGuest } from "../../src/machine/guest/guest";
import { GatewayMachine, newId } from "../../src/machine/remote/gateway-machine";

/** `link` is read for each connection, so a function can lead to another gateway. The same `key` reattaches. */
export function studentMachine(link: string | (() => string), key = newId(), guest = key) {
    const url = () => new URL(typeof link === "string" ? link : link());
    const openSocket = () =>
        new NodeSocket(`ws://${url().host}/gateway`, { origin: url().origin }) as unknown as WebSocket;
    return new GatewayMachine({ guest, secret: `${url().searchParams.get("sandbox")}:${key}`, openSocket });
}

export async function connectStudent(...given: Parameters<typeof studentMachine>) {
    const guest = await openGuest(studentMachine(...given), {});
    return {
        ...guest,
        /** In a login shell. Resolves to both outputs, trimmed, and rejects if a command fails. */
        async sh(script: string) {
            const { stdout, code } = await guest.agent.exec(["bash", "-lc", `exec 2>&1; set -e; ${script}`]);
            if (code !== 0) throw new Error(`${script}\nexited with ${code}: ${stdout}`);
            return stdout.trim();
        },
    };
}
