/** What browsers and networks do to a machine while a student works in it. */
// @module-tag slow
import type { CDPSession, Page } from "playwright-core";
import { afterAll, beforeAll, beforeEach, describe, expect, test, vi } from "vitest";
import { delay } from "../../src/shared/async/abort";
import { currentImage } from "../../src/image/store/current-image";
import { ensurePage } from "../../src/hosting/server/page";
import { startServer, type RunningServer } from "../../src/hosting/server/server";
import type { Student } from "../browser/student";
import { SLOW, Visit } from "./visit";

const LESSON = "containers/lifecycle";

/** Minutes for which the server is away. Less than two would not show that nothing gives up meanwhile. */
const OUTAGE = Number(process.env.DRYDOCK_OUTAGE ?? 2);

/** Milliseconds. */
const FREEZE = 60_000;

const patience = { timeout: SLOW, interval: 200 };

beforeEach(({ task }) => console.log(`${new Date().toISOString().slice(11, 19)} ${task.name}`));

describe("a machine at work", () => {
    let visit: Visit;
    let page: Page;
    let student: Student;
    let browser: CDPSession;
    let origin: string;
    let again: RunningServer | undefined;

    beforeAll(async () => {
        visit = await Visit.open();
        ({ page, student } = visit);
        browser = await visit.browser.context.newCDPSession(page);
        origin = new URL(visit.url).origin;
        await student.open(visit.url, LESSON);
        // Every test leaves this container running, in the machine and in its newest checkpoint.
        await keeps("docker run -d --name web busybox sleep 100000", { byTimer: true });
    });
    afterAll(async () => {
        await visit?.close();
        await again?.close();
    });

    const shows = (text: string | RegExp) => page.getByText(text).first().waitFor({ timeout: SLOW });
    const prints = async (command: string, text: string) => {
        await student.type(`clear; ${command}`);
        await visit.terminalShows(text);
    };
    /** The student looks at another tab and back. That saves a checkpoint at once; the timer waits 45 s after the last one. */
    const switchTabs = () =>
        page.evaluate(() => {
            for (const value of [true, false]) {
                Object.defineProperty(document, "hidden", { value, configurable: true });
                document.dispatchEvent(new Event("visibilitychange"));
            }
            Reflect.deleteProperty(document, "hidden");
        });
    /** Does something worth keeping, and waits until it is kept. */
    const keeps = async (command: string, { byTimer = false } = {}) => {
        const before = await newestPoint();
        await student.type(command);
        if (!byTimer) await switchTabs();
        // not `expect.poll`, which works only inside a test
        await vi.waitFor(async () => expect(await newestPoint()).not.toBe(before), patience);
        await shows("Containers saved");
    };
    const newestPoint = () =>
        page.evaluate(async () => {
            const names: string[] = [];
            const folder = await (
                await navigator.storage.getDirectory()
            ).getDirectoryHandle("points-1", { create: true });
            for await (const name of folder.keys()) if (name.endsWith(".point")) names.push(name);
            return names.sort().at(-1);
        });

    test("the server goes away and comes back: the machine waits, says so, and goes on by itself", async () => {
        const { port } = new URL(visit.url);
        const previewPort = Number(new URL(visit.server.previewUrl).port);
        await visit.server.close();
        await student.focusTerminal();
        await page.keyboard.type("cat /usr/bin/* | wc -c\n"); // more than has been loaded
        await shows("Waiting for the network");
        await shows(`Waiting for the network · ${OUTAGE} min`);
        const { folder } = await currentImage();
        again = await startServer({ port: Number(port), previewPort, dist: await ensurePage(), image: folder });
        expect((await student.commandEnd({ timeout: SLOW })).code).toBe(0);
        await prints("docker ps --format '{{.Names}} {{.State}}'", "web running");
        expect(await page.getByText("Waiting for the network").count()).toBe(0);
    });

    test("the tab is frozen and thawed: everything goes on", async () => {
        const system = await visit.browser.context.browser()!.newBrowserCDPSession();
        const { processInfo } = await system.send("SystemInfo.getProcessInfo");
        const renderers = processInfo.filter(({ type }) => type === "renderer").map(({ id }) => id);
        const bootTime = "$(sed -n 's/^btime //p' /proc/stat)";
        await student.type(`booted=${bootTime}`);
        // a headless browser freezes no tab by itself
        for (const id of renderers) process.kill(id, "SIGSTOP");
        await delay(FREEZE);
        for (const id of renderers) process.kill(id, "SIGCONT");
        await prints("docker ps --format '{{.Names}} {{.State}}'", "web running");
        await student.type("clear; date +%s");
        const shown = Number(/\d{10}/.exec(await student.terminalText())?.[0]);
        expect(Math.abs(shown - Date.now() / 1000)).toBeLessThan(FREEZE / 2000);
        // the guest's uptime has not counted the freeze
        await prints(`echo hidden=$((${bootTime} - booted > ${FREEZE / 2000}))`, "hidden=1");
    });

    test("dockerd ends: the page says what that means, and when the engine is back", async () => {
        await student.type("kill -9 $(pidof dockerd)");
        await shows("The Docker engine has exited. It is starting again.");
        await shows("Engine ready");
        await keeps("docker start web");
    });

    test("the browser ends the machine's thread: the student goes on with the kept machine", async () => {
        const thread = page.workers().find(worker => worker.url().includes("browser"))!;
        await Promise.race([
            thread.evaluate(() => self.close()),
            new Promise(resolve => thread.once("close", resolve)),
        ]);
        await shows("The machine has crashed.");
        await Promise.all([
            page.waitForEvent("load", { timeout: SLOW }),
            page.getByRole("button", { name: "Restore last checkpoint" }).click(),
        ]);
        await student.ready();
        await prints("docker ps --format '{{.Names}} {{.State}}'", "web running");
    });

    test("the storage is full: the student is told, and the last kept machine stays", async () => {
        await keeps("docker rename web kept");
        const before = await newestPoint();
        await browser.send("Storage.overrideQuotaForOrigin", { origin, quotaSize: 1_000_000 });
        await student.type("docker rename kept lost");
        await switchTabs();
        await shows("Could not save a checkpoint: the browser's storage for this page is full.");
        await shows("Containers not saved");
        expect(await newestPoint()).toBe(before);
        await browser.send("Storage.overrideQuotaForOrigin", { origin });
        await keeps("docker rename lost web");
    });

    test("the site's data is cleared: files, progress and machine are stored again", async () => {
        await page.getByRole("button", { name: "Show the editor" }).click();
        await student.writeFile("mine.txt", "still mine");
        await browser.send("Storage.clearDataForOrigin", { origin, storageTypes: "all" });
        await shows("The browser has removed everything that this site had stored.");
        await expect.poll(newestPoint, patience).toBeDefined();
        await shows("Containers saved");
        await page.reload();
        await student.ready();
        await prints("grep -c mine /workspace/mine.txt; docker ps --format '{{.Names}}'", "1\nweb");
    });
});
