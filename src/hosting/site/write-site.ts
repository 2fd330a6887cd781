/** Writes a folder that any static server can serve, under any path. */
import { join } from "node:path";
import { DrydockError, messageOf } from "../../shared/errors";
import { licenseNotices } from "../../image/licenses/notices";
import { planFiles } from "./content";
import { completeBases, type Completion } from "./image/earlier-bases";
import { imageFiles, type SiteImage } from "./image/image-files";
import { pageFiles } from "./page-files";
import { SiteFolder } from "./site-folder";
import type { Content, SiteOptions, WrittenSite } from "./site-options";
import { updateSite } from "./update";
import { escapePlus } from "../../shared/domain/plus-in-paths";

const NOTICES = "NOTICES.txt";

/**
 * Rejects with "site.foreign-files", "site.busy", "site.newer", "site.damaged", "site.pack-missing", "site.bad-file" or
 * "site.file-error". Whenever it stops, the folder still serves its earlier version, and the next call continues.
 */
export const writeSite = (options: SiteOptions): Promise<WrittenSite> =>
    inFolder(options.out, folder => write(folder, options));

/** Rejects as `writeSite` would because of its folder, so that a command can say so before a long build. */
export const checkSiteFolder = (out: string): Promise<void> => inFolder(out, async () => undefined);

async function inFolder<T>(out: string, work: (folder: SiteFolder) => Promise<T>): Promise<T> {
    let folder: SiteFolder | undefined;
    try {
        folder = await SiteFolder.open(out);
        return await work(folder);
    } catch (thrown) {
        if ((thrown as NodeJS.ErrnoException).syscall === undefined) throw thrown;
        throw new DrydockError(
            "site.file-error",
            `The site could not be written to ${out}: ${messageOf(thrown)}.`,
            "Check that it is a folder that you may write to and that it has room. Then run the command again.",
        );
    } finally {
        folder?.close();
    }
}

async function write(folder: SiteFolder, options: SiteOptions): Promise<WrittenSite> {
    const { version, signal } = options;
    const image = await imageFiles(options);
    const page = await pageFiles({ ...options, config: { ...options.config, escapedPlus: true } }, image.id);
    if (!options.extra?.has(NOTICES))
        page.files.set(
            NOTICES,
            await licenseNotices({ image: options.image.folder, page: options.dist, packs: image.packs }),
        );
    const earlier = await forEarlierBases(folder, image, options);
    const written = await updateSite(
        folder,
        {
            about: { version, image: image.id, packs: image.packs, courses: [...(options.courses?.keys() ?? [])] },
            files: await planFiles(new Map([...page.files, ...inVm(image.files), ...(options.extra ?? [])]), {
                signal,
            }),
            forEarlier: await planFiles(new Map(inVm(earlier.files)), { signal }),
            optional: page.optional,
        },
        options,
    );
    const isKept = (id: string): boolean => `vm/bases/${id}.json` in written.site.earlier;
    return { ...written, incompleteBases: earlier.incomplete.filter(isKept) };
}

const inVm = (files: ReadonlyMap<string, Content>): [string, Content][] =>
    [...files].map(([path, content]) => [`vm/${escapePlus(path)}`, content]);

async function forEarlierBases(
    { path, previous }: SiteFolder,
    image: SiteImage,
    { earlierImages = [] }: SiteOptions,
): Promise<Completion> {
    const hasNewPack = previous && image.packs.some(name => !previous.packs.includes(name));
    const manifests = (hasNewPack ? Object.keys({ ...previous.files, ...previous.earlier }) : []).filter(
        one => one.startsWith("vm/bases/") && !image.files.has(one.slice("vm/".length)),
    );
    const files = manifests.map(one => join(path, one));
    return completeBases(files, files.length > 0 ? earlierImages : [], image.layers);
}
