/** The images that the engine holds, taken apart. */
import type { LayerChange } from "../../machine/agent/agent";
import type { DrydockError } from "../../shared/errors";
import type { Readable } from "../../shared/state/store";

/** A layer as the engine keeps it. Images with the same layer share its folder. */
export interface Layer {
    /** In the guest, with the files. */
    folder: string;
    /** Those of the layers below, the nearest first. */
    below: readonly string[];
}

export interface LayeredImage {
    id: string;
    /** Empty for an image that has lost its name to a newer one. */
    names: readonly string[];
    bytes: number;
    /** The first one at the bottom. */
    layers: readonly Layer[];
}

/** One instruction of the Dockerfile that an image was built from, or of the one before. */
export interface ImageStep {
    /** "RUN pip install flask" */
    instruction: string;
    /** What it added, without what it hid. */
    bytes: number;
    /** undefined if it changed no files, as ENV or CMD. */
    layer: Layer | undefined;
    /** How many instructions changed files in that layer. */
    together: number;
}

export interface ImagesState {
    /** Whether the engine has been read once. */
    known: boolean;
    /** Why it could not be read the last time. */
    problem: DrydockError | undefined;
    /** Those with a name first, each group the newest first. */
    images: readonly LayeredImage[];
}

/** The engine is asked only while somebody subscribes, and again when its images change. */
export interface Images extends Readable<ImagesState> {
    /** First instruction first. */
    steps(image: LayeredImage, signal: AbortSignal): Promise<readonly ImageStep[]>;
    /** The files that a layer adds, changes and hides. */
    changes(layer: Layer, signal: AbortSignal): Promise<readonly LayerChange[]>;
}
