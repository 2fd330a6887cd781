// @module-tag slow
import { readFileSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { violations } from "../../browser/axe";
import { SLOW, Visit } from "../visit";

test("the device check measures a VM, stops it, and gives a report", async () => {
    const visit = await Visit.open();
    onTestFinished(() => visit.close());
    const { page } = visit;
    const press = (name: string) => page.getByRole("button", { name }).click();
    await page.addInitScript(`Object.defineProperty(navigator, "deviceMemory", { value: 2 })`);
    await page.goto(`${visit.url}#/`);
    await page.getByRole("link", { name: "Check your device" }).click();
    await press("Start the check");
    await press("Cancel");
    await page.getByText("The check was cancelled.").waitFor();
    await expect.poll(() => page.workers().length).toBe(0);

    await press("Start the check");
    await page.getByRole("button", { name: "Check again" }).waitFor({ timeout: SLOW });
    const [download] = await Promise.all([page.waitForEvent("download"), press("Download the report")]);
    const report = readFileSync(await download.path(), "utf8");
    expect(report).toMatch(/A Docker command takes [1-9]/);
    expect(report).toMatch(/too large for this device's memory: .*kubernetes/);
    expect(report).not.toMatch(/too large.*images\/flask/);
    await expect.poll(() => page.workers().length).toBe(0);

    await page.setViewportSize({ width: 320, height: 640 });
    for (const summary of await page.locator("summary").all()) await summary.click();
    expect(await violations(page)).toEqual([]);
    expect(visit.complaints).toEqual([]);
});
