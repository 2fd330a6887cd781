/** A browser tab with the test's page, whichever kind of preview it has. */
import type { BrowserContext, Frame, FrameLocator, Page } from "playwright-core";

export class Tab {
    private constructor(
        readonly page: Page,
        readonly mode: "worker" | "runner",
    ) {}

    static async open(context: BrowserContext, url: string): Promise<Tab> {
        const page = await context.newPage();
        await page.goto(url);
        await page.waitForFunction(() => window.readyOutcome === "ready");
        return new Tab(page, await page.evaluate(() => window.preview.mode));
    }

    /** The frame of the guest's page. The runner makes a new one for each document. */
    get frame(): Frame {
        const pane = this.page.frame({ name: "shown" })!;
        return this.mode === "runner" ? pane.childFrames().at(-1)! : pane;
    }

    /** The same, for whatever document is there when it is used. */
    get shown(): FrameLocator {
        const pane = this.page.frameLocator("iframe[name=shown]");
        return this.mode === "runner" ? pane.frameLocator("iframe") : pane;
    }

    /** Does not wait. */
    request(port: number, path = "/"): Promise<void> {
        return this.page.evaluate(([port, path]) => window.preview.open(port, path), [port, path] as const);
    }

    async open(port: number, path = "/"): Promise<Frame> {
        // The address bar may show this address already. The runner is `loading` from the request on; the worker is not.
        const isNew = (frame: Frame) => frame.name() === "shown" && frame.url().endsWith(path);
        await Promise.all([
            this.mode === "worker" ? this.page.waitForEvent("framenavigated", isNew) : undefined,
            this.request(port, path),
        ]);
        return this.arrives(`${port} ${path} `);
    }

    /** Waits until the address bar begins with `place`: port, path and title. */
    async arrives(place: string): Promise<Frame> {
        await this.page.waitForFunction(
            place =>
                document.getElementById("address")!.textContent.startsWith(place) &&
                (window.preview.mode === "worker" || !window.preview.loading.state),
            place,
        );
        // the address bar changes when the response begins, before the document is parsed
        const { frame } = this;
        try {
            await frame.waitForFunction(() => document.URL !== "about:blank" && document.readyState !== "loading");
        } catch (thrown) {
            // The preview replaces the frame when it learns late that the previous page refreshes itself.
            if (!frame.isDetached()) throw thrown;
            await this.shown.locator("body > *").first().waitFor({ state: "attached" });
            return this.arrives(place);
        }
        return this.frame;
    }

    /** The runner does not rewrite this code, so `location` in it is the real one. */
    run(code: string): Promise<unknown> {
        return this.frame.evaluate(code);
    }

    text(selector: string): Promise<string | null> {
        return this.shown.locator(selector).textContent();
    }

    /** By keyboard: Chromium drops a click on a cross-site frame that it has not drawn yet. */
    async press(role: "link" | "button", name: string): Promise<void> {
        await this.shown.getByRole(role, { name }).focus();
        // Released before the next press, not after this one: Chromium never acknowledges an event whose frame is removed meanwhile.
        await this.page.keyboard.up("Enter");
        await this.page.keyboard.down("Enter");
    }

    /** Resolves when the page has drawn two frames, so its thread is not blocked. */
    draws(): Promise<number> {
        return this.page.evaluate(
            () => new Promise<number>(resolve => requestAnimationFrame(() => requestAnimationFrame(resolve))),
        );
    }
}

/** A path at which the guest serves `html`. */
export const pageOf = (html: string, mark = ""): string =>
    `/hostile/page?${mark}&html=${encodeURIComponent(html).replaceAll("'", "%27")}`;
