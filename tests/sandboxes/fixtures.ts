/** Engines, servers and students that end with their test. */
import { afterAll, onTestFinished } from "vitest";
import { newId } from "../../src/machine/remote/gateway-machine";
import { startCli } from "./server";
import { connectStudent } from "./student";

/** One for the file, started by the first test that needs it. */
export function shared<T extends { stop(): Promise<void> }>(start: () => Promise<T>) {
    let started: Promise<T> | undefined;
    afterAll(async () => (await started)?.stop());
    return () => (started ??= start());
}

export const newGroup = () => `test-${newId().slice(0, 8)}`;

/** Later `flags` replace the defaults. */
export async function serveSandboxes({ host }: { host: string }, flags = "", group = newGroup()) {
    const argv = `serve --port 0 --sandboxes docker --sandbox-pool 0 --sandbox-group ${group} ${flags}`;
    const server = await startCli(argv.trim().split(" "), {
        DOCKER_HOST: host,
        DRYDOCK_SANDBOX_SECRET: `secret-of-${group}`,
    });
    onTestFinished(server.stop);
    return { ...server, group, link: server.printed.sandboxUrl! };
}

export async function student(...given: Parameters<typeof connectStudent>) {
    const guest = await connectStudent(...given);
    onTestFinished(() => guest.machine.stop());
    return guest;
}
