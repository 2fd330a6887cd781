/** The histories of all nodes as one: a Lamport diagram. */
import type { StoreNode } from "./cluster";
import type { StoreEvent } from "./labstore";

export interface Moment {
    event: StoreEvent;
    /**
     * The row of what caused it: for a copy that arrived, the operation that sent it. undefined if nothing did, or if it
     * is no longer there.
     */
    cause: number | undefined;
}

/**
 * The last events, newest first, of one key or of all. A cause never comes after its effect: the clock that all
 * containers share and each node's order agree on this.
 */
export function timelineOf(stores: readonly StoreNode[], most: number, key?: string): Moment[] {
    const events = stores
        .flatMap(({ answer }) => answer.events)
        .filter(event => key === undefined || event.key === key || event.key === "")
        .sort((one, other) => other.began - one.began || other.clock - one.clock)
        .slice(0, most);
    return events.map((event, row) => {
        const isCause = ({ node, operation, kind }: StoreEvent, index: number) =>
            index > row && node === event.from && operation === event.operation && kind !== "receive";
        const cause = event.kind === "receive" ? events.findIndex(isCause) : -1;
        return { event, cause: cause < 0 ? undefined : cause };
    });
}
