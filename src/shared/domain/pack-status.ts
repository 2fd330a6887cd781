/** How far the server is with a pack. `GET packs/<name>` returns it; `POST` also moves the pack to the front. */
import * as v from "valibot";

/** An estimate of the time until the pack is there. 0: its build takes longer than usual. */
const seconds = v.optional(v.number());

/** The build is so long that the page asks the student before it requests it. */
const confirm = v.optional(v.boolean());

const stepSchema = v.object({ words: v.string(), state: v.picklist(["done", "now", "next"]) });

export type BuildStep = v.InferOutput<typeof stepSchema>;

export const packStatusSchema = v.variant("state", [
    v.object({ state: v.literal("built") }),
    /** Nobody has asked for it. */
    v.object({ state: v.literal("idle"), seconds, confirm }),
    v.object({ state: v.literal("queued"), seconds }),
    /** Only the VM image has `steps`. */
    v.object({ state: v.literal("building"), progress: v.string(), seconds, steps: v.optional(v.array(stepSchema)) }),
    v.object({ state: v.literal("failed"), cause: v.string(), seconds, confirm }),
]);

export type PackStatus = v.InferOutput<typeof packStatusSchema>;

/** The VM image itself is reported as the pack that every image has. */
export const IMAGE_PACK = "core";

/** The server builds a large cluster's prebuilt checkpoint on request too, and reports it as a pack of this name. */
export const checkpointPack = (kind: string): string => `${kind}-checkpoint`;

export const packPath = (name: string): string => `packs/${name}`;
