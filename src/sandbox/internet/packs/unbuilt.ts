/** The packs that an image does not have yet, and what they will hold: `internet/unbuilt.json`. */
import * as v from "valibot";
import { DrydockError } from "../../../shared/errors";
import { parseImage } from "../../../shared/domain/image-reference";
import { msg } from "../../../shared/i18n/message";
import { readIndex } from "../bundle-index";
import type { Bundle } from "../internet";

export const UNBUILT_PATH = "internet/unbuilt.json";

const packSchema = v.object({
    name: v.pipe(v.string(), v.regex(/^[a-z0-9-]+$/)),
    /** The folder below internet/ of the package index that it fills. */
    index: v.optional(v.string()),
    /** Of a pack that adds to another's index: requests for other packages need not wait for it. */
    packages: v.optional(v.array(v.string())),
    /** A site was written without it. */
    leftOut: v.optional(v.literal(true)),
    /** `name` with its owner: "library/nginx". */
    repositories: v.array(v.object({ name: v.string(), description: v.string(), tags: v.array(v.string()) })),
});

export type UnbuiltPack = v.InferOutput<typeof packSchema>;

/** An image from before there were packs has no such file, and lacks nothing. */
export async function readUnbuilt(bundle: Bundle): Promise<UnbuiltPack[]> {
    try {
        return (await readIndex(bundle, UNBUILT_PATH, v.object({ packs: v.array(packSchema) }), msg("packs"))).packs;
    } catch (thrown) {
        if (thrown instanceof DrydockError && thrown.code === "internet.missing") return [];
        throw thrown;
    }
}

/** `ref` as students type it: "redis:8", "nginx". */
export function holdsImage({ repositories }: UnbuiltPack, ref: string): boolean {
    const { repository, tag = "" } = parseImage(ref);
    return repositories.some(({ name, tags }) => name === repository && tags.includes(tag));
}

/** Resolves when the bundle has the pack. Rejects with a DrydockError that names the cause. */
export type BuildPack = (pack: UnbuiltPack) => Promise<void>;

export const notBuilt = ({ name, leftOut }: UnbuiltPack): DrydockError =>
    new DrydockError(
        "pack.not-built",
        leftOut
            ? msg("The pack {name} is not on this site.", { name })
            : msg("The pack {name} is not built.", { name }),
        leftOut
            ? msg("Whoever publishes the site can add it: {command}", { command: `drydock site --pack ${name}` })
            : msg("Whoever hosts Drydock can build it: {command}", {
                  command: `npm run drydock -- image build ${name}`,
              }),
    );

export const isNotBuilt = (thrown: unknown): boolean =>
    thrown instanceof DrydockError && thrown.code === "pack.not-built";

/** For places where nothing can be built. */
export const cannotBuild: BuildPack = pack => Promise.reject(notBuilt(pack));

/** The same bundle, in which a package index opens once its pack is built. */
export function waitingForIndexes(bundle: Bundle, build: BuildPack): Bundle {
    return {
        async open(path, signal) {
            const index = /^internet\/(\w+)\/index\.json$/.exec(path)?.[1];
            const pack = index && (await readUnbuilt(bundle)).find(one => one.index === index);
            if (pack) await build(pack);
            return bundle.open(path, signal);
        },
    };
}
