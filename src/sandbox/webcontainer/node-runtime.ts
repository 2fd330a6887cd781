/** A second computer beside the guest: it has Node.js, and no Docker. */
import type { FileSystemTree } from "@webcontainer/api";

export interface Laptop {
    /** The version of its Node.js, such as "v20.19.2". */
    readonly node: string;
    /** Puts files into the folder in which programs run; a file with the same path is replaced. */
    put(files: FileSystemTree): Promise<void>;
    /**
     * Runs a program. `print` gets what it writes to its terminal, as it comes. Resolves to its exit status when all of
     * it has been printed.
     */
    run(program: string, parameters: readonly string[], print: (text: string) => void): Promise<number>;
}
