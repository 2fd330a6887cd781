import pLimit from "p-limit";
import type { Versions } from "../pins/debian";
import type { Stage } from "../stage-runner/stage";

/** What is known about an image before it is built. */
export interface PlannedImage {
    /** In vm-images/hub. */
    folder: string;
    /** Hash of that folder. */
    files: string;
    /** All its names, the main one first. */
    refs: readonly string[];
    version: string | undefined;
    /** What the lock pins for it, beyond its parent's packages. */
    packages: Versions | undefined;
    /** Whether every VM image has it, so that the first start waits for it. */
    core: boolean;
    /** The name after FROM; undefined for "scratch". */
    parent: string | undefined;
    /** The stages of the images below it, the parent's last. Each has only its own layer. */
    below: readonly Stage[];
}

/** Two at a time: a build waits sometimes for the disk, sometimes for a processor. */
export const imageTurn = pLimit(2);
