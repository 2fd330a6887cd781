/** A student's pause, in less time than it lasts. */
import type { Clock } from "../../machine/machine";
import { delay } from "../../shared/async/abort";

/** For the processes that wake up when the VM's clock has skipped: to exit, to time out, to find each other again. */
const AFTER_SKIP_MILLISECONDS = 8_000;

const POLL_MILLISECONDS = 100;

export interface PausedGuest {
    /** Without one, the pause takes its full time. */
    clock: Clock | undefined;
    /** Seconds since the guest's boot. */
    uptime(): Promise<number>;
    /** See `ClusterDefinition`. */
    longestSkipSeconds: number | undefined;
}

export async function pauseGuest(guest: PausedGuest, seconds: number, signal?: AbortSignal): Promise<void> {
    const { clock, longestSkipSeconds = seconds } = guest;
    if (!clock) return delay(seconds * 1_000, signal);
    let now = await guest.uptime();
    const end = now + seconds;
    while (now < end) {
        const next = Math.min(now + longestSkipSeconds, end);
        clock.skipTime((next - now) * 1_000);
        // a skip waits for the guest to be idle, and two that wait would happen as one
        do {
            await delay(POLL_MILLISECONDS, signal);
            now = await guest.uptime();
        } while (now < next);
    }
    await delay(Math.min(seconds * 1_000, AFTER_SKIP_MILLISECONDS), signal);
}
