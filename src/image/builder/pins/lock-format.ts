import * as v from "valibot";
import { DrydockError } from "../../../shared/errors";

const newer = v.object({ format: v.pipe(v.number(), v.gtValue(1)) });

/** Throws "image.lock-newer" for a lock file of a later release, so that nobody is advised to write it again. */
export function refuseNewerLock(path: string, content: unknown): void {
    if (!v.is(newer, content)) return;
    throw new DrydockError(
        "image.lock-newer",
        `${path} is in format ${content.format}, which needs a newer Drydock.`,
        "Update Drydock. The file has not been changed.",
    );
}
