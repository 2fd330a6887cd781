/** A folder of sources, with one folder for each. Whatever SHA256SUMS lists is complete, so a later run continues. */
import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { mkdir, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { join, relative } from "node:path";
import { DrydockError, messageOf } from "../../../shared/errors";
import { renameWithRetry } from "../../../shared/node/rename-with-retry";

export interface Source {
    /** Below the collection: "debian/bash_5.2.37-2". */
    folder: string;
    /** Fills a folder, in which an interrupted call may have left files. Rejects unless it has verified them. */
    fetch(into: string): Promise<void>;
}

export interface Collected {
    /** Folders, as in `Source`. */
    fetched: string[];
    present: string[];
    missing: { folder: string; why: string }[];
}

const SUMS = "SHA256SUMS";
const MISSING = "MISSING.txt";

/** Rejects with "sources.not-empty" if `out` holds something else; a source that fails is only reported. */
export async function openCollection(out: string): Promise<void> {
    await mkdir(out, { recursive: true });
    const names = await readdir(out);
    if (names.includes(SUMS)) return;
    if (names.length > 0)
        throw new DrydockError(
            "sources.not-empty",
            `${out} is not empty, and holds no sources from an earlier run.`,
            "Name a new or empty folder.",
        );
    await writeFile(join(out, SUMS), "");
}

/** `out`: as `openCollection` left it. `tell` gets a line for each source that is fetched. */
export async function collect(
    out: string,
    sources: readonly Source[],
    tell: (line: string) => void,
): Promise<Collected> {
    const lines = (await readFile(join(out, SUMS), "utf8")).split("\n");
    let sums = lines.filter(line => line !== "");
    const collected: Collected = { fetched: [], present: [], missing: [] };
    for (const [index, { folder, fetch }] of sources.entries()) {
        const isOwn = (line: string) => line.includes(`  ${folder}/`);
        const recorded = sums.filter(isOwn).join();
        if (recorded !== "" && recorded === (await sumsOf(out, folder).catch(() => [])).join()) {
            collected.present.push(folder);
            continue;
        }
        tell(`[${index + 1}/${sources.length}] ${folder}`);
        const [path, part] = [join(out, folder), join(out, `${folder}.part`)];
        sums = sums.filter(line => !isOwn(line));
        try {
            await mkdir(part, { recursive: true });
            await fetch(part);
            if ((await readdir(part)).length === 0) throw new Error("nothing was downloaded");
            await rm(path, { recursive: true, force: true });
            await renameWithRetry(part, path);
            sums.push(...(await sumsOf(out, folder)));
            collected.fetched.push(folder);
        } catch (thrown) {
            if ((thrown as NodeJS.ErrnoException).code === "ENOSPC") throw noSpace(out, thrown);
            collected.missing.push({ folder, why: messageOf(thrown) });
            if ((await readdir(part).catch(() => [])).length === 0) await rm(part, { recursive: true, force: true });
        }
        await writeFile(join(out, `${SUMS}.part`), sums.map(line => `${line}\n`).join(""));
        await renameWithRetry(join(out, `${SUMS}.part`), join(out, SUMS));
    }
    return collected;
}

/** MISSING.txt exists only while something is missing. */
export async function noteMissing(out: string, missing: Collected["missing"]): Promise<void> {
    if (missing.length === 0) return rm(join(out, MISSING), { force: true });
    await writeFile(join(out, MISSING), missing.map(({ folder, why }) => `${folder}: ${why}\n`).join(""));
}

/** Lines as sha256sum prints them. */
async function sumsOf(out: string, folder: string): Promise<string[]> {
    const entries = await readdir(join(out, folder), { recursive: true, withFileTypes: true });
    const paths = entries.filter(entry => entry.isFile()).map(entry => join(entry.parentPath, entry.name));
    const lines: string[] = [];
    for (const path of paths.sort())
        lines.push(`${(await hashFile(path, "sha256")).toString("hex")}  ${relative(out, path).replaceAll("\\", "/")}`);
    return lines;
}

export async function hashFile(path: string, algorithm: "sha256" | "sha512"): Promise<Buffer> {
    const hash = createHash(algorithm);
    for await (const chunk of createReadStream(path) as AsyncIterable<Buffer>) hash.update(chunk);
    return hash.digest();
}

const noSpace = (out: string, cause: unknown): DrydockError =>
    new DrydockError("sources.no-space", `There is no space left in ${out}.`, "Free some, then run this again.", {
        cause,
    });
