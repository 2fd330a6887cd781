/** For Prometheus. No label names a student. */
import { collectDefaultMetrics, Counter, Gauge, Histogram, Registry } from "prom-client";
import { DrydockError, messageOf } from "../../../shared/errors";
import { listen, type Listening } from "../../server/listen";
import type { Pool } from "../pool/pool";

export class Metrics {
    readonly registry = new Registry();
    readonly connections = new Gauge(this.#named("connections", "Pages that are connected to this gateway."));
    readonly waits = new Histogram({
        ...this.#named("wait_seconds", "Time from a request to a new sandbox, including the queue."),
        buckets: [0.5, 1, 2, 4, 8, 16, 60, 300, 900],
    });
    readonly ends = new Counter({
        ...this.#named("disconnects_total", "Pages that were refused, or told that their sandbox has ended."),
        labelNames: ["reason"],
    });

    constructor(pool: Pick<Pool, "overview" | "failures">) {
        this.#gauge("claimed", "Sandboxes of the group that students have.", () => pool.overview().claimed.length);
        this.#gauge("ready", "Sandboxes of the group in the warm pool.", () => pool.overview().ready);
        this.#gauge("max", "The cap on the group's sandboxes.", () => pool.overview().max);
        this.#gauge("queued", "Students in this gateway's queue.", () => pool.overview().waiting.length);
        new Counter({
            ...this.#named("failures_total", "Failed starts of sandboxes, and failed calls to the engine."),
            collect() {
                this.reset();
                this.inc(pool.failures);
            },
        });
    }

    /** On a port of its own, which students need not reach. */
    async listen(host: string, port: number): Promise<Listening> {
        const { registry } = this;
        collectDefaultMetrics({ register: registry });
        return listen(
            (request, response) => {
                if (request.url !== "/metrics") return void response.writeHead(404).end();
                registry.metrics().then(
                    text => response.writeHead(200, { "Content-Type": registry.contentType }).end(text),
                    (thrown: unknown) => response.writeHead(500).end(messageOf(thrown)),
                );
            },
            port,
            host,
        ).catch((thrown: unknown) => {
            throw new DrydockError(
                "serve.port-taken",
                `The metrics cannot be served (${messageOf(thrown)}).`,
                "Choose another address with --metrics.",
            );
        });
    }

    #named(name: string, help: string): { name: string; help: string; registers: Registry[] } {
        return { name: `drydock_sandbox_${name}`, help, registers: [this.registry] };
    }

    #gauge(name: string, help: string, read: () => number): void {
        const gauge: Gauge = new Gauge({ ...this.#named(name, help), collect: () => gauge.set(read()) });
    }
}
