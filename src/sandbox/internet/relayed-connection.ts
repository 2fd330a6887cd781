import type { Translatable } from "../../shared/i18n/message";

/** A TCP connection from the guest to a real host. */
export interface RelayedConnection {
    readonly id: number;
    readonly host: string;
    readonly port: number;
    /** Milliseconds since 1970. */
    readonly began: number;
    readonly ended?: number;
    /** "closed": by one of its two sides. "ended": by the student. "failed": it was never made. */
    readonly state: "open" | "closed" | "ended" | "failed";
    /** Why it failed. */
    readonly problem?: Translatable;
    /** From the guest, and to it. */
    readonly bytesUp: number;
    readonly bytesDown: number;
}
