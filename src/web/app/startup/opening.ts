import type { CourseStart, MachineNeeds } from "../../../course/format/lesson-address";
import type { KeptPoints } from "../../../machine/checkpoints";
import type { Machine, StartFrom } from "../../../machine/machine";
import type { FetchFile } from "../courses/lessons";
import type { Starting } from "./starting";

/** What the first script has started, before anything here was loaded. */
export interface Opening {
    /** Address of the image's folder, ending in "/". */
    base: string;
    /** From the address. With it, the guest runs on the server, and the emulator is not used. */
    nativeSecret?: string | undefined;
    createMachine(needs: MachineNeeds, from?: StartFrom): Machine;
    openPoints(): Promise<KeptPoints>;
    /** undefined: another tab may hold the lesson. */
    first: Promise<Starting | undefined>;
    /** The needs that this machine was made for. */
    needs: MachineNeeds;
    start: CourseStart;
    fetchFile: FetchFile;
    /**
     * The lesson that the address names, else the first; undefined if the student chooses on the start page, and where
     * there is no lesson.
     */
    lesson: string | undefined;
    /** The lesson's file, already requested. */
    content: Promise<Response> | undefined;
    step: string | undefined;
    /** The server's config.json, already requested. */
    config: Promise<Response>;
    /** The entry chunk reloads at once for a link's or the studio's address. Call this when there is work to save first. */
    stopReloading(): void;
}
