/** What one student downloads for the Flask lesson from a static server that compresses nothing. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { delay } from "../../src/shared/async/abort";
import { openBrowser } from "../browser/chromium";
import { completeFlask } from "../deployments/lessons";
import { byKind, megabytes, serveStatic, writeTestSite } from "../deployments/static-site";
import { bar, type Bar } from "./bars";

/** Milliseconds without a request after which the prefetch and the warm-up count as finished. */
const QUIET = 20_000;

/** A first visit, from the address to "Lesson done" and on until the page has stopped fetching. */
export async function measureDownload(say: (line: string) => void): Promise<Bar[]> {
    const host = mkdtempSync(join(tmpdir(), "drydock-bench-site-"));
    const [server, browser] = await Promise.all([serveStatic(host), openBrowser()]);
    try {
        await writeTestSite(join(host, "docker"));
        const page = await browser.context.newPage();
        await completeFlask(page, `${server.url}docker/`);
        const prompt = await page.evaluate(() => performance.getEntriesByName("drydock:prompt")[0]!.startTime);
        const atEnd = megabytes(server.served);
        for (let seen = -1; seen !== server.served.length; await delay(QUIET)) seen = server.served.length;
        say(`download  prompt after ${(prompt / 1000).toFixed(2)} s; ${atEnd.toFixed(1)} MB when the lesson was done`);
        for (const line of byKind(server.served)) say(`download  ${line}`);
        return [bar("flaskDownload", megabytes(server.served))];
    } finally {
        await Promise.all([browser.close(), server.close()]);
        rmSync(host, { recursive: true, force: true });
    }
}
