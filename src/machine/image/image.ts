/**
 * A built VM image: a folder whose `image.json` names every other file by its content. `vm-images` builds it; the
 * machine reads it, over HTTP in the browser and from disk under Node.
 */
import type { ModuleSummary } from "../cpu/linking/summary";

/**
 * A file of the image. `path` is relative to `image.json`; it names the content, so the file may be cached for ever.
 */
export interface ImageFile {
    path: string;
    /** Bytes as stored (compressed if the name ends in .zst). */
    bytes: number;
    /** sha256 of the stored bytes, hex. */
    sha256: string;
}

/** A WebAssembly module. A site also has it in gzip, for hosts that do not compress their responses. */
export interface WasmFile extends ImageFile {
    gzip?: ImageFile;
}

/** Chunks of the disk that a site need not have: see disk/left-out.ts. */
export interface LeftOutChunks {
    /** Of chunk numbers: the first, and how many. */
    ranges: [number, number][];
    /** The blocks in them that are no file's content, each after its number; deflated. */
    blocks: ImageFile;
}

/** Code that the build has compiled ahead of time: see docs/reference/linked-modules.md. */
export interface ShippedModule extends ModuleSummary {
    name: string;
    /** See shipped-module.ts. */
    file: ImageFile;
    /** The size of each frame in the file. */
    frames: number[];
    /** The version of the CPU that it fits. */
    cpu: string;
    /** A lesson with an image of these repositories loads it before its programs run. */
    images: string[];
    /** The pack that has its programs. */
    pack: string;
}

/** The format of image.json and of the files it names. */
export const IMAGE_FORMAT = 2;

export interface ImageManifest {
    format: typeof IMAGE_FORMAT;
    /** Identifies the base together with its packs. Checkpoints depend on the base alone: see base.ts. */
    id: string;
    /** v86's two files. Without `cpu`, as in releases up to 1.1, v86's own 32-bit CPU runs the guest. */
    emulator: { version: string; module: ImageFile; wasm: WasmFile; cpu?: "x86-64" };
    /** Only v86's own CPU boots through a BIOS. */
    bios?: ImageFile;
    vgaBios?: ImageFile;
    kernel: ImageFile;
    /** The kernel that releases up to 1.1 compiled has none. */
    initrd?: ImageFile;
    commandLine: string;
    disk: {
        /** Size of the disk in bytes, a multiple of `chunkBytes`. */
        bytes: number;
        chunkBytes: number;
        /**
         * The chunk table: for each chunk 16 bytes, the first half of the sha256 of its uncompressed content; sixteen
         * zero bytes mean that the chunk is all zeros and has no file. The chunk with hash h is `disk/<hh>/<h in
         * hex>.zst`.
         */
        table: ImageFile;
        /** Numbers of the chunks that the common commands read, in order of first use. */
        prefetch: number[];
        leftOut?: LeftOutChunks;
    };
    /**
     * `file`: one zstd frame. `raw`: what it unpacks to (saved-state.ts); its sha256 names the unpacked state that a
     * browser keeps. `memory` in MB.
     */
    snapshot: { file: ImageFile; raw: { bytes: number; sha256: string }; memory: number };
    /** Container images already in the engine's store. */
    preloaded: { ref: string; digest: string; bytes: number; contents: string }[];
    /** Lists of the content that the page answers from, each in the same folder as the files it lists. */
    internet: {
        /** wheels */ python: ImageFile;
        /** more wheels; absent in images of earlier releases */ pip?: ImageFile;
        /** .deb files */ debian: ImageFile;
        /** npm's tarballs */ node: ImageFile;
        /** Go modules */ go: ImageFile;
        /** conda's packages; absent in images of earlier releases */ conda?: ImageFile;
        /** Docker Hub's images */ hub: ImageFile;
    };
    /** The packs that it has, each with a hash of its content. An image from before there were packs has them all. */
    packs?: { name: string; id: string; bytes: number }[];
    /** They fit any base, as far as it has the same programs. */
    modules?: ShippedModule[];
    /** When the base was built. */
    builtAt: string;
    /** Where clusters run, if the image has it: see bare-base.ts. Its files are in the same folders. */
    bareBase?: BaseManifest;
}

/** The fields that describe a base. */
export type BaseManifest = Omit<ImageManifest, "id" | "internet" | "packs" | "modules" | "bareBase">;

/** Where an image's files come from. */
export interface ImageSource {
    /**
     * Absolute address of the folder that holds `image.json`, ending in "/": http(s): in the browser, file: under Node.
     */
    readonly base: string;
}
