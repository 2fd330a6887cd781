/** What a page and the gateway tell each other when the sandbox's internet is answered on the server. */
import * as v from "valibot";
import type { MissedImage } from "../../shared/domain/missing-image";
import type { RelayedConnection } from "./relayed-connection";
import type { Exchange } from "./traffic";

export const networkCommandSchema = v.variant("kind", [
    v.object({
        kind: v.literal("settings"),
        standIns: v.boolean(),
        /** It decides which frozen projects answer. */
        lesson: v.string(),
        /** The project whose repository the guest may reach. */
        repository: v.optional(v.string()),
    }),
    v.object({ kind: v.literal("clear") }),
    /** Ends a connection; without an id, all. */
    v.object({ kind: v.literal("end"), id: v.optional(v.number()) }),
]);

export type NetworkCommand = v.InferOutput<typeof networkCommandSchema>;

export type NetworkUpdate =
    /** The whole list; an id stands for an exchange that is unchanged since the connection's last update. */
    | { kind: "exchanges"; exchanges: readonly (Exchange | number)[] }
    | { kind: "connections"; connections: readonly RelayedConnection[] }
    | { kind: "missed"; images: readonly MissedImage[] };
