/**
 * The main path at a classroom's plain http address, where browsers offer no clipboard, no locks, no private files, no
 * WebCrypto and no service worker: each has its fallback.
 */
// @module-tag slow
import { expect, onTestFinished, test } from "vitest";
import { CLASSROOM } from "../browser/chromium";
import { step } from "../browser/step";
import { Visit } from "./visit";

test("a student works at a classroom's address", async () => {
    const visit = await Visit.open({ host: CLASSROOM });
    onTestFinished(() => visit.close());
    const { page, student } = visit;

    await step("gets a prompt with the engine up", async () => {
        await visit.start();
        const offered = () => [
            isSecureContext,
            "clipboard" in navigator,
            "locks" in navigator,
            "storage" in navigator,
            "serviceWorker" in navigator,
            "subtle" in crypto,
        ];
        expect(await page.evaluate(offered)).toEqual([false, false, false, false, false, false]);
    });

    await step("writes the app and passes", async () => visit.writeApp());

    await step("copies a command from the lesson and a line from the terminal", async () => {
        await student.openStep("Build the image");
        const copy = student.step("Build the image").getByRole("button", { name: "Copy to the clipboard" }).first();
        await copy.click();
        await expect.poll(() => copy.textContent()).toBe("Copied");
        const pasted = async () => {
            await visit.address.focus();
            await page.keyboard.press("Control+a");
            await page.keyboard.press("Control+v");
            return visit.address.inputValue();
        };
        expect(await pasted()).toMatch(/^docker build /);
        await student.type("clear; echo copied-from-here");
        await page
            .locator(".xterm-rows:visible > div")
            .getByText("copied-from-here", { exact: true })
            .first()
            .dblclick({ force: true });
        await page.keyboard.press("Control+Shift+C");
        expect(await pasted()).toBe("copied-from-here");
        await page.keyboard.press("Escape");
    });

    await step("runs a container and sees its page, whose scripts run", async () => {
        const script = "fetch(location.href).then(r => document.body.append('Status ' + r.status))";
        await student.writeFile("index.html", `<h1>From the classroom</h1><script>${script}</script>`);
        const command = "docker run -d -p 5000:80 -v /workspace:/www busybox httpd -f -h /www";
        expect((await student.type(command)).code).toBe(0);
        await visit.previewShows(5000, "From the classroom");
        await (await visit.previewed()).getByText("Status 200").waitFor();
    });

    await step("finds files and progress again after a reload", async () => {
        await visit.findsAgain("Write the app", "index.html", "From the classroom");
    });

    await step("nothing in the page failed", () => expect(visit.complaints).toEqual([]));
});
