/** How far the server is with a pack. `GET packs/<name>` returns it; `POST` also moves the pack to the front. */
import * as v from "valibot";

export const packStatusSchema = v.variant("state", [
    v.object({ state: v.literal("built") }),
    /** Nobody has asked for it. */
    v.object({ state: v.literal("idle") }),
    v.object({ state: v.literal("queued") }),
    v.object({ state: v.literal("building"), progress: v.string() }),
    v.object({ state: v.literal("failed"), cause: v.string() }),
]);

export type PackStatus = v.InferOutput<typeof packStatusSchema>;

/** The server builds a large cluster's prebuilt checkpoint on request too, and reports it as a pack of this name. */
export const checkpointPack = (kind: string): string => `${kind}-checkpoint`;

export const packPath = (name: string): string => `packs/${name}`;
