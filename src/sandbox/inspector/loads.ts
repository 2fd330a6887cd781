/**
 * How much of processor and memory containers use, as the kernel counts it for each. The engine's own answer comes from the same files, but
 * costs the guest 130 M instructions, two thirds of a `docker run`.
 */
import type { Agent } from "../../machine/agent/agent";
import { decodeText } from "../../shared/bytes/bytes";
import { isAbort } from "../../shared/errors";
import type { Load } from "./inventory";

/** Containers asked in one round. With more of them, each waits for its turn. */
const ROUND = 10;

export interface Usage {
    /** Milliseconds since 1970. */
    time: number;
    /** Milliseconds of processor time since its start. */
    processor: number;
    /** Bytes, without the files that are only cached, as `docker stats` counts. */
    memory: number;
}

export class Loads {
    #seen = new Map<string, { usage: Usage; load: Load }>();

    constructor(private readonly files: Pick<Agent["files"], "read">) {}

    get all(): ReadonlyMap<string, Load> {
        return new Map([...this.#seen].map(([id, { load }]) => [id, load]));
    }

    /** Asks for those of the running containers that have waited longest. */
    async read(running: readonly string[], signal: AbortSignal): Promise<void> {
        for (const id of this.#seen.keys()) if (!running.includes(id)) this.#seen.delete(id);
        const asked = (id: string) => this.#seen.get(id)?.usage.time ?? 0;
        for (const id of [...running].sort((one, other) => asked(one) - asked(other)).slice(0, ROUND)) {
            try {
                const usage = await this.#usage(id, signal);
                this.#seen.set(id, { usage, load: loadOf(usage, this.#seen.get(id)?.usage) });
            } catch (thrown) {
                if (isAbort(thrown)) throw thrown;
                this.#seen.delete(id); // it has ended meanwhile
            }
        }
    }

    async #usage(id: string, signal: AbortSignal): Promise<Usage> {
        const read = async (file: string, hierarchy = "") =>
            decodeText(await this.files.read(`/sys/fs/cgroup/${hierarchy}docker/${id}/${file}`, { signal }));
        const figure = (text: string, name: string) => Number(new RegExp(`^${name} (\\d+)$`, "m").exec(text)?.[1] ?? 0);
        // a sandbox has cgroup v1 if its host has
        const v2 = await read("cpu.stat").catch(() => undefined);
        const processor = v2 ? figure(v2, "usage_usec") / 1e3 : Number(await read("cpuacct.usage", "cpuacct/")) / 1e6;
        const time = Date.now();
        const hierarchy = v2 ? "" : "memory/";
        const used = Number(await read(v2 ? "memory.current" : "memory.usage_in_bytes", hierarchy));
        const memory = used - figure(await read("memory.stat", hierarchy), "inactive_file");
        return { time, processor, memory: Math.max(0, memory) };
    }
}

export function loadOf(now: Usage, before: Usage | undefined): Load {
    // a container that was started again counts from 0
    const known = before !== undefined && now.time > before.time && now.processor >= before.processor;
    const processor = known ? Math.min(1, (now.processor - before.processor) / (now.time - before.time)) : undefined;
    return { processor, memory: now.memory };
}
