// @packs node
/** A class on plain http that publishes two lessons, and whose server is killed once they have been open. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { CLASSROOM, openBrowser } from "../browser/chromium";
import { LessonPage, SLOW } from "../browser/lesson-page";
import { realClass, spawnClass } from "../class/class-process";
import { FLASK, flaskSteps } from "./lessons";

const WITH_NODE = "containers/works-on-my-machine";

test("a student finishes the open lesson without the server", async () => {
    const data = mkdtempSync(join(tmpdir(), "drydock-away-"));
    onTestFinished(() => rmSync(data, { recursive: true }));
    const server = await spawnClass([...realClass(), "--only", `${WITH_NODE},${FLASK}`, "--prefetch", "1000"], data);
    onTestFinished(async () => void (await server.stop()));
    const browser = await openBrowser();
    onTestFinished(() => browser.close());
    const page = await browser.context.newPage();
    const lesson = new LessonPage(page, server.url.replace("127.0.0.1", CLASSROOM));
    const prefetched = (id: string) =>
        page.waitForFunction(name => performance.getEntriesByName(name).length > 0, `drydock:prefetched ${id}`, {
            timeout: SLOW,
            polling: 500,
        });

    await lesson.student.open(lesson.url, WITH_NODE);
    expect(await page.evaluate(() => isSecureContext)).toBe(false);
    await prefetched(WITH_NODE);
    await page.goto(`${lesson.url}#/${FLASK}`);
    await prefetched(FLASK);
    await server.stop("SIGKILL");

    await lesson.succeeds("docker run --rm node:20-slim node --version");
    await lesson.writeApp();
    for (const step of Object.values(flaskSteps)) await step(lesson);
    await lesson.succeeds("docker exec $(docker ps -lq) touch /tmp/here");
});
