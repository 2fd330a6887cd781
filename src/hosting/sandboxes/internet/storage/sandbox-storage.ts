/**
 * Pushed images and accounts on the sandbox's own disk, where they count against its size and outlive the gateway.
 * The student can change every byte there, so what is read back is bounded and validated.
 */
import { oneAtATime } from "../../../../shared/async/exclusively";
import type { GuestFiles } from "../../../../machine/agent/agent";
import { StoredBlobs } from "../../../../sandbox/internet/hub/storage/blob-store";
import type { HubStorage } from "../../../../sandbox/internet/hub/storage/storage";
import { Disk } from "./disk";
import { DiskFiles } from "./disk-files";
import { DiskRecords } from "./disk-records";

/** Rejects with "sandboxes.storage". */
export async function sandboxStorage(files: GuestFiles): Promise<HubStorage> {
    const disk = new Disk(files);
    const records = await DiskRecords.open(disk);
    return { records, blobs: new StoredBlobs(records, await DiskFiles.open(disk)), exclusive: oneAtATime() };
}
