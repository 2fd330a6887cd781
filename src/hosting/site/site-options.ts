/** What `writeSite` (write-site.ts) takes and returns. */
import type { BuiltImage } from "../../image/store/current-image";
import type { EmbedOrigins } from "../server/security/embedding";
import type { SiteFile } from "./site-file";

/** Text, bytes, or a file on this computer to copy. */
export type Content = string | Uint8Array | { file: string };

export interface SiteOptions {
    /** The site's folder. It is created, or updated if an earlier call wrote it. */
    out: string;
    /** Folder of the built page. */
    dist: string;
    image: BuiltImage;
    /** Folders of other images, from which the bases that the site keeps for checkpoints get the layers of new packs. */
    earlierImages?: readonly string[];
    /** Packs beyond the core. The image must have them. */
    packs: readonly string[];
    /** Of the pack apt, only these packages and what they depend on; all if left out. */
    debs?: readonly string[];
    /** Packages of the core's Python index to leave out, by normalised name. */
    withoutWheels?: readonly string[];
    /** Ids of lessons of Drydock's own course to leave out. */
    withoutLessons?: readonly string[];
    /** Prebuilt checkpoints to leave out, by their names without the hash. */
    withoutCheckpoints?: readonly string[];
    /** false leaves out the tab that loads StackBlitz's Node.js. */
    webContainers?: boolean;
    /** Origins that may embed the site, besides itself; none if left out. */
    embedOrigins?: EmbedOrigins | undefined;
    /** Courses beside Drydock's own: by id, their files by path below courses/<id>/. */
    courses?: ReadonlyMap<string, ReadonlyMap<string, Content>>;
    version: string;
    /** Further fields of config.json. */
    config?: Readonly<Record<string, unknown>>;
    /** Origins that the page may frame, for the preview. They go into config.json and into the policies. */
    previewOrigins?: readonly string[];
    /** A SCORM package opens the page and must keep a handle to it, so the header files do not isolate the page. */
    scorm?: boolean;
    /** Further files by their path in the site. They replace others of that path, and are listed, updated and pruned like them. */
    extra?: ReadonlyMap<string, Content>;
    /** Removes the files of earlier versions that have been out of use for at least this many days; 0 removes all. Those of courses go at once. */
    pruneAfterDays?: number;
    progress?: (done: number, total: number) => void;
    signal?: AbortSignal;
}

export interface Amount {
    files: number;
    bytes: number;
}

export interface WrittenSite {
    /** As written to site.json. */
    site: SiteFile;
    /** All that the site has now, earlier versions included. */
    total: Amount;
    /** What this call had to write. */
    written: Amount;
    earlier: Amount;
    pruned: Amount;
    /** Paths of header files that somebody else has written or edited. */
    leftAlone: string[];
    /** Ids of earlier bases that may lack the layers of a pack that this call has added. */
    incompleteBases: string[];
}
