/** What each release stored in the browser. Without Node's modules: the tests of the page are compiled without them. */
import "fake-indexeddb/auto";
import { IDBFactory } from "fake-indexeddb";
import { fromJson, restoreDatabases, type BrowserDump } from "./databases";

const texts = import.meta.glob<string>("./fixtures/*/browser.json", { query: "?raw", import: "default", eager: true });

export const releases: string[] = Object.keys(texts).map(path => path.split("/")[2]!);

export const browserOf = (release: string): BrowserDump => fromJson(texts[`./fixtures/${release}/browser.json`]!);

/** Replaces the browser's databases by those of `dump`. */
export async function visit(dump: BrowserDump): Promise<void> {
    globalThis.indexedDB = new IDBFactory();
    await restoreDatabases(dump.databases);
}
