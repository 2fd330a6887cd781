/** A visit to a lesson in Chromium, at Drydock's own server. */
import type { Page } from "playwright-core";
import { openBrowser, type Browser } from "../browser/chromium";
import { LessonPage } from "../browser/lesson-page";
import { currentImage } from "../../src/image/store/current-image";
import { ensurePage } from "../../src/hosting/server/page";
import { startServer, type RunningServer, type ServerOptions } from "../../src/hosting/server/server";
import { nativeAddress } from "../../src/machine/remote/address";
import { TestGateway } from "../gateway/test-gateway";
import { nativeIfPossible } from "../machine/machine";
import type { BuiltSite } from "./build-release";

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
        /** Set if the guest is native. */
        readonly hosted: TestGateway | undefined,
    ) {
        super(page, url);
        browser.context.on("request", request => this.asked.push(request.url()));
        page.on("pageerror", error => this.complaints.push(String(error)));
    }

    /**
     * `host`: the name that the browser uses for the server.
     * `native`: for tests that are not about the emulator; they use it only where no native guest can run.
     * `courses`: served beside the page's own.
     * `served`: further routes and settings of the server.
     * `site`: another page and image than today's.
     */
    static async open({
        host = "localhost",
        native = false,
        touch = false,
        courses = undefined as ServerOptions["courses"],
        served = {} as Pick<ServerOptions, "routes" | "config" | "upgrade">,
        site = undefined as BuiltSite | undefined,
    } = {}): Promise<Visit> {
        site ??= { image: (await currentImage()).folder, dist: await ensurePage() };
        const hosted = native && nativeIfPossible ? new TestGateway() : undefined;
        const server = await startServer({
            port: 0,
            ...site,
            courses,
            ...served,
            upgrade: hosted?.upgrade ?? served.upgrade,
        });
        const browser = await openBrowser({ touch });
        const url = new URL(hosted ? nativeAddress(server.url, hosted.guests.secret) : server.url);
        url.hostname = host;
        return new Visit(
            server,
            browser,
            browser.context.pages()[0] ?? (await browser.context.newPage()),
            url.href,
            hosted,
        );
    }

    async close(): Promise<void> {
        await this.browser.close();
        await this.hosted?.close();
        await this.server.close();
    }
}
