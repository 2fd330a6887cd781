/** Follows what new containers can reach of the guest. Unlike `Docker.events`, it leaves none out: anyone can set our labels. */
import * as v from "valibot";
import { parseReply } from "./replies";
import { Transport, type EngineSocket } from "./transport";

export interface HostAccess {
    container: string;
    /** Options that lift its isolation, as `docker run` spells them. */
    options: string[];
    /** The paths of the guest that it mounts. */
    binds: string[];
    /** The id of the container whose processes it shares. */
    processesOf: string | undefined;
}

const texts = v.nullish(v.array(v.string()), []);

const containerReply = v.object({
    Name: v.string(),
    HostConfig: v.object({
        Privileged: v.boolean(),
        PidMode: v.string(),
        CapAdd: texts,
        Devices: v.nullish(v.array(v.unknown()), []),
        DeviceCgroupRules: texts,
        MaskedPaths: v.nullish(v.array(v.string())),
    }),
    Mounts: v.array(v.object({ Type: v.string(), Source: v.string(), Name: v.optional(v.string(), "") })),
});

const volumeReply = v.object({ Options: v.nullish(v.record(v.string(), v.string()), {}) });
const eventReply = v.object({ Actor: v.object({ ID: v.string() }) });

const ESCAPING_CAPABILITY = /^(CAP_)?(ALL|BPF|DAC_READ_SEARCH|SYS_(ADMIN|BOOT|MODULE|RAWIO))$/i;

const FILTERS = encodeURIComponent(JSON.stringify({ type: ["container"], event: ["create", "start"] }));

/** undefined if the container is gone. */
async function inspect(transport: Transport, id: string, signal: AbortSignal): Promise<HostAccess | undefined> {
    const get = async <Schema extends v.GenericSchema>(schema: Schema, path: string) => {
        const reply = await transport.ask(path, { signal, lookup: true });
        return reply && parseReply(schema, reply.bytes, `GET ${path}`);
    };
    const container = await get(containerReply, `/containers/${id}/json`);
    if (!container) return undefined;
    const { HostConfig: host } = container;
    const binds: string[] = [];
    for (const { Type: type, Source: source, Name: name } of container.Mounts) {
        // a volume of the local driver can be a bind mount, or a device
        const volume = type === "volume" ? await get(volumeReply, `/volumes/${encodeURIComponent(name)}`) : undefined;
        const path = type === "bind" ? source : volume?.Options.device;
        if (path !== undefined && path !== "tmpfs") binds.push(path);
    }
    const options = [
        host.Privileged && "--privileged",
        host.PidMode === "host" && "--pid host",
        host.Devices.length + host.DeviceCgroupRules.length > 0 && "--device",
        host.MaskedPaths?.length === 0 && "--security-opt systempaths=unconfined",
        ...host.CapAdd.filter(name => ESCAPING_CAPABILITY.test(name)).map(name => `--cap-add ${name}`),
    ];
    return {
        container: container.Name.slice(1),
        options: options.filter(option => option !== false),
        binds,
        processesOf: /^container:(.+)/.exec(host.PidMode)?.[1],
    };
}

/** Resolves once it is listening. It yields a container when that is created, and again when it starts. */
export async function followHostAccess(socket: EngineSocket, signal: AbortSignal): Promise<AsyncGenerator<HostAccess>> {
    const transport = new Transport(socket);
    const { body } = await transport.open(`/events?filters=${FILTERS}`, signal);
    const reader = body!.pipeThrough(new TextDecoderStream()).getReader();
    return (async function* () {
        let unfinished = "";
        for (let read = await reader.read(); !read.done; read = await reader.read()) {
            const lines = (unfinished + read.value).split("\n");
            unfinished = lines.pop()!;
            for (const line of lines) {
                const access = await inspect(transport, parseReply(eventReply, line, "GET /events").Actor.ID, signal);
                if (access) yield access;
            }
        }
    })();
}
