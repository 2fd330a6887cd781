/** How the sync tells whether two versions of something are the same. */
import { sha256 } from "@noble/hashes/sha2.js";
import { encodeText, toHex } from "../../../shared/bytes/bytes";
import { versionsOf } from "../../../course/runner/progress/merge-progress";
import { hadHelp, helpUsed } from "../../../course/runner/scoring/help";
import type { TranscriptEntry } from "../../../course/runner/transcript";
import type { StoredProgress } from "../../../shared/storage/stores";

/** A workspace replaces a file's bytes and never changes them, so each version is hashed once. */
const known = new WeakMap<Uint8Array, string>();

export function fileDigest(bytes: Uint8Array): string {
    if (!known.has(bytes)) known.set(bytes, toHex(sha256(bytes).subarray(0, 16)));
    return known.get(bytes)!;
}

const sorted = (_key: string, value: unknown): unknown =>
    typeof value === "object" && value !== null && !Array.isArray(value)
        ? Object.fromEntries(Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1)))
        : value;

/** Of what the student has done. A merge also reorders a record and fills in empty fields, which does not count. */
export function progressDigest(progress: StoredProgress): string {
    const versions = versionsOf(progress).flatMap(one => {
        const { version, passed, hintsShown, solutionShown, answers, help = {}, predictions = {}, scenes = {} } = one;
        const steps = Object.keys({ ...hintsShown, ...solutionShown, ...help });
        const used = steps.map(step => [step, helpUsed(one, step)] as const).filter(([, counts]) => hadHelp(counts));
        const passes = Object.fromEntries(Object.entries(passed).map(([step, { at }]) => [step, at]));
        const parts = [passes, hintsShown, solutionShown, answers, predictions, scenes, Object.fromEntries(used)];
        return parts.some(part => Object.keys(part).length > 0) ? [[version, parts] as const] : [];
    });
    return fileDigest(encodeText(JSON.stringify(Object.fromEntries(versions), sorted)));
}

/** Not by content, because the server shortens long texts. It begins with the entry's time. */
export const entryKey = (entry: TranscriptEntry): string =>
    `${entry.at} ${entry.kind} ${entry.kind === "command" ? entry.terminal : entry.kind === "answer" ? entry.question : entry.step}`;
