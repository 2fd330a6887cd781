/** The playground: a machine of the student's own, from the start page to the reload. The tests build on each other. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { SLOW, Visit } from "./visit";

const patience = { timeout: 120_000, interval: 200 };

describe("the playground", () => {
    let visit: Visit;
    beforeAll(async () => (visit = await Visit.open()));
    afterAll(() => visit?.close());

    test("the start page leads to a prompt, without a lesson", async () => {
        const { page, student } = visit;
        await page.goto(`${visit.url}#/`);
        await page.getByRole("link", { name: "Open the playground" }).click();
        await student.ready();
        expect(new URL(page.url()).hash).toBe("#/playground");
        expect(await page.locator("#pane-lesson").count()).toBe(0);
        expect(visit.asked.filter(url => /\/lessons\/.*playground/.test(url))).toEqual([]);
        await expect.poll(() => page.evaluate(() => !!document.activeElement?.closest(".xterm")), patience).toBe(true);
    });

    test("a project of the student's own computer runs, and the preview shows it", async () => {
        const { page, student } = visit;
        const text =
            "services:\n  web:\n    image: busybox\n    command: httpd -f -p 80 -h /www\n    volumes: [./www:/www]\n    ports: ['8000:80']\n";
        const file = { name: "compose.yaml", mimeType: "text/yaml", buffer: Buffer.from(text) };
        await page.getByLabel("Files of your computer", { exact: true }).setInputFiles(file);
        await page.getByRole("treeitem", { name: "compose.yaml" }).waitFor();
        expect((await student.type("mkdir www && echo my own page > www/index.html")).code).toBe(0);
        expect((await student.type("docker compose up -d", { timeout: SLOW })).code).toBe(0);
        await visit.previewShows(8000, "my own page");
    });

    test("who goes to another folder is told which one the editor shows", async () => {
        const { page, student } = visit;
        await student.type("cd ~");
        await page.getByText("The editor shows the files in").waitFor();
        await page.getByRole("button", { name: "Go back there" }).click();
        await student.commandEnd();
        await student.type("pwd");
        await expect.poll(() => student.terminalText(), patience).toMatch(/^\/workspace$/m);
    });

    test("a lesson has files of its own, and the playground keeps its own", async () => {
        const { page, student } = visit;
        await page.getByRole("button", { name: /^Lessons:/ }).click();
        await page.getByRole("menuitem", { name: /Flask in a container/ }).click();
        await page.getByRole("heading", { level: 1, name: "Flask in a container" }).waitFor();
        await expect
            .poll(async () => (await student.type("test -f app.py && test ! -e compose.yaml")).code, patience)
            .toBe(0);
        await page.getByRole("button", { name: /^Lessons:/ }).click();
        await page.getByRole("menuitem", { name: /^Playground/ }).click();
        await expect
            .poll(async () => (await student.type("test ! -e app.py && test -f compose.yaml")).code, patience)
            .toBe(0);
    });

    test("after a reload its machine goes on, with the container", async () => {
        const { page, student } = visit;
        await page.getByRole("button", { name: "Reset" }).click();
        await page.getByRole("menuitem", { name: /^Restore a checkpoint/ }).click();
        await page.getByRole("textbox", { name: "Name", exact: true }).fill("my project");
        await page.getByRole("button", { name: "Save checkpoint" }).click();
        await page.getByText("my project").first().waitFor({ timeout: SLOW });
        await page.keyboard.press("Escape");
        await page.reload();
        await student.ready();
        await student.type("clear; docker ps --format '{{.Names}} {{.State}}'");
        await expect.poll(() => student.terminalText(), patience).toContain("workspace-web-1 running");
        await page.getByRole("treeitem", { name: "compose.yaml" }).waitFor();
        expect(visit.complaints).toEqual([]);
    });
});
