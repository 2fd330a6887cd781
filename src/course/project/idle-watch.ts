/**
 * Tells a service that hangs from a machine that was too slow for it. A slow or busy computer leaves the guest no idle time,
 * and a stalled one leaves gaps between the samples. So only a wait with nothing left to run counts against a submission.
 */
import type { Guest } from "../../machine/guest/guest";
import { hasWork } from "../../machine/guest/sandbox-busy";
import { delay } from "../../shared/async/abort";
import { decodeText } from "../../shared/bytes/bytes";

/** Milliseconds between samples. After a longer gap, the machine may have stood still. */
const [INTERVAL, LONGEST_GAP] = [500, 2_500];

/** Of a timeout. Health checks and polling take some of the rest. */
const LEAST_IDLE_SHARE = 0.7;

/** Resolves to the milliseconds for which the guest was idle since the last call. Infinity: it is idle now. */
export type IdleProbe = () => Promise<number>;

/** The VM's kernel counts its idle time. A sandbox or a native guest shares the computer's, so its threads are looked at. */
export function idleProbeOf({ machine, agent }: Guest): IdleProbe {
    if (!machine.tuning) return async () => ((await hasWork(agent)) ? 0 : Infinity);
    let last = Infinity;
    return async () => {
        const total = Number(decodeText(await agent.files.read("/proc/uptime")).split(" ")[1]) * 1_000;
        const idle = Math.max(0, total - last);
        last = total;
        return idle;
    };
}

export class IdleWatch {
    readonly #samples: { from: number; to: number; share: number }[] = [];

    /** Samples until `signal` aborts. Waiting for a download is not being idle. */
    constructor(probe: IdleProbe, isDownloading: () => boolean, signal: AbortSignal) {
        const watch = async (): Promise<void> => {
            for (let from = performance.now(); ; from = this.#samples.at(-1)!.to) {
                await delay(INTERVAL, signal);
                const idle = await probe();
                const to = performance.now();
                const counts = to - from <= LONGEST_GAP && !isDownloading();
                this.#samples.push({ from, to, share: counts ? Math.min(1, idle / (to - from)) : 0 });
            }
        };
        watch().catch(() => undefined); // time without samples is not idle
    }

    /** Whether the guest had nothing to run for most of the last `milliseconds`. */
    wasIdle(milliseconds: number): boolean {
        const since = performance.now() - milliseconds;
        const idle = this.#samples.reduce(
            (sum, { from, to, share }) => sum + Math.max(0, to - Math.max(from, since)) * share,
            0,
        );
        return idle >= LEAST_IDLE_SHARE * milliseconds;
    }
}
