/** What to tell the user when files of Debian's archive did not arrive. */
import { posix } from "node:path";
import { DrydockError } from "../../../../shared/errors";
import type { ArchiveFile } from "../debian";
import { withoutCredentials, type Failure } from "./transport";

export interface Attempt extends Failure {
    file: ArchiveFile;
    mirror: string;
}

const SHOWN = 12;

/** `gone`: a line for each package or file. */
export function versionGone(gone: readonly string[]): DrydockError {
    const shown = gone.slice(0, SHOWN);
    if (gone.length > SHOWN) shown.push(`and ${gone.length - SHOWN} more`);
    return new DrydockError(
        "image.version-gone",
        `The Debian mirror no longer has ${gone.length} of the pinned package versions:\n  ${shown.join("\n  ")}`,
        "Build without --locked to use the current versions: Debian replaces packages in its point releases. To keep the pinned ones, set DRYDOCK_DEBIAN_MIRROR to Debian's snapshot archive, with {date} in the place of the time. To pin the current ones for everybody, run `npm run drydock -- image lock` and look at the changes in vm-images/image.lock.json. To pin a package of the bundle again, run `npm run drydock -- bundle add deb <name>`.",
    );
}

const noSpace = (folder: string): DrydockError =>
    new DrydockError(
        "image.no-space",
        `The disk of ${folder} has no room for Debian's packages.`,
        "Free some space there, for example with `npm run drydock -- image prune`, or set DRYDOCK_CACHE to a folder on a larger disk. The next run keeps what has been downloaded.",
    );

export async function downloadError(
    attempts: readonly Attempt[],
    folder: string,
    { log, isMirror }: { log: string; isMirror(mirror: string): Promise<boolean> },
): Promise<DrydockError> {
    const ofKind = (kind: Failure["kind"]) => attempts.filter(attempt => attempt.kind === kind);
    const nameOf = ({ file }: Attempt) => posix.basename(file.path);
    if (ofKind("no-space").length > 0) return noSpace(folder);
    const [damaged] = ofKind("damaged");
    if (damaged)
        return new DrydockError(
            "image.download-damaged",
            `${nameOf(damaged)} from ${withoutCredentials(damaged.mirror)} does not have the expected SHA-256, and was discarded.`,
            "Run the command again. If it happens again, the mirror or a proxy changes files: set another mirror with DRYDOCK_DEBIAN_MIRROR.",
        );
    // a mistyped address lacks every file too, and must not lead to new pins
    const gone = new Set<string>();
    for (const attempt of ofKind("missing")) if (await isMirror(attempt.mirror)) gone.add(nameOf(attempt));
    if (gone.size > 0) return versionGone([...gone].sort());
    const byMirror = new Map(attempts.map(attempt => [attempt.mirror, attempt]));
    const lines = [...byMirror.values()].map(
        one => `The Debian mirror ${withoutCredentials(one.mirror)} did not provide ${nameOf(one)}: ${one.reason}`,
    );
    return new DrydockError("image.mirror-unreachable", lines.join("\n"), unreachableAdvice(log));
}

export const unreachableAdvice = (log: string): string =>
    `Check the network and the mirror, or set another with DRYDOCK_DEBIAN_MIRROR. The next run keeps what has been downloaded. The full log: ${log}`;
