// @module-tag slow
import { expect, onTestFinished, test } from "vitest";
import { ensurePage } from "../../src/hosting/server/page";
import { startServer } from "../../src/hosting/server/server";
import { openBrowser } from "../browser/chromium";
import { step } from "../browser/step";
import { Student } from "../browser/student";
import { imageVariants } from "../machine/image-variants";

const variant = imageVariants();

const PROGRAM = `docker run --rm python:3.13-slim python -c 'assert sum(n * n for n in range(10**6)) == 333332833333500000'`;

test("a browser links what its guest runs, and uses that at the next visit", async () => {
    const image = await variant(async manifest => ({ ...manifest, modules: [] }));
    const server = await startServer({ port: 0, dist: await ensurePage(), image });
    onTestFinished(() => server.close());
    const browser = await openBrowser();
    onTestFinished(() => browser.close());
    const page = browser.context.pages()[0] ?? (await browser.context.newPage());
    const student = new Student(page);
    const warnings: string[] = [];
    page.on("console", message => void (/module/i.test(message.text()) && warnings.push(message.text())));
    /** The least recently used first. */
    const stored = () =>
        page.evaluate(async () => (await (await caches.open("drydock-modules")).keys()).map(({ url }) => url));
    const run = async () => expect((await student.type(PROGRAM)).code).toBe(0);

    await step("the first visit stores a module", async () => {
        await student.open(server.url);
        await run();
        await expect.poll(stored, { timeout: 120_000 }).not.toEqual([]);
        await run();
    });

    await step("the next one reads it when the program runs", async () => {
        const worker = page.waitForEvent("worker", one => one.url().includes("/browser-"));
        await page.reload();
        await (
            await worker
        ).evaluate(() => {
            const { match } = Cache.prototype;
            Cache.prototype.match = function (this: Cache, request) {
                console.info("read from the cache");
                return match.call(this, request);
            };
        });
        const read = page.waitForEvent("console", {
            predicate: one => one.text() === "read from the cache",
            timeout: 120_000,
        });
        await student.ready();
        await run();
        await read;
        await run();
    });
    expect(warnings).toEqual([]);
});
