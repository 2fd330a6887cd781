/** Bounds the memory that one member of staff can occupy. Any teacher of an LMS is one, so they are not all trusted. */
import type { Stop } from "../../../shared/async/lifetime";
import { LIMITS } from "../../api/limits";
import type { RouteName } from "../../api/routes";
import { Allowances } from "../http/allowances";
import { refusal } from "../refusal";

/** In flight at once; far more than several open boards send. */
export const STAFF_REQUESTS = 32;

/** One course, and every other request at its largest. */
const STAFF_BYTES = LIMITS.courseBytes + STAFF_REQUESTS * LIMITS.requestBytes;

/** Their tickets stay in memory after the response. */
const TICKET_ROUTES: readonly RouteName[] = ["board/watch", "board/present"];

export class StaffLoad {
    readonly #inFlight = new Map<string, { requests: number; bytes: number }>();
    readonly #tickets = new Allowances();

    /** Admits a request with a body of `bytes`; call the result once when it ends. Throws "class.too-fast". */
    admit(member: string, route: RouteName, bytes: number, now: number): Stop {
        const load = this.#inFlight.get(member) ?? { requests: 0, bytes: 0 };
        if (load.requests >= STAFF_REQUESTS || load.bytes + bytes > STAFF_BYTES)
            throw refusal("class.too-fast", "Your earlier requests have not finished.", "Try again in a moment.");
        if (TICKET_ROUTES.includes(route)) this.#tickets.admit(member, 0, now)();
        this.#inFlight.set(member, load);
        load.requests++;
        load.bytes += bytes;
        return () => {
            load.bytes -= bytes;
            if (--load.requests === 0) this.#inFlight.delete(member);
        };
    }
}
