/** The page of `npm start` before the VM image exists. The builder is a fake, which ends by linking the real image. */
// @module-tag slow
import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { deferred } from "../../src/shared/async/deferred";
import { DrydockError } from "../../src/shared/errors";
import { openServedImage } from "../../src/cli/build/served-image";
import { imagesFolder } from "../../src/shared/node/cache";
import { currentImage, makeCurrent } from "../../src/image/store/current-image";
import { ensurePage } from "../../src/hosting/server/page";
import { startServer } from "../../src/hosting/server/server";
import { openBrowser } from "../browser/chromium";
import { Student } from "../browser/student";
import { SLOW } from "./visit";

test("lessons can be read during the build, a failure shows its cause, and the VM starts by itself", async () => {
    const [real, dist] = [await currentImage(), await ensurePage()];
    const cache = mkdtempSync(join(tmpdir(), "drydock-before-image-"));
    vi.stubEnv("DRYDOCK_CACHE", cache);
    let build = deferred<void>();
    const image = await openServedImage(
        {
            async image(_request, { report }) {
                report.begin("guest-root").progress("unpacking, 40 %");
                await build.promise;
                mkdirSync(imagesFolder());
                symlinkSync(real.folder, join(imagesFolder(), real.id));
                await makeCurrent(real.id);
                return currentImage();
            },
            checkpoints: async () => undefined,
            close: async () => undefined,
        },
        { buildsCore: true },
    );
    const server = await startServer({ port: 0, dist, ...image.options });
    const browser = await openBrowser();
    onTestFinished(async () => {
        await browser.close();
        await Promise.all([server.close(), image.close()]);
        vi.unstubAllEnvs();
        rmSync(cache, { recursive: true });
    });
    const page = await browser.context.newPage();
    page.setDefaultTimeout(SLOW);
    const bar = page.getByRole("region", { name: "Packs being built" });

    await page.goto(server.url);
    await page.getByRole("article").waitFor();
    await bar.getByText(/^about \d+ minutes left$/).waitFor();
    await page.getByRole("listitem").getByText("Installing Debian and Docker, 40 %").waitFor();
    expect((await fetch(`${server.url}vm/image.json`)).status).toBe(503);

    // another lesson, without a reload
    const firstTitle = await page.title();
    await page.evaluate(() => (location.hash = "#/containers/lifecycle"));
    await expect.poll(() => page.title()).not.toBe(firstTitle);

    build.reject(new DrydockError("image.no-space", "The disk is full.", "Free 10 GB."));
    build = deferred();
    await bar.getByRole("alert").getByText("The disk is full.").waitFor();
    await bar.getByRole("button", { name: "Try again" }).click();
    await bar.getByText("The server is building the VM image.").waitFor();

    build.resolve();
    const student = new Student(page);
    await student.ready();
    expect((await student.type("docker version")).code).toBe(0);
    expect(await bar.count()).toBe(0);
});
