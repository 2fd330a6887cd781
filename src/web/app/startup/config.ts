import * as v from "valibot";
import { KERNEL_FEATURES, type KernelFeature } from "../../../shared/domain/sandbox-offer";

export const offerSchema = v.object({
    // a newer server may name more
    features: v.pipe(
        v.array(v.string()),
        v.transform(names => names.filter((name): name is KernelFeature => name in KERNEL_FEATURES)),
    ),
    memory: v.number(),
});

const configSchema = v.object({
    previewOrigins: v.optional(v.array(v.string()), []),
    /** The host serves a page that shows a preview in a tab of its own; a static site does not. */
    previewTabs: v.optional(v.boolean(), true),
    /** Ids of the courses beside the page's own. */
    courses: v.optional(v.array(v.pipe(v.string(), v.regex(/^[a-z0-9-]+$/))), []),
    /** Those of them that belong to one class of several. */
    unlisted: v.optional(v.array(v.string())),
    /** Those of them that have frozen projects. */
    frozen: v.optional(v.array(v.pipe(v.string(), v.regex(/^[a-z0-9-]+$/)))),
    /** Ids of the playgrounds with a cluster that the site has; all if left out. */
    playgrounds: v.optional(v.array(v.string())),
    /** false: lessons do not offer StackBlitz's Node.js. */
    webContainers: v.optional(v.boolean()),
    /** The page is an author's preview, and /author/ answers. */
    author: v.optional(v.boolean(), false),
    /** The server runs a class, and /class/ responds. */
    class: v.optional(v.boolean()),
    /** The server is still building the VM image. */
    imagePending: v.optional(v.boolean()),
    /** The server is a pull-through cache, and /mirror/ responds. */
    mirror: v.optional(v.boolean()),
    /** It responds too, but only to its own computer, and the student has to agree first. */
    mirrorOffer: v.optional(v.boolean()),
    /** The server makes real connections for VMs, and /relay responds. With `mirrorOffer`, the student has to agree first. */
    relay: v.optional(v.object({ ports: v.array(v.number()) })),
    /** The image's files are stored as `escapePlus` names them. */
    escapedPlus: v.optional(v.boolean()),
    /** /prefetch/ responds. */
    prefetch: v.optional(v.boolean()),
    /** The server offers sandboxes, and /gateway responds. */
    sandboxes: v.optional(v.object({ access: v.picklist(["class", "link"]), offer: offerSchema })),
});

/**
 * `previewOrigins`: the first is used, the others if a page there never ends. If there are none, the preview uses
 * its runner.
 */
export type Config = v.InferOutput<typeof configSchema>;

/** What the server says about itself in `asked`, its config.json; the defaults if there is none. */
export async function readConfig(asked: Promise<Response>): Promise<Config> {
    try {
        const response = await asked;
        if (response.ok) return v.parse(configSchema, await response.json());
        console.warn(`There is no config.json (status ${response.status}).`);
    } catch (thrown) {
        console.warn("config.json could not be read.", thrown);
    }
    return v.parse(configSchema, {});
}
