/** The file that holds a running VM's disk, among the browser's private files. Checkpoints do not depend on it. */
import { secureContext } from "../../../shared/browser/secure-context";
import { browserLock } from "../../../shared/browser/browser-lock";
import { toHex } from "../../../shared/bytes/bytes";
import type { ScratchFile } from "../disk/slab-store";

/** One for all sites and profiles of an origin, so that any VM's start removes what the last one has left. */
const FOLDER = "scratch-disks";

const exclusively = browserLock(FOLDER);

const openFolder = async (): Promise<FileSystemDirectoryHandle> =>
    (await secureContext.privateFiles!()).getDirectoryHandle(FOLDER, { create: true });

/** Removes the files of VMs that have ended. */
export const removeScratchFiles = (): Promise<void> =>
    exclusively(async () => {
        const folder = await openFolder();
        // the browser refuses to remove the file of a VM that is running
        for await (const name of folder.keys()) await folder.removeEntry(name).catch(() => undefined);
    });

export async function openScratchFile(): Promise<ScratchFile> {
    // the VM before a restart may still have had its file open when this one started
    await removeScratchFiles();
    return exclusively(async () => {
        const name = toHex(crypto.getRandomValues(new Uint8Array(8)));
        return (await (await openFolder()).getFileHandle(name, { create: true })).createSyncAccessHandle();
    });
}
