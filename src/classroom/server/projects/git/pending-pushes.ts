/**
 * When each unfinished push began. A push is several requests: git lists the refs, packs its commits, sends a probe if
 * the pack is large, and uploads it. The listing gives the time, so that neither packing nor a busy server makes it late.
 */
import { LIMITS } from "../../../api/limits";

interface Pending {
    repository: number;
    at: number;
    /** Infinity while a request is being served. */
    expires: number;
}

export interface BegunPush {
    at: number;
    /** It is no probe, so the next upload needs a listing of its own. */
    confirm(): void;
    end(): void;
}

export class PendingPushes {
    /** The last of each student in each repository. */
    readonly #listings = new Map<string, Pending>();
    readonly #uploads = new Set<Pending>();

    /** git has asked for the listing. Call the result with the time of the response. */
    announce(repository: number, student: number, at: number): (now: number) => void {
        const listing = { repository, at, expires: Infinity };
        this.#listings.set(`${repository} ${student}`, listing);
        return now => void (listing.expires = now + LIMITS.packingSeconds * 1_000);
    }

    /** An upload has begun. */
    begin(repository: number, student: number, now: number): BegunPush {
        const key = `${repository} ${student}`;
        const listing = this.#listings.get(key);
        const at = listing && now <= listing.expires ? Math.min(listing.at, now) : now;
        const upload = { repository, at, expires: Infinity };
        this.#uploads.add(upload);
        return {
            at,
            confirm: () => void (this.#listings.get(key) === listing && this.#listings.delete(key)),
            end: () => void this.#uploads.delete(upload),
        };
    }

    /** Whether a push that began by `due` may still be stored. */
    hasOnTime(repository: number | undefined, due: number, now: number): boolean {
        return [...this.#listings.values(), ...this.#uploads].some(
            push => push.repository === repository && push.at <= due && now <= push.expires,
        );
    }
}
