import type { Duplex } from "node:stream";
import * as v from "valibot";
import { DrydockError } from "../../../shared/errors";
import { DockerApi, jsonOf, outputOf, refusal } from "./docker-api";
import {
    CONNECT_COMMAND,
    DISK_VOLUME,
    GROUP_LABEL,
    LAUNCHER_MEMORY,
    launcherArguments,
    STOP_SECONDS,
    type Driver,
    type SandboxContainer,
    type SandboxSpec,
} from "./driver";

const createdSchema = v.object({ Id: v.string() });
const listSchema = v.array(
    v.object({ Id: v.string(), Names: v.nullable(v.array(v.string())), State: v.string(), Created: v.number() }),
);

/** Docker's and Podman's. Any other state counts as exited. */
const STATES: Record<string, SandboxContainer["state"]> = {
    created: "starting",
    configured: "starting",
    initialized: "starting",
    running: "running",
    paused: "running",
};

/** Microseconds. A quota, unlike `--cpus`, may exceed the host's CPUs. */
const CPU_PERIOD = 100_000;

/** Milliseconds after which a container that has not been started may be that of a gateway that was killed. */
const ABANDONED = 5_000;

export class DockerDriver implements Driver {
    readonly #api: DockerApi;
    readonly #starting = new Set<string>();

    /** `host`: as in DOCKER_HOST. */
    constructor(host: string) {
        if (!host.startsWith("unix://"))
            throw new DrydockError(
                "sandboxes.no-engine",
                `DOCKER_HOST is ${host}, but only unix:// sockets are supported.`,
                "Run Drydock on the engine's computer, or forward its socket with ssh -L.",
            );
        this.#api = new DockerApi(host.slice("unix://".length));
    }

    async list(group: string): Promise<SandboxContainer[]> {
        const filters = encodeURIComponent(JSON.stringify({ label: [`${GROUP_LABEL}=${group}`] }));
        const listed = v.parse(
            listSchema,
            jsonOf(await this.#api.call("GET", `/containers/json?all=1&filters=${filters}`)),
        );
        for (const { Id, State, Created } of listed)
            if (State === "created" && Date.now() - Created * 1_000 > ABANDONED) this.#adopt(Id);
        return Promise.all(
            listed.map(async ({ Id: id, Names, State, Created }) => ({
                id,
                name: Names?.[0]?.slice(1) ?? id,
                state: STATES[State] ?? "exited",
                created: Created * 1_000,
                problem: State === "exited" ? await this.#lastOutput(id) : undefined,
            })),
        );
    }

    async create(group: string, name: string, spec: SandboxSpec): Promise<boolean> {
        if (spec.runtime !== undefined) await this.#requireRuntimeChoice();
        const memory = (spec.memory + LAUNCHER_MEMORY) * 2 ** 20;
        const reply = await this.#api.call("POST", `/containers/create?name=${name}`, [404, 409, 500], {
            Image: spec.image,
            Cmd: launcherArguments(spec),
            Labels: { [GROUP_LABEL]: group },
            Volumes: { [DISK_VOLUME]: {} },
            StopTimeout: STOP_SECONDS,
            HostConfig: {
                // for the launcher alone, which makes the student's user namespace, disk and cgroups
                Privileged: true,
                UsernsMode: "host",
                NetworkMode: "none",
                Runtime: spec.runtime,
                Memory: memory,
                MemorySwap: memory,
                CpuPeriod: CPU_PERIOD,
                CpuQuota: Math.round(spec.cpus * CPU_PERIOD),
                PidsLimit: spec.processes + 256,
            },
        });
        if (reply.status === 409 || reply.body.includes("already in use")) return false; // Podman responds with 500
        if (reply.status === 500) throw refusal(reply);
        if (reply.status === 404)
            throw new DrydockError(
                "sandboxes.no-image",
                `The container engine has no image ${spec.image}.`,
                "Build it with `npm run drydock -- image sandbox` and load it as that command says, or pull it from your registry.",
            );
        await this.#start(v.parse(createdSchema, jsonOf(reply)).Id);
        return true;
    }

    async remove({ id }: Pick<SandboxContainer, "id">): Promise<void> {
        // 409: another gateway is removing it
        await this.#api.call("POST", `/containers/${id}/stop?t=${STOP_SECONDS}`, [404, 409]);
        await this.#api.call("DELETE", `/containers/${id}?force=1&v=1`, [404, 409]);
    }

    async connect({ id }: SandboxContainer): Promise<Duplex> {
        const exec = { Cmd: CONNECT_COMMAND, AttachStdin: true, AttachStdout: true };
        const reply = await this.#api.call("POST", `/containers/${id}/exec`, [], exec);
        return this.#api.attach(v.parse(createdSchema, jsonOf(reply)).Id);
    }

    close(): void {
        // each request has a connection of its own
    }

    /** Podman accepts the field and ignores it, which would leave students without the isolation that was asked for. */
    async #requireRuntimeChoice(): Promise<void> {
        if (!(await this.#api.call("GET", "/version")).body.includes("Podman")) return;
        throw new DrydockError(
            "sandboxes.no-runtime",
            "Podman's API cannot choose a runtime for a container.",
            "Leave out --sandbox-runtime, and start the service with `podman --runtime NAME system service`.",
        );
    }

    async #start(id: string): Promise<void> {
        this.#starting.add(id);
        try {
            await this.#api.call("POST", `/containers/${id}/start`);
        } catch (thrown) {
            await this.remove({ id });
            throw thrown;
        } finally {
            this.#starting.delete(id);
        }
    }

    #adopt(id: string): void {
        if (!this.#starting.has(id)) this.#start(id).catch(() => undefined); // its replacement reports the cause
    }

    #lastOutput(id: string): Promise<string | undefined> {
        // it may be gone, and some logging drivers cannot be read
        return this.#api.call("GET", `/containers/${id}/logs?stderr=1&tail=5`).then(outputOf, () => undefined);
    }
}
