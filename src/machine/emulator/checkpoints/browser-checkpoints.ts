import { noPointStorage } from "../../errors";
import { openBrowserFiles } from "./browser-files";
import { PointStore } from "./checkpoint-store";

/** The points in this browser. Rejects with "point.no-storage" where it stores nothing. */
export async function openPoints(): Promise<PointStore> {
    try {
        return new PointStore(await openBrowserFiles());
    } catch (thrown) {
        throw noPointStorage(thrown);
    }
}
