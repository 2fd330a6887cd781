/** Lessons return with their containers, in the real VM. unit/web/app/routes tries many more routes on a fake one. */
// @module-tag slow
import { expect, onTestFinished, test } from "vitest";
import { step } from "../browser/step";
import { SLOW, Visit } from "./visit";

test("containers survive changes of lesson and reloads", async () => {
    const visit = await Visit.open();
    onTestFinished(() => visit.close());
    const { page, student } = visit;
    const status = (name: RegExp) => page.getByRole("button", { name }).waitFor({ timeout: SLOW });
    const notice = (text: RegExp) => page.getByText(text).waitFor({ timeout: SLOW });
    const has = async (container: string) => (await student.type(`docker inspect -f . ${container}`)).code === 0;
    async function go(lesson: string, title: string): Promise<void> {
        await page.evaluate(lesson => void (location.hash = `#/${lesson}`), lesson);
        await page.getByRole("heading", { level: 1, name: title }).waitFor({ timeout: SLOW });
        await student.ready();
        await student.skipEnded();
    }
    async function reload(): Promise<void> {
        await page.reload();
        await student.ready();
    }

    await step("a new lesson keeps the last one's containers over a reload, although nothing ran in it", async () => {
        await student.open(visit.url, "containers/why");
        await student.type("docker create --name first busybox");
        await go("images/flask", "Flask in a container");
        await status(/^Containers\s+saved/);
        await reload();
        expect(await has("first")).toBe(true);
    });

    await step("a lesson returns with its own containers from another VM", async () => {
        await student.type("docker create --name second busybox");
        await status(/^Containers\s+saved/);
        await reload();
        await go("containers/why", "Why containers?");
        expect(await has("second"), "made since the lesson was left").toBe(true);
        // without a change of lesson, the playground starts a fresh VM
        await page.goto("about:blank");
        await page.goto(`${visit.url}#/playground`);
        await notice(/starts on a fresh machine/);
        await student.ready();
        expect(await has("first")).toBe(false);
        await student.type("docker volume create elsewhere");
        await Promise.all([notice(/resumes with the containers/), go("images/flask", "Flask in a container")]);
        expect([await has("first"), await has("second")]).toEqual([true, true]);
    });

    await step(
        "a reload right after a change of lesson keeps the containers, and a phone shows their state",
        async () => {
            const size = page.viewportSize()!;
            await page.setViewportSize({ width: 390, height: 844 });
            await page.evaluate(() => void (location.hash = "#/compose/health"));
            await notice(/Containers and images stay/);
            await status(/^(Saving containers|Containers)/);
            await page.reload();
            await page.setViewportSize(size);
            await student.ready();
            expect([await has("first"), await has("second")]).toEqual([true, true]);
        },
    );

    await step("work that is not saved is called so, and named after a reload that loses it", async () => {
        await student.type("docker volume create saved");
        await status(/^Containers\s+saved/);
        await student.type("docker create --name third busybox");
        await status(/^Containers have unsaved changes/);
        await reload();
        await page.getByText(/before your last commands were saved: .*--name third/).waitFor();
        expect(visit.complaints).toEqual([]);
    });
});
