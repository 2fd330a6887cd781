/** Sends what has changed in a lesson since the server last confirmed it. */
import * as v from "valibot";
import { encodeText, toBase64 } from "../../../shared/bytes/bytes";
import { DrydockError } from "../../../shared/errors";
import { msg, sentences, type Translatable } from "../../../shared/i18n/message";
import { storedText } from "../../../shared/i18n/stored-text";
import { fitRecording } from "../fit-recording";
import { LIMITS } from "../limits";
import { isTemporary } from "../refusals";
import { entrySchema, filePath } from "../work";
import { entryKey, fileDigest, progressDigest } from "./digests";
import type { Exchange } from "./exchange";
import type { Agreed } from "./ledger";

export interface Pushed {
    /** The server has work from another computer, which `pull` brings here. */
    diverged: boolean;
    /** Something that the server did not take. The rest is saved. */
    refusal?: DrydockError | undefined;
}

/** Leaves room in a request for the progress and the JSON around the items. */
const BATCH_BYTES = LIMITS.saveBytes - 2 * LIMITS.progressBytes;

/** Of one file, while no response arrives. */
const UNCONFIRMED_KEPT = 50;

/** Whether an error concerns all of a student's requests, not only the one that got it. */
export const stopsEverything = ({ code }: DrydockError): boolean =>
    isTemporary(code) || ["class.signed-out", "class.other-class", "class.foreign"].includes(code);

function batches<T>(items: readonly T[], count: number, sizeOf: (item: T) => number): T[][] {
    const all: T[][] = [];
    let bytes = 0;
    for (const item of items) {
        const size = sizeOf(item);
        const last = all.at(-1);
        const fits = last !== undefined && last.length < count && bytes + size <= BATCH_BYTES;
        if (fits) last.push(item);
        else all.push([item]);
        bytes = fits ? bytes + size : size;
    }
    return all;
}

/** A proxy may allow less than the server. Halves a batch that is too large, and skips an item that is too large alone. */
async function sendEach<T>(
    all: readonly T[][],
    send: (batch: T[]) => Promise<void>,
    skip: (error: DrydockError, item: T | undefined) => void,
): Promise<void> {
    for (const batch of all) {
        try {
            await send(batch);
        } catch (thrown) {
            if (!(thrown instanceof DrydockError) || thrown.code !== "class.too-large") throw thrown;
            const half = batch.length >> 1;
            if (half === 0) skip(thrown, batch[0]);
            else await sendEach([batch.slice(0, half), batch.slice(half)], send, skip);
        }
    }
}

/** Rejects with an error that `stopsEverything`, a store's error or the signal's reason. */
export async function push(exchange: Exchange): Promise<Pushed> {
    const agreed = await exchange.ledger.read(exchange.work.lesson);
    const pushed: Pushed = { diverged: false };
    // results first: the board is waiting for them
    for (const part of [pushResults, pushReports, pushFiles, pushRecordings]) {
        try {
            await part(exchange, agreed, pushed);
        } catch (thrown) {
            if (!isRefusal(thrown)) throw thrown;
            pushed.refusal ??= thrown;
        }
    }
    return pushed;
}

const isRefusal = (thrown: unknown): thrown is DrydockError =>
    thrown instanceof DrydockError && thrown.code.startsWith("class.") && !stopsEverything(thrown);

async function pushResults({ client, ledger, work, signal }: Exchange, agreed: Agreed, pushed: Pushed): Promise<void> {
    const { lesson } = work;
    const entries = (await work.entries())
        .filter(entry => !agreed.entries.has(entryKey(entry)))
        .map(entry => v.safeParse(entrySchema, entry))
        .flatMap(parsed => (parsed.success ? [parsed.output] : []));
    const [first = [], ...more] = batches(
        entries,
        LIMITS.entriesPerRequest,
        entry => encodeText(JSON.stringify(entry)).byteLength,
    );
    const progress = await work.progress();
    const digest = progress && progressDigest(progress);
    const base = agreed.progress?.revision ?? null;
    let change = progress && digest !== agreed.progress?.digest ? { progress, base } : undefined;
    pushed.diverged ||= !change && agreed.progress?.revision === null;
    const send = async (transcript: typeof entries): Promise<void> => {
        const { progress: saved } = await client.call("save", { lesson, progress: change, transcript }, signal);
        const isSame = saved !== null && progressDigest(saved.progress) === digest;
        await ledger.update(lesson, now => {
            if (saved) now.progress = { digest: digest!, revision: isSame ? saved.revision : null };
            for (const entry of transcript) now.entries.add(entryKey(entry));
        });
        pushed.diverged ||= saved !== null && !isSame;
        change = undefined;
    };
    if (change || first.length > 0) await sendEach([first, ...more], send, error => (pushed.refusal ??= error));
}

