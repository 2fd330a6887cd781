/** What a page and the gateway tell each other when the sandbox's internet is answered on the server. */
import * as v from "valibot";
import type { MissedImage } from "../../shared/domain/missing-image";
import type { Exchange } from "./traffic";

export const networkCommandSchema = v.variant("kind", [
    // the lesson decides which frozen projects answer
    v.object({ kind: v.literal("settings"), standIns: v.boolean(), lesson: v.string() }),
    v.object({ kind: v.literal("clear") }),
]);

export type NetworkCommand = v.InferOutput<typeof networkCommandSchema>;

export type NetworkUpdate =
    /** The whole list; an id stands for an exchange that is unchanged since the connection's last update. */
    | { kind: "exchanges"; exchanges: readonly (Exchange | number)[] }
    | { kind: "missed"; images: readonly MissedImage[] };
