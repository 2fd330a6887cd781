/** The lock between tabs in Chromium: Web Locks on this computer, a transaction at a classroom's address. */
import { resolve } from "node:path";
import { describe, expect, test } from "vitest";
import { CLASSROOM } from "../browser/chromium";
import { serveScript } from "./script-page";

const openTab = serveScript(`
    import { browserLock } from ${JSON.stringify(resolve(import.meta.dirname, "../../src/shared/browser/browser-lock"))};
    const exclusively = browserLock("test");
    globalThis.work = () => exclusively(async () => {
        await report("begins");
        await new Promise(resolve => setTimeout(resolve, 200));
        await report("ends");
    });
    globalThis.holdForEver = () => new Promise(held => exclusively(() => new Promise(() => held())));
    globalThis.take = () => exclusively(async () => "taken");
`);

describe.each([
    ["localhost", true],
    [CLASSROOM, false],
])("the lock between tabs at %s", { timeout: 120_000 }, (host, hasWebLocks) => {
    test("lets one work at a time", async () => {
        const tabs = [await openTab(host), await openTab(host)];
        expect(await tabs[0]!.evaluate("'locks' in navigator")).toBe(hasWebLocks);
        const reports: string[] = [];
        for (const tab of tabs) await tab.exposeFunction("report", (what: string) => reports.push(what));
        await Promise.all(tabs.map(tab => tab.evaluate("Promise.all([work(), work()])")));
        expect(reports).toEqual(Array.from({ length: 4 }, () => ["begins", "ends"]).flat());
    });

    test("is free when the tab that held it is closed", async () => {
        const [holder, next] = [await openTab(host), await openTab(host)];
        await holder.evaluate("holdForEver()");
        const taken = next.evaluate("take()");
        await holder.close();
        expect(await taken).toBe("taken");
    });
});
