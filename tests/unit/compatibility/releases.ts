/** The fixtures of each release; see README.md. */
import "fake-indexeddb/auto";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { IDBFactory } from "fake-indexeddb";
import { fromJson, restoreDatabases, type BrowserDump } from "./databases";

const fixtures = join(import.meta.dirname, "fixtures");

export const fixture = (release: string, name: string): string => join(fixtures, release, name);

/** Throws if there is none, so that a lost fixture does not silently remove its tests. */
export function releasesWith(name: string): string[] {
    const found = readdirSync(fixtures).filter(release => existsSync(fixture(release, name)));
    if (found.length === 0) throw new Error(`No release has the fixture ${name}.`);
    return found;
}

export const browserOf = (release: string): BrowserDump =>
    fromJson(readFileSync(fixture(release, "browser.json"), "utf8"));

/** Replaces the browser's databases by those of `dump`. */
export async function visit(dump: BrowserDump): Promise<void> {
    globalThis.indexedDB = new IDBFactory();
    await restoreDatabases(dump.databases);
}