async function pushReports({ client, ledger, work, signal }: Exchange, { reports }: Agreed): Promise<void> {
    for (const report of reports) {
        await client.call("report", report, signal);
        await ledger.update(work.lesson, now => void (now.reports = now.reports.filter(({ id }) => id !== report.id)));
    }
}

async function pushFiles({ client, ledger, work, signal }: Exchange, agreed: Agreed, pushed: Pushed): Promise<void> {
    const { lesson } = work;
    const files = await work.files();
    if (!files) return;
    // deletions come first, since they make room in the quota
    const changes = [...new Set([...agreed.files.keys(), ...agreed.unconfirmed.keys(), ...files.keys()])]
        .filter(path => files.get(path) || !files.has(path))
        .map(path => ({ path, bytes: files.get(path), digest: files.get(path) && fileDigest(files.get(path)!) }))
        .filter(({ path, digest }) => digest !== agreed.files.get(path)?.digest || agreed.unconfirmed.has(path))
        .sort((one, other) => Number(one.bytes !== undefined) - Number(other.bytes !== undefined));
    const unnamable = changes.find(({ path }) => !v.is(filePath, path));
    if (unnamable) pushed.refusal ??= fileRefused(unnamable.path, msg("Its path is too long."));
    const sizeOf = ({ path, bytes }: (typeof changes)[number]) => 200 + 6 * path.length + 1.34 * (bytes?.length ?? 0);
    const sendable = changes.filter(({ path }) => v.is(filePath, path));
    const send = async (batch: typeof sendable): Promise<void> => {
        await ledger.update(lesson, ({ unconfirmed }) => {
            for (const { path, digest = "" } of batch)
                unconfirmed.set(path, [...new Set(unconfirmed.get(path)).add(digest)].slice(-UNCONFIRMED_KEPT));
        });
        const sent = batch.map(({ path, bytes }) => ({
            path,
            content: bytes ? toBase64(bytes) : null,
            base: agreed.files.get(path)?.revision ?? null,
        }));
        const { files: outcomes } = await client.call("save", { lesson, files: sent }, signal);
        await ledger.update(lesson, now => {
            for (const [index, outcome] of outcomes.entries()) {
                const { path, digest } = batch[index]!;
                if (outcome.status === "conflict") continue;
                now.unconfirmed.delete(path);
                if (outcome.status === "refused") continue;
                if (outcome.revision === null || digest === undefined) now.files.delete(path);
                else now.files.set(path, { revision: outcome.revision, digest });
            }
        });
        pushed.diverged ||= outcomes.some(({ status }) => status === "conflict");
        const refused = outcomes.find(outcome => outcome.status === "refused");
        if (refused) pushed.refusal ??= fileRefused(refused.path, storedText(refused.text, refused.reason));
    };
    await sendEach(batches(sendable, LIMITS.filesPerRequest, sizeOf), send, ({ texts: { message, advice } }, file) => {
        pushed.refusal ??= fileRefused(file!.path, message, advice);
    });
}

async function pushRecordings(
    { client, ledger, work, signal }: Exchange,
    agreed: Agreed,
    pushed: Pushed,
): Promise<void> {
    const { lesson } = work;
    for (const recording of await work.recordings()) {
        const key = [recording.events[0]?.at, recording.events.at(-1)?.at, recording.events.length].join(" ");
        if (agreed.recordings.has(key)) continue;
        const send = async (): Promise<void> => {
            await client.call("recording", { lesson, recording: fitRecording(recording) }, signal);
            await ledger.update(lesson, now => void now.recordings.add(key));
        };
        await sendEach([[recording]], send, error => (pushed.refusal ??= error));
    }
}

const fileRefused = (
    path: string,
    reason: Translatable,
    advice: Translatable = msg("The file stays in this browser."),
): DrydockError =>
    new DrydockError(
        "class.file-refused",
        sentences(msg('The class server did not save "{path}".', { path }), reason),
        advice,
    );
