/** What stages need to know about Debian's archive. The code that reaches it is in ./archive, and is no part of their keys. */
export const SUITE = "trixie";
export const ARCHITECTURE = "amd64";

export type Versions = Record<string, string>;

/** A file of the archive. */
export interface ArchiveFile {
    /** From the mirror's root: "pool/main/a/apt/apt_3.0.4_amd64.deb". */
    path: string;
    bytes: number;
    sha256: string;
}

/**
 * Every download is verified, and rejects with "image.version-gone", "image.mirror-unreachable",
 * "image.download-damaged", "image.no-space" or "image.no-mirror".
 */
export interface Debian {
    /** The paths of these packages' .deb files in the cache, in the same order. Callers must not change the files. */
    files(versions: Versions): Promise<string[]>;
    /** Copies the .deb files of exactly these versions to `folder`. */
    download(versions: Versions, folder: string): Promise<void>;
    /** The mirror's signed lists, which only pinning needs. `suite`: SUITE when left out. */
    lists(suite?: string): Promise<SuiteLists>;
}

export interface SuiteLists {
    /** The newest version of each package. */
    packages: ReadonlyMap<string, DebianPackage>;
    /** The versions of a source package, the current one first. */
    sources(name: string): Promise<SourcePackage[]>;
    /** Downloads files that the lists name to `folder`, and keeps no copy in the cache. */
    fetch(files: readonly ArchiveFile[], folder: string): Promise<void>;
}

export interface DebianPackage {
    version: string;
    file: ArchiveFile;
    /** Part of the smallest system: Essential, or of Priority required. */
    required: boolean;
    /** Its paragraph of the list. */
    stanza: string;
}

export interface SourcePackage {
    version: string;
    files: ArchiveFile[];
}
