/** Where points are stored: few files, each written and read as a whole. */
import type { Bytes } from "../../../shared/bytes/bytes";
import type { Exclusively } from "../../../shared/async/exclusively";

export interface PointFiles {
    /** Names, with sizes in bytes. Includes files that a crash has left incomplete. */
    list(): Promise<Map<string, number>>;
    read(name: string): Promise<Bytes | undefined>;
    /**
     * When this resolves, the file outlives the end of the browser, and of the computer where the browser allows it.
     * Rejects with a "QuotaExceededError" if there is no room. An existing file changes as a whole or not at all. A new
     * one may be there in part if this rejects, or if the page or the computer ends meanwhile.
     */
    write(name: string, bytes: Bytes): Promise<void>;
    /** Harmless if there is no such file. */
    remove(name: string): Promise<void>;
    /**
     * One lock for everyone who changes these files, in any tab or thread. Until its record is written, the files of a
     * new point look like leftovers, which anyone else would clear away.
     */
    readonly exclusively: Exclusively;
}
