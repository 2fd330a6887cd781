// @module-tag slow
// @debian unzip
/** The playground: a machine of the student's own, from the start page to the reload. */
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { unix, zipOf } from "../unit/course/workspace/transfer/zips";
import { step } from "../browser/step";
import { SLOW, Visit } from "./visit";
import { saveCheckpoint } from "../browser/checkpoints";

const patience = { timeout: 120_000, interval: 200 };

test("a student brings a project to the playground, and finds it again", async () => {
    const visit = await Visit.open({ native: true });
    onTestFinished(() => visit.close());
    const { page, student } = visit;
    const computer = mkdtempSync(join(tmpdir(), "drydock-project-"));
    onTestFinished(() => rmSync(computer, { recursive: true, force: true }));

    await step("the start page leads to a prompt, without a lesson", async () => {
        await page.goto(`${visit.url}#/`);
        await page.getByRole("link", { name: "Open the playground" }).click();
        await student.ready();
        expect(new URL(page.url()).hash).toBe("#/playground");
        expect(await page.locator("#pane-lesson").count()).toBe(0);
        expect(visit.asked.filter(url => /\/lessons\/.*playground/.test(url))).toEqual([]);
        await expect.poll(() => page.evaluate(() => !!document.activeElement?.closest(".xterm")), patience).toBe(true);
    });

    await step("a slide's `docker run -it ubuntu` works at once, and the page says what stood in", async () => {
        expect((await student.type("docker run --rm -it ubuntu true", { timeout: SLOW })).code).toBe(0);
        const message = page.getByRole("log", { name: "Messages" }).getByText(/ubuntu/);
        await message.waitFor();
        await page.getByRole("button", { name: /^debian.* for ubuntu/ }).click();
        expect(await message.count()).toBe(0);
        const toggle = page.getByRole("switch", { name: "Stand-ins" });
        expect(await toggle.getAttribute("aria-checked")).toBe("true");
        await toggle.click();
        expect((await student.type("docker pull python:3.9-slim", { timeout: SLOW })).code).toBe(1);
        await page.getByRole("button", { name: "Use stand-ins" }).click();
        expect(await toggle.getAttribute("aria-checked")).toBe("true");
        await page.getByRole("tab", { name: "Preview" }).click();
    });

    await step("a project of the student's own computer runs, and the preview shows it", async () => {
        const text =
            "services:\n  web:\n    image: busybox\n    command: httpd -f -p 80 -h /www\n    volumes: [./www:/www]\n    ports: ['8000:80']\n";
        const file = { name: "compose.yaml", mimeType: "text/yaml", buffer: Buffer.from(text) };
        await page.getByLabel("Files from your computer", { exact: true }).setInputFiles(file);
        await page.getByRole("treeitem", { name: "compose.yaml" }).waitFor();
        expect((await student.type("mkdir www && echo my own page > www/index.html")).code).toBe(0);
        expect((await student.type("docker compose up -d", { timeout: SLOW })).code).toBe(0);
        await visit.previewShows(8000, "my own page");
    });

    await step("a dropped folder and a chosen zip arrive whole, and unzip restores the download", async () => {
        const told = (text: string) => page.getByRole("log", { name: "Messages" }).getByText(text).waitFor();
        const choose = async (item: string) => {
            await page.getByRole("button", { name: "Add or download a project" }).press("Enter");
            await page.getByRole("menuitem", { name: item }).press("Enter");
        };
        const binary = Buffer.from([0, 255, 13, 10, 128]);
        const site = join(computer, "site");
        for (const folder of ["empty", "node_modules/a", "pages"]) mkdirSync(join(site, folder), { recursive: true });
        // more than the browser lists at a time
        for (let page = 0; page < 101; page++) writeFileSync(join(site, `pages/${page}`), "");
        writeFileSync(join(site, ".größe"), binary);

        const browser = await page.context().newCDPSession(page);
        const data = { items: [], files: [site], dragOperationsMask: 1 };
        for (const type of ["dragEnter", "dragOver", "drop"] as const)
            await browser.send("Input.dispatchDragEvent", { type, x: 400, y: 300, data });
        await told("Added 102 files to /workspace/site. Left out: node_modules.");

        const zip = zipOf({ "main/tool": ["echo ran", unix(0o100755)], "main/site/pages/0": "new" });
        const [chooser] = await Promise.all([page.waitForEvent("filechooser"), choose("Add a zip")]);
        await chooser.setFiles({ name: "main.zip", mimeType: "application/zip", buffer: Buffer.from(zip) });
        await page
            .getByRole("alertdialog", { name: "Replace 1 file?" })
            .getByRole("button", { name: "Replace" })
            .click();
        await told("Added 2 files to /workspace.");
        expect((await student.type("./tool && test -d site/empty && test -f .replaced/1/site/pages/0")).code).toBe(0);

        const [download] = await Promise.all([page.waitForEvent("download"), choose("Download as zip")]);
        execFileSync("unzip", ["-q", await download.path(), "-d", computer], {
            env: { ...process.env, LC_ALL: "C.UTF-8" },
        });
        const home = (path: string) => join(computer, "workspace", path);
        expect(readFileSync(home("site/.größe"))).toEqual(binary);
        expect(readFileSync(home("site/pages/0"), "utf8")).toBe("new");
        expect(readFileSync(home("www/index.html"), "utf8")).toBe("my own page\n");
        expect(readdirSync(home("site/empty"))).toEqual([]);
        expect(["tool", "compose.yaml"].map(path => statSync(home(path)).mode & 0o777)).toEqual([0o755, 0o644]);
        expect((await student.type("rm -r site .replaced")).code).toBe(0);
        const dismiss = page.getByRole("button", { name: "Dismiss" });
        await dismiss.evaluateAll(buttons => buttons.forEach(button => (button as HTMLElement).click()));
    });

    await step("who goes to another folder is told which one the editor shows", async () => {
        await student.type("cd ~");
        await page.getByText("The editor shows the files in").waitFor();
        await page.getByRole("button", { name: "Go back there" }).click();
        await student.commandEnd();
        await student.type("pwd");
        await expect.poll(() => student.terminalText(), patience).toMatch(/^\/workspace$/m);
    });

    await step("a lesson has files of its own, and the playground keeps its own", async () => {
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

    await step("after a reload its machine goes on, with the container", async () => {
        if (!visit.hosted) await saveCheckpoint(page, "my project");
        await page.reload();
        await student.ready();
        await student.type("clear; docker ps --format '{{.Names}} {{.State}}'");
        await expect.poll(() => student.unwrappedText(), patience).toContain("workspace-web-1 running");
        await page.getByRole("treeitem", { name: "compose.yaml" }).waitFor();
        expect(visit.complaints).toEqual([]);
    });
});

test("in the emulator, the playground resumes from a named checkpoint, with its container", async () => {
    const visit = await Visit.open();
    onTestFinished(() => visit.close());
    await visit.student.open(visit.url, "playground");
    await visit.succeeds("touch mine.txt; docker run -d --name web busybox sleep 1000");
    await saveCheckpoint(visit.page, "my project");
    await visit.page.reload();
    await visit.student.ready();
    await visit.succeeds("clear; docker ps --format '{{.Names}} {{.State}}'");
    await visit.terminalShows("web running");
    await visit.page.getByRole("treeitem", { name: "mine.txt" }).waitFor();
    expect(visit.complaints).toEqual([]);
});
