/** The built page (dist/), which Vite rebuilds when its sources have changed. */
import { spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { constants, setPriority, tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { DrydockError } from "../../shared/errors";
import { handBack } from "../../shared/node/hand-back";
import { PACKING, packFolder } from "../../shared/node/file-serving/packed-files";
import { isCheckout, root } from "../../shared/node/project";
import { delay } from "../../shared/async/abort";
import { folderId, tryLock, type ProcessLock } from "../../shared/process-locks/process-lock";
import { writeManual } from "./manual/write-manual";

const sources = ["src", "lessons", "static", "vite.config.ts", "package-lock.json"];
const mark = join(root, "dist", ".built-from");

/** Milliseconds between attempts to take the lock. */
const POLL = 200;
/** A holder that only compares the fingerprint is done sooner. */
const SILENT_ATTEMPTS = 25;

function fingerprint(): string {
    const hash = createHash("sha256");
    const visit = (path: string): void => {
        if (path === "lessons/passes.json") return; // `solve --record` writes it while the page is served
        const full = join(root, path);
        if (statSync(full).isDirectory()) for (const name of readdirSync(full).sort()) visit(`${path}/${name}`);
        else hash.update(`${path}\0`).update(readFileSync(full));
    };
    for (const path of sources) visit(path);
    return hash.digest("hex");
}

interface PageOptions {
    lowPriority?: boolean;
    /** Ends Vite. */
    signal?: AbortSignal;
}

/**
 * Builds `dist/` unless it was built from exactly these sources, or came with the installed package. Rejects with
 * "page.build-failed" or "page.missing".
 */
export async function ensurePage(options: PageOptions = {}): Promise<string> {
    const folder = join(root, "dist");
    if (!isCheckout) {
        if (existsSync(mark)) return folder;
        throw new DrydockError(
            "page.missing",
            "This package was made without its page.",
            "Pack or install it again without --ignore-scripts: its `prepare` script builds the page.",
        );
    }
    // Vite empties the folder first, so a second build would delete the files of the first.
    const lock = await lockPage(options.signal);
    try {
        const wanted = fingerprint();
        if (!existsSync(mark) || readFileSync(mark, "utf8") !== wanted) await build(folder, wanted, options);
        await writeManual(folder);
        return folder;
    } finally {
        lock.close();
    }
}

async function lockPage(signal: AbortSignal | undefined): Promise<ProcessLock> {
    const name = `page-${await folderId(root)}`;
    for (let attempt = 1; ; attempt++) {
        const lock = await tryLock(name, join(tmpdir(), `drydock-${name}.lock`));
        if (lock) return lock;
        if (attempt === SILENT_ATTEMPTS) console.error("Waiting for another build of the page ...");
        await delay(POLL, signal);
    }
}

async function build(folder: string, wanted: string, { lowPriority, signal }: PageOptions): Promise<void> {
    console.error("Building the page ...");
    // Vitest's variables would turn this into a build for tests, with Svelte's server half, which cannot mount
    // anything.
    const env = Object.fromEntries(
        Object.entries(process.env).filter(
            ([name]) => !name.startsWith("VITEST") && name !== "NODE_ENV" && name !== "TEST",
        ),
    );
    const vite = spawn(process.execPath, [join(root, "node_modules/vite/bin/vite.js"), "build", "--logLevel", "warn"], {
        cwd: root,
        env,
        stdio: ["ignore", "pipe", "pipe"],
        signal,
    });
    // through the console, where a progress view makes room for it; standard output may belong to --json
    for (const input of [vite.stdout, vite.stderr]) createInterface({ input }).on("line", line => console.error(line));
    if (lowPriority && vite.pid !== undefined) setPriority(vite.pid, constants.priority.PRIORITY_LOW);
    const [status] = (await once(vite, "close")) as [number | null];
    if (status !== 0)
        throw new DrydockError(
            "page.build-failed",
            "Vite could not build the page. Its message is above.",
            "Run `npm run build` to see only that message.",
        );
    await packFolder(folder, PACKING.page);
    writeFileSync(mark, wanted);
    await handBack(folder);
}
