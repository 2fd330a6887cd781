import { DrydockError } from "../../../shared/errors";
import { findBase } from "../../../machine/image/find-base";
import { ImageLoader, type FetchFile } from "../../../machine/image/loader";

/** Which of these bases a site no longer has. Those that it says nothing about are left out. Never rejects. */
export type GoneBases = (ids: readonly string[]) => Promise<ReadonlySet<string>>;

/** Asks each time: the site may get a new image while the page is open. `base`: the folder of image.json, ending in "/". */
export function goneBases(base: string, fetchFile: FetchFile = (url, options) => fetch(url, options)): GoneBases {
    const loader = new ImageLoader(base, fetchFile);
    return async ids => {
        const gone = new Set<string>();
        if (ids.length === 0) return gone;
        const current = loader.manifest();
        const ask = async (id: string): Promise<void> => {
            try {
                await findBase(loader, await current, id);
            } catch (thrown) {
                if (thrown instanceof DrydockError && thrown.code === "point.other-image") gone.add(id);
                else console.warn(`The site does not say whether it has the base ${id}.`, thrown);
            }
        };
        await Promise.all([...new Set(ids)].map(ask));
        return gone;
    };
}
