import { Duplex } from "node:stream";
import {
    specId,
    type Driver,
    type SandboxContainer,
    type SandboxSpec,
} from "../../../../src/hosting/sandboxes/drivers/driver";
import type { LauncherRequest } from "../../../../src/hosting/sandboxes/launcher/link";
import type { Status } from "../../../../src/hosting/sandboxes/launcher/status";

/** An engine whose launchers are ready at once. */
export class FakeDriver implements Driver {
    readonly containers = new Map<string, SandboxContainer & { status: Status; links: Duplex[] }>();
    /** For the next containers. */
    report = { root: 70_000, devices: false, links: 0, image: "vm", features: ["netem", "unknown"] };
    listed: Partial<SandboxContainer> = {};
    created = 0;

    async list() {
        return [...this.containers.values()].map(container => ({ ...container }));
    }

    async create(_group: string, name: string, spec: SandboxSpec) {
        if ([...this.containers.values()].some(one => one.name === name)) return false;
        const id = String(this.created++);
        const status = { version: 1, spec: specId(spec), memory: spec.memory, report: { ...this.report }, claim: null };
        this.containers.set(id, { id, name, state: "running", created: Date.now(), status, links: [], ...this.listed });
        return true;
    }

    async remove({ id }: SandboxContainer) {
        for (const link of this.containers.get(id)?.links ?? []) link.destroy();
        this.containers.delete(id);
    }

    async connect({ id }: SandboxContainer) {
        const { status, links } = this.containers.get(id)!;
        const link = new Duplex({
            read: () => undefined,
            write(frame: Buffer, _, done) {
                const request = JSON.parse(frame.subarray(5).toString()) as LauncherRequest;
                if (request.op === "claim") status.claim ??= { ...request, since: Date.now() };
                const payload = Buffer.from(JSON.stringify(status));
                if (!links.includes(link)) links.push(link);
                for (const to of links)
                    to.push(Buffer.concat([Buffer.of(1, 0, 0, payload.length >> 8, payload.length), payload]));
                done();
            },
        });
        return link;
    }

    close() {
        // nothing is open
    }
}
