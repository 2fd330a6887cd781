/** A visit to a lesson in Chromium, at Drydock's own server. */
import type { Page } from "playwright-core";
import { openBrowser, type Browser } from "../browser/chromium";
import { LessonPage } from "../browser/lesson-page";
import { currentImage } from "../../src/host/current-image";
import { ensurePage } from "../../src/server/page";
import { startServer, type RunningServer } from "../../src/server/server";

export { SLOW, solution } from "../browser/lesson-page";

export class Visit extends LessonPage {
    /** Addresses that the browser requested. */
    readonly asked: string[] = [];
    /** Errors that nothing in the page caught. */
    readonly complaints: string[] = [];

    private constructor(
        readonly server: RunningServer,
        readonly browser: Browser,
        page: Page,
        url: string,
    ) {
        super(page, url);
        browser.context.on("request", request => this.asked.push(request.url()));
        page.on("pageerror", error => this.complaints.push(String(error)));
    }

    /** `host`: the name that the browser uses for the server. */
    static async open({ host = "localhost" } = {}): Promise<Visit> {
        const { folder } = await currentImage();
        const server = await startServer({ port: 0, dist: await ensurePage(), image: folder });
        const browser = await openBrowser();
        const url = new URL(server.url);
        url.hostname = host;
        return new Visit(server, browser, browser.context.pages()[0] ?? (await browser.context.newPage()), url.href);
    }

    async close(): Promise<void> {
        await this.browser.close();
        await this.server.close();
    }
}
