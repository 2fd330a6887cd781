/** Typed text, a deletion and a reset in a drill, each across a reload. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { violations } from "../browser/axe";
import { Visit } from "./visit";

let visit: Visit;

beforeAll(async () => {
    visit = await Visit.open();
    await visit.student.open(visit.url, "compose/drill-lost-data");
});
afterAll(() => visit?.close());

const row = (name: string) => visit.page.getByRole("treeitem", { name, exact: true });

async function choose(entry: RegExp): Promise<void> {
    await visit.page.getByRole("button", { name: "Reset", exact: true }).click();
    await visit.page.getByRole("menuitem", { name: entry }).click();
}

test("text that is typed just before a reload is there afterwards", async () => {
    const { page, student } = visit;
    await student.writeFile("burst.txt", "");
    await page.keyboard.type("one two three");
    await page.reload();
    await student.ready();
    await row("burst.txt").click();
    await page.locator(".view-line", { hasText: /one\stwo\sthree/ }).waitFor();
});

test("a reset asks, restores the setup's files, and is undone after a reload with modes and links", async () => {
    const { page } = visit;
    await row("notes.sh").waitFor();
    await visit.succeeds("mkdir own && echo x > own/tool && chmod 750 own/tool && ln -s tool own/link");
    await choose(/^Reset files/);
    await page.getByRole("alertdialog").getByRole("button", { name: "Reset files" }).click();
    await page.getByText("The lesson's starter files have been restored.").first().waitFor();
    await visit.succeeds("test -f app/notes.sh -a ! -e own");

    await page.reload();
    await visit.student.ready();
    await choose(/^Open the trash/);
    const restore = page.getByRole("button", { name: "Restore: Before the files were reset" });
    await restore.waitFor();
    expect(await violations(page)).toEqual([]);
    await restore.click();
    await page.getByText("The files have been restored.").first().waitFor();
    await visit.succeeds('test "$(stat -c %a own/tool) $(readlink own/link)" = "750 tool"');

    await page.getByRole("button", { name: /^Trash/ }).click();
    await page.getByRole("button", { name: "Delete permanently: Before the files were reset" }).click();
    await page.getByRole("alertdialog").getByRole("button", { name: "Delete" }).click();
    await restore.waitFor({ state: "detached" });
    await page.keyboard.press("Escape");
});
