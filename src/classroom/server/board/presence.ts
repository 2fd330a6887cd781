/** Where each student is. It is kept in memory only: after a restart, the pages report it again within seconds. */
import { OFFLINE_SECONDS, PRESENCE_SECONDS } from "../../api/limits";
import type { Presence } from "../../api/model";
import type { ParsedRequest } from "../../api/routes";

/** Milliseconds by which two reports of the same start may differ through the network's delay. */
const JITTER = 5_000;

interface Seen extends Presence {
    heardAt: number;
    /** The browser whose place this is, and when it last said that it was visible. */
    device: string;
    visibleAt: number;
    priority: number;
}

/** A page that is in use says more about a student than an idle lesson, and that more than the start page. */
const priorityOf = ({ place, visible, active }: ParsedRequest<"presence">): number =>
    !visible || !place ? 0 : active ? 2 : 1;

export class Presences {
    readonly #seen = new Map<number, Seen>();

    of(student: number): Presence {
        const { online = false, place = null } = this.#seen.get(student) ?? {};
        return { online, place };
    }

    /** Returns whether the board has to hear of it. */
    report(student: number, device: string, report: ParsedRequest<"presence">, now: number): boolean {
        const { place, visible } = report;
        const priority = priorityOf(report);
        const before = this.#seen.get(student);
        // Of two computers with equal priority, the first keeps the place, or the board would flicker.
        const isHeld = before?.online && now - before.visibleAt < 2.5 * PRESENCE_SECONDS * 1_000;
        if (before && isHeld && (!visible || (before.device !== device && priority <= before.priority))) {
            before.heardAt = now;
            return false;
        }
        const old = before?.place;
        const next = place && {
            lesson: place.lesson,
            step: place.step,
            since: Math.max(0, Math.round(now - place.seconds * 1_000)),
        };
        const isSame =
            old && next
                ? old.lesson === next.lesson && old.step === next.step && Math.abs(old.since - next.since) < JITTER
                : !old && !next;
        const visibleAt = visible ? now : 0;
        this.#seen.set(student, {
            online: true,
            place: isSame ? (old ?? null) : next,
            heardAt: now,
            device,
            visibleAt,
            priority,
        });
        return !isSame || !before?.online;
    }

    /** Marks the students who have fallen silent as offline, and returns them. */
    expire(now: number): number[] {
        const silent = [...this.#seen].filter(([, one]) => one.online && now - one.heardAt > OFFLINE_SECONDS * 1_000);
        for (const [, one] of silent) one.online = false;
        return silent.map(([student]) => student);
    }

    forget(student: number): void {
        this.#seen.delete(student);
    }
}
