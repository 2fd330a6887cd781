/** The real machine under Node, for all machine suites: the latest image, booted from its snapshot in a second. */
import { pathToFileURL } from "node:url";
import type { Agent } from "../../src/agent/agent";
import { Store } from "../../src/base/store";
import { currentImage } from "../../src/host/current-image";
import { createFileBundle } from "../../src/host/file-bundle";
import type { Docker } from "../../src/docker/docker";
import { openGuest, type Guest, type GuestOptions } from "../../src/guest/guest";
import { createInternet } from "../../src/internet/router";
import type { Machine, MachineOptions } from "../../src/vm/machine";
import { createNodeMachine } from "../../src/vm/node/node-machine";
import { canRunNatively, createNativeMachine } from "../../src/host/native-machine";
import { tracedGuest } from "../../src/host/trace/traced-guest";

/**
 * The `native` option of tests that depend on neither the guest's kernel nor the emulator. They use the emulator without
 * root, or with `DRYDOCK_NATIVE=0`.
 */
export const nativeIfPossible: boolean = canRunNatively() && process.env.DRYDOCK_NATIVE !== "0";

export interface StartedMachine extends Pick<Guest, "events" | "engineLost"> {
    machine: Machine;
    agent: Agent;
    docker: Docker;
    /** Resolves when the engine answers: at once after a restore, some seconds after a cold boot. */
    engineReady(): Promise<void>;
    /** Ends the machine and everything that waits for it. */
    stop(): Promise<void>;
}

/** Address of the latest image. Rejects with "image.missing", which says how to build one. */
export async function imageBase(): Promise<string> {
    return pathToFileURL(`${(await currentImage()).folder}/`).href;
}

/**
 * `internet` answers the guest's requests to the outside world; by default nothing is there. `native`: without the
 * emulator, for what only the guest's programs decide.
 */
export async function startMachine(
    options: Partial<MachineOptions> & Partial<Pick<GuestOptions, "internet">> & { native?: boolean } = {},
): Promise<StartedMachine> {
    const {
        native = false,
        internet = () => new Response("nothing here", { status: 404 }),
        image = { base: await imageBase() },
        ...rest
    } = options;
    const machine = native ? createNativeMachine(await currentImage()) : createNodeMachine({ ...rest, image });
    try {
        const guest = tracedGuest(await openGuest(machine, { internet, onHostKernel: native }), {
            manifest: (await currentImage()).manifest,
            native,
            prepared: rest.prepared,
        });
        return {
            machine,
            agent: guest.agent,
            docker: guest.docker,
            events: guest.events,
            engineLost: guest.engineLost,
            engineReady: () => guest.engineReady(),
            stop: async () => {
                guest.close();
                await machine.stop();
            },
        };
    } catch (thrown) {
        await machine.stop();
        throw thrown;
    }
}

/**
 * A machine with the sandbox's internet from the latest image, and the engine up. `asked` gets an entry "GET
 * http://python.lab/simple/ 200" for each request. With `standIns`, other images answer for those that are missing.
 */
export async function startWithInternet(
    asked: string[],
    { standIns = false, native = false } = {},
): Promise<StartedMachine> {
    const internet = createInternet(createFileBundle((await currentImage()).folder), { standIns: new Store(standIns) });
    const machine = await startMachine({
        native,
        internet: async request => {
            const response = await internet(request);
            asked.push(`${request.method} ${request.url} ${response.status}`);
            return response;
        },
    });
    await machine.engineReady();
    return machine;
}
