/** Rate and memory limits. They go by student, never by address, so that one student's excess slows only their own. */
import type { Stop } from "../../../shared/async/lifetime";
import { msg } from "../../../shared/i18n/message";
import { LIMITS } from "../../api/limits";
import { refusal } from "../refusal";

/** A token bucket. */
interface Allowance {
    tokens: number;
    at: number;
    inFlight: number;
}

export class Allowances {
    readonly #students = new Map<PropertyKey, Allowance>();
    #buffered = 0;

    /** Admits a request with a body of `bytes`; call the result when it ends. Throws "class.too-fast" or "class.busy". */
    admit(student: PropertyKey, bytes: number, now: number): Stop {
        const one = this.#students.get(student) ?? { tokens: LIMITS.requestBurst, at: now, inFlight: 0 };
        this.#students.set(student, one);
        const refill = (Math.max(0, now - one.at) / 1_000) * LIMITS.requestsPerSecond;
        one.tokens = Math.min(LIMITS.requestBurst, one.tokens + refill);
        one.at = now;
        const cost = 1 + Math.floor(bytes / LIMITS.bytesPerRequest);
        if (one.tokens < cost || one.inFlight >= LIMITS.concurrentRequests)
            throw refusal(
                "class.too-fast",
                msg("Your browser is sending too much at once."),
                msg("It tries again shortly.", undefined, "the browser"),
            );
        // Results are small, and get through however many files are being uploaded.
        const reserved = bytes > LIMITS.requestBytes ? bytes : 0;
        if (this.#buffered + reserved > LIMITS.bufferedBytes)
            throw refusal(
                "class.busy",
                msg("The class server is busy with other uploads."),
                msg("Your browser tries again shortly."),
            );
        one.tokens -= cost;
        one.inFlight++;
        this.#buffered += reserved;
        return () => {
            one.inFlight--;
            this.#buffered -= reserved;
        };
    }
}
