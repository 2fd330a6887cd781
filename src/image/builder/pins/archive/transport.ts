/**
 * Fetches files from one mirror. Where the host has apt, it does the fetching, so that its proxy, certificates and
 * credentials apply; that needs neither root nor package lists.
 */
import { spawn } from "node:child_process";
import { createWriteStream, existsSync } from "node:fs";
import { appendFile, copyFile, rm } from "node:fs/promises";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import type { ReadableStream } from "node:stream/web";
import { fileURLToPath } from "node:url";
import { messageOf } from "../../../../shared/errors";

export interface Transfer {
    /** From the mirror's root. */
    path: string;
    /** The file to write. It may be incomplete after a failure. */
    to: string;
    sha256?: string;
}

export interface Failure {
    kind: "missing" | "damaged" | "no-space" | "unreachable";
    reason: string;
}

export interface TransferContext {
    log: string;
    signal?: AbortSignal;
}

/** Resolves to the failures, by path. The caller verifies what has arrived. */
export type Transport = (
    mirror: string,
    transfers: readonly Transfer[],
    context: TransferContext,
) => Promise<Map<string, Failure>>;

const APT_HELPER = "/usr/lib/apt/apt-helper";

export const hostTransport: Transport = (mirror, ...rest) =>
    (existsSync(APT_HELPER) && !mirror.startsWith("file:") ? throughApt : throughNode)(mirror, ...rest);

/** For messages and logs that have addresses. */
export const withoutCredentials = (text: string): string => text.replace(/\/\/[^/\s]*@/g, "//");

export const throughApt: Transport = async (mirror, transfers, { log, signal }) => {
    // with a hash for each file, apt sends several requests at once
    const argv = transfers.flatMap(({ path, to, sha256 }) => [
        `${mirror}/${path}`,
        to,
        sha256 ? `SHA256:${sha256}` : "",
    ]);
    const { failed, output } = await aptHelper(["download-file", ...argv], signal);
    for (const { to } of transfers) await rm(`${to}.FAILED`, { force: true });
    signal?.throwIfAborted();
    await note(log, output);
    if (!failed) return new Map();
    const failures = new Map<string, Failure>();
    for (const [, address, reason] of output.matchAll(/^E: Failed to fetch (\S+) +(.*)/gm)) {
        const plain = address!.replace(/%2b/gi, "+").replace(/%7e/gi, "~");
        const transfer = transfers.find(({ path }) => plain.endsWith(`/${path}`));
        if (transfer) failures.set(transfer.path, { kind: kindOfAptError(reason!), reason: reason! });
    }
    if (failures.size > 0) return failures;
    const reason = /^E: (.*)/m.exec(output)?.[1] ?? "apt gave no reason";
    return new Map(transfers.map(({ path }) => [path, { kind: kindOfAptError(reason), reason }]));
};

/** Resolves once apt has ended, also after an abort. */
function aptHelper(argv: readonly string[], signal?: AbortSignal): Promise<{ failed: boolean; output: string }> {
    return new Promise(resolve => {
        // under root, apt would otherwise fetch as the user _apt, who cannot write to the cache
        const child = spawn(APT_HELPER, ["-q", "-o", "APT::Sandbox::User=root", ...argv], {
            env: { ...process.env, LC_ALL: "C", LANGUAGE: "C" },
            stdio: ["ignore", "pipe", "pipe"],
            signal,
        });
        const output = { stdout: "", stderr: "" };
        for (const name of ["stdout", "stderr"] as const)
            child[name].on("data", (data: Buffer) => (output[name] += data.toString()));
        child.on("error", thrown => (output.stderr += `E: ${thrown.message}\n`));
        child.on("close", code => resolve({ failed: code !== 0, output: output.stdout + output.stderr }));
    });
}

/** On a full disk, the failure of the download says more than that of the log. */
const note = (log: string, text: string): Promise<void> =>
    appendFile(log, withoutCredentials(text)).catch((thrown: NodeJS.ErrnoException) => {
        if (thrown.code !== "ENOSPC") throw thrown;
    });

function kindOfAptError(reason: string): Failure["kind"] {
    if (/^(404|410)\b/.test(reason)) return "missing";
    if (/No space left|quota exceeded/.test(reason)) return "no-space";
    return /Hash Sum mismatch|unexpected size/.test(reason) ? "damaged" : "unreachable";
}

/** A connection that breaks is tried again at once. */
const ATTEMPTS = 3;

export const throughNode: Transport = async (mirror, transfers, { log, signal }) => {
    const failures = new Map<string, Failure>();
    let hopeless: Failure | undefined;
    for (const { path, to } of transfers) {
        let failure = hopeless;
        for (let attempt = 1; !hopeless; attempt++) {
            failure = await fetchFile(`${mirror}/${path}`, to, signal);
            if (failure === undefined || failure.kind === "missing") break;
            // the other files would only wait for the same timeouts
            if (failure.kind === "no-space" || attempt === ATTEMPTS) hopeless = failure;
        }
        if (failure) failures.set(path, failure);
        await note(log, `${mirror}/${path}: ${failure?.reason ?? "fetched"}\n`);
    }
    return failures;
};

async function fetchFile(address: string, to: string, signal?: AbortSignal): Promise<Failure | undefined> {
    try {
        // some servers read a plus sign in a path as a space
        const url = new URL(address.replace(/[^/]*\/[^/]*$/, end => end.replaceAll("+", "%2B")));
        if (url.protocol === "file:") {
            if (!existsSync(url)) return { kind: "missing", reason: "no such file" };
            await copyFile(fileURLToPath(url), to);
            return undefined;
        }
        const headers = new Headers({ "Accept-Encoding": "identity" });
        if (url.username) {
            const credentials = decodeURIComponent(`${url.username}:${url.password}`);
            headers.set("Authorization", `Basic ${Buffer.from(credentials).toString("base64")}`);
            url.username = url.password = "";
        }
        const response = await fetch(url, { headers, signal });
        if (!response.ok || !response.body) {
            await response.body?.cancel();
            const kind = [404, 410].includes(response.status) ? "missing" : "unreachable";
            return { kind, reason: `${response.status} ${response.statusText}`.trim() };
        }
        await pipeline(Readable.fromWeb(response.body as ReadableStream), createWriteStream(to), { signal });
        return undefined;
    } catch (thrown) {
        signal?.throwIfAborted();
        const { code, cause } = thrown as NodeJS.ErrnoException;
        const reason = messageOf(cause ?? thrown) || messageOf(thrown);
        return { kind: code === "ENOSPC" || code === "EDQUOT" ? "no-space" : "unreachable", reason };
    }
}
