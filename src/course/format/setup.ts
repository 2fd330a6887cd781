/** The scene of a lesson or of a step: what is done in the machine before the student begins there. */
import type { FileContent } from "./file-tree";

export interface Scene {
    /** Written first. A path in the workspace, or one that begins with a slash. */
    files: { path: string; content: FileContent }[];
    /** For `sh`, in the workspace folder, one after the other. */
    run: string[];
    /** The student is not told what was done. */
    hidden: boolean;
}
