/** What the tests of the chart and of the Compose file share. */
import { expect, onTestFinished } from "vitest";
import { WebSocket as NodeSocket } from "ws";
import { withBuilder } from "../../../src/cli/build/builder";
import { ensurePage } from "../../../src/hosting/server/page";
import { openGuest } from "../../../src/machine/guest/guest";
import { GatewayMachine, newId } from "../../../src/machine/remote/gateway-machine";
import { join } from "../../class/students";

/** The archives of `image sandbox`. */
export async function deployedImages() {
    const dist = await ensurePage();
    const [sandbox, server] = await withBuilder((builder, building) => builder.ociImages({ dist }, building));
    return { sandbox: sandbox!, server: server! };
}

export async function joinCodeIn(log: () => Promise<string>): Promise<string> {
    const line = /Join code +(\S+)/;
    await expect.poll(log).toMatch(line);
    return line.exec(await log())![1]!;
}

/** Joins the class on this loopback port without a browser, and has a sandbox until the test ends. */
export async function classStudent(port: number, joinCode: string) {
    const origin = `http://127.0.0.1:${port}`;
    const about = () => fetch(`${origin}/class/about`).then(response => response.json() as Promise<{ id: string }>);
    await expect.poll(about).toHaveProperty("id");
    const { token } = await join({ url: `${origin}/`, id: (await about()).id, joinCode, secret: "" }, newId());
    const openSocket = () => new NodeSocket(`${origin}/gateway`, { origin }) as unknown as WebSocket;
    const guest = await openGuest(new GatewayMachine({ guest: newId(), secret: token, openSocket }), {});
    onTestFinished(() => guest.machine.stop());
    return {
        ...guest,
        async sh(script: string) {
            const { stdout, code } = await guest.agent.exec(["bash", "-lc", `exec 2>&1; set -e; ${script}`]);
            expect(code, `${script}\n${stdout}`).toBe(0);
            return stdout.trim();
        },
    };
}
