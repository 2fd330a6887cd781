/** The studio without a machine. */
// @module-tag slow
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, beforeEach, expect, onTestFinished, test } from "vitest";
import { violations } from "../../browser/axe";
import { CLASSROOM, openBrowser, type Browser } from "../../browser/chromium";
import { OfflineDialog } from "../../browser/offline-dialog";
import { servePage } from "../page-server";
import { StudioPage } from "./studio-page";

const server = servePage("none", { files: new Map() });
let browser: Browser;
let studio: StudioPage;
let complaints: string[];

beforeAll(async () => void (browser = await openBrowser()));
afterAll(() => browser.close());

beforeEach(async () => {
    studio = new StudioPage(await browser.context.newPage(), server().url);
    complaints = [];
    studio.page.on("pageerror", error => complaints.push(String(error)));
});

afterEach(async () => {
    await studio.page.close();
    expect(complaints).toEqual([]);
});

test("a copy of a lesson is edited with completion, problems and the student's view", async () => {
    const { page } = studio;
    const asked: string[] = [];
    page.on("request", request => asked.push(request.url()));
    await page.goto(`${studio.url}#/`);
    await studio.shows("Write a lesson in the studio");
    expect(asked.join()).not.toContain("/studio-");
    await page.getByRole("link", { name: "Write a lesson in the studio" }).click();
    await studio.button("Copy a lesson").click();
    expect(asked.join()).toContain("/studio-");
    await page.getByRole("combobox").selectOption("images/flask");
    await studio.button("Copy").click();
    await studio.shows("No problems in Flask in a container");

    await studio.openFile("lesson.md");
    await page.keyboard.press("Control+End");
    await page.keyboard.insertText("\nZebrafish swim.\n\n");
    await page.keyboard.type("- Look at the zebra");
    await page.keyboard.press("Control+Space");
    await page.locator(".suggest-widget.visible").waitFor();
    await page.keyboard.type("\n- Find its name");
    await page.locator(".view-line", { hasText: /^-\sLook\sat\sthe\szebra$/ }).waitFor();

    await page.keyboard.insertText("\n## One more {#more}");
    await studio.shows('The step "more" has no checks.');
    await page.locator(".squiggly-error").first().waitFor({ state: "attached" });
    expect(await violations(page)).toEqual([]);

    await studio.openFile("checks.yaml");
    await page.keyboard.insertText("more: { goal: a, expect: [file: { path: a }] }\n");
    await page.getByRole("region", { name: "Student's view" }).getByText("One more").waitFor();
    for (const [file, line, typed, offered] of [
        ["course.yaml", 0, "withh", "withholdSolutions"],
        ["lesson.md", 1, "clus", "cluster"],
    ] as const) {
        await studio.openFile(file);
        for (const key of [...Array<string>(line).fill("ArrowDown"), "Enter", "ArrowUp"])
            await page.keyboard.press(key);
        await page.keyboard.insertText(typed);
        await page.keyboard.press("Control+Space");
        await page.locator(".suggest-widget").getByText(offered).first().waitFor();
        await page.keyboard.press("Escape");
    }
    await studio.enter("Publish");
    expect(await studio.button("Download the .drydock file").isDisabled()).toBe(true);
});

test("a draft reaches another tab at once, and another address in a backup", async () => {
    const folder = mkdtempSync(join(tmpdir(), "drydock-studio-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const { page } = studio;
    await studio.newCourse("<b>Mine</b>", "First", "Anything");
    const other = new StudioPage(await browser.context.newPage(), studio.url);
    await other.page.goto(page.url());
    await other.openFile("lesson.md");
    await other.page.keyboard.press("Control+End");
    await other.page.keyboard.insertText("Elsewhere");
    await studio.shows("Elsewhere");
    await other.page.close();

    await OfflineDialog.open(page);
    const backup = await studio.download("Save a backup", folder);
    await page.goto(`${studio.url.replace("localhost", CLASSROOM)}#/studio`);
    const dialog = await OfflineDialog.open(page);
    await page.getByLabel("Backup file").setInputFiles(backup);
    await dialog.says(/Added \d drafts? to the studio/);
    await dialog.close();
    await page.getByRole("link", { name: "Write a lesson in the studio" }).click();
    await studio.button("Open <b>Mine</b>").click();
    await studio.shows("Elsewhere");
});

test("a file that another program has changed in the folder is not overwritten", async () => {
    const { page } = studio;
    // no test can answer the system's dialog, so the folder is one of the browser's own file system
    const folder = "navigator.storage.getDirectory().then(root => root.getDirectoryHandle('git', { create: true }))";
    const file = `${folder}.then(one => one.getFileHandle('course.yaml'))`;
    const onDisk = (): Promise<string> => page.evaluate(`${file}.then(one => one.getFile()).then(one => one.text())`);
    await page.addInitScript(`window.showDirectoryPicker = () => ${folder}`);
    await studio.newCourse("On disk", "First", "Anything", () => page.getByLabel("in a folder on disk").check());
    await studio.openFile("course.yaml");
    await page.evaluate(
        `${file}.then(one => one.createWritable()).then(to => new Blob(['# pulled']).stream().pipeTo(to))`,
    );
    await page.keyboard.insertText("# mine\n");
    await studio.shows("was changed outside the editor");
    expect(await onDisk()).toBe("# pulled");
    await studio.button("Keep my version").click();
    await studio.shows("Saved in the folder git");
    expect(await onDisk()).toMatch(/^# mine\nid: on-disk/);
});

test("the service worker stores the studio only for a browser that has opened it", async () => {
    const { page } = studio;
    const url = studio.url.replace("localhost", "127.0.0.1");
    const stored = (): Promise<string> =>
        page.evaluate(
            "caches.open('drydock-offline-shell').then(one => one.keys()).then(all => all.map(one => one.url).join())",
        );
    await page.goto(`${url}#/`);
    await page.evaluate(
        "navigator.serviceWorker.register('offline-worker.js').then(() => navigator.serviceWorker.ready)",
    );
    expect(await stored()).toContain("/main-");
    expect(await stored()).not.toContain("/studio-");
    await page.getByRole("link", { name: "Write a lesson in the studio" }).click();
    await studio.button("New course").waitFor();
    await expect.poll(stored).toMatch(/\/studio-[\w-]+\.js/);
});

test("a second tab leaves an unfinished recording alone until the first has gone", async () => {
    await studio.newCourse("Takes", "One", "Keep a recording.");
    // recording it would need a machine
    await studio.page.evaluate(`new Promise(resolve => {
        indexedDB.open("drydock-drafts").onsuccess = ({ target: { result: database } }) => {
            const transaction = database.transaction(["drafts", "takes"], "readwrite");
            transaction.oncomplete = () => resolve(database.close());
            transaction.objectStore("drafts").getAll().onsuccess = ({ target: { result: drafts } }) =>
                transaction.objectStore("takes").put(
                    { format: 1, id: "a", folder: "", kind: "step", actions: [], title: "", text: "", isOwnWork: false, undo: "" },
                    [drafts.find(({ title }) => title === "Takes").id, "a"],
                );
        };
    })`);
    await studio.page.reload();
    await studio.button("Replay").waitFor();

    const second = new StudioPage(await browser.context.newPage(), studio.url);
    onTestFinished(() => second.page.close());
    await second.page.goto(studio.page.url());
    await second.openFile("checks.yaml");
    expect(await second.button("Replay").count()).toBe(0);

    await studio.page.close();
    await second.page.reload();
    await second.button("Replay").waitFor();
});
