/** Reads a course's frozen files, and checks each part against the lockfile. */
import { adviceFor } from "../../../shared/advice";
import { decodeText, readAll, type Bytes } from "../../../shared/bytes/bytes";
import { DrydockError } from "../../../shared/errors";
import { FROZEN_LOCK, frozenPartPath } from "../../../shared/domain/frozen-paths";
import { msg, type Message } from "../../../shared/i18n/message";
import { digestOf } from "../hub/digest";
import type { Bundle } from "../internet";
import { isMissing, type MirrorFile } from "../mirror/mirror";
import { parseLock, sizeOf, type FrozenPart, type FrozenProject } from "./lock";

export interface FrozenCourse {
    projects: readonly FrozenProject[];
    /** By their paths below the course. */
    files: Bundle;
}

/** `shown`: the course for messages. Rejects as `files` and `parseLock` do. */
export async function openFrozenCourse(files: Bundle, shown: string): Promise<FrozenCourse> {
    const text = decodeText(await readAll((await files.open(FROZEN_LOCK)).body));
    return { projects: parseLock(text, `${shown}/${FROZEN_LOCK}`), files };
}

/** Rejects with "frozen.bad-file", and as `files` does when it cannot be reached. */
export async function readPart(files: Bundle, { sha256 }: FrozenPart, signal?: AbortSignal): Promise<Bytes> {
    const path = frozenPartPath(sha256);
    const bad = (message: Message) =>
        new DrydockError(
            "frozen.bad-file",
            message,
            adviceFor({
                page: msg(
                    "The course's author can restore it, or run `bundle add project` again. Then reload the page.",
                ),
                commandLine: "Restore it, or run `bundle add project` again.",
            }),
        );
    const { body } = await files.open(path, signal).catch((thrown: unknown) => {
        throw isMissing(thrown) ? bad(msg("The course's file {path} is missing.", { path })) : thrown;
    });
    const content = await readAll(body);
    if (digestOf(content) !== `sha256:${sha256}`)
        throw bad(
            msg("The course's file {path} does not have the hash that {lockfile} states.", {
                path,
                lockfile: FROZEN_LOCK,
            }),
        );
    return content;
}

/** Rejects as `readPart` does if the first part is bad, so that the guest gets a message. A later one fails the stream. */
export async function openParts(
    files: Bundle,
    parts: readonly FrozenPart[],
    signal?: AbortSignal,
): Promise<MirrorFile> {
    const [first, ...left] = parts;
    const start = first && (await readPart(files, first, signal));
    const body = new ReadableStream<Bytes>(
        {
            start: controller => start && controller.enqueue(start),
            async pull(controller) {
                const next = left.shift();
                if (next) controller.enqueue(await readPart(files, next, signal));
                else controller.close();
            },
        },
        { highWaterMark: 0 },
    );
    return { bytes: sizeOf(parts), body };
}
