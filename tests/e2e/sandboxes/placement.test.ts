// @module-tag slow
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Page } from "playwright-core";
import { expect } from "vitest";
import { violations } from "../../browser/axe";
import { LessonPage } from "../../browser/lesson-page";
import { step } from "../../browser/step";
import { FLASK } from "../../deployments/lessons";
import { reloadsBy } from "../../sandboxes/two-students";
import { press, shows } from "../class/class-room";
import { freshPrompt, newBrowser, PATIENCE, sandboxServers, temporaryFolder, test } from "./sandbox-server";

const startServer = sandboxServers();

/** In a new tab beside `sibling`, or else in another browser. */
async function visit(url: string, lesson = FLASK, sibling?: LessonPage): Promise<LessonPage> {
    const page = await (sibling?.page.context() ?? (await newBrowser()).context).newPage();
    await page.goto(`${url}#/${lesson}`);
    return new LessonPage(page, url);
}

async function atPrompt(...where: Parameters<typeof visit>): Promise<LessonPage> {
    const lesson = await visit(...where);
    await lesson.student.ready();
    return lesson;
}

const runs = (page: Page, where: "In this tab" | "On the server"): Promise<void> =>
    page.getByRole("button", { name: where, exact: true }).waitFor();

test("a student switches both ways with files and progress, and the choice is remembered", async () => {
    const server = await startServer(["serve"]);
    const ada = await atPrompt(server.sandboxUrl);
    expect(ada.page.url()).toBe(`${server.url}#/${FLASK}`);
    await ada.writeApp();

    await press(ada.page, "On the server");
    await reloadsBy(ada, "Run in this tab");
    await ada.succeeds("test ! -e /etc/drydock/sandbox && grep Flask app.py && echo tab > from-tab");
    await ada.page.getByRole("treeitem", { name: "from-tab" }).waitFor();
    await expect.poll(() => server.containers(), PATIENCE).toEqual([]);

    await press(ada.page, "In this tab");
    await reloadsBy(ada, "Run on the server");
    await ada.page.close();
    const again = await atPrompt(server.url, FLASK, ada);
    await runs(again.page, "On the server");
    await again.succeeds("grep Flask app.py && grep tab from-tab");
    await again.student.step("Write the app").getByText("(passed)").first().waitFor({ state: "attached" });
});

test("a reload and a reopened tab reattach without the emulator, and a second tab asks first", async () => {
    const server = await startServer(["serve"]);
    const { context } = await newBrowser();
    const asked: string[] = [];
    context.on("request", request => asked.push(request.url()));
    const first = new LessonPage(await context.newPage(), server.sandboxUrl);
    await first.start();
    await first.succeeds("docker volume create mine && shell=same");
    await first.page.reload();
    await first.student.ready();
    await first.succeeds("test $shell = same");
    await first.page.close();
    const reopened = await atPrompt(server.url, FLASK, first);
    await reopened.succeeds("test $shell = same");

    const second = await visit(server.url, "playground", first);
    await shows(second.page, "Your sandbox is open in another tab.");
    await reopened.succeeds("test $shell = same");
    await reloadsBy(second, "Move the sandbox here");
    await second.succeeds("docker volume inspect mine");
    await press(reopened.page, "Restart");
    await shows(reopened.page, "Your sandbox is open in another tab.");
    await second.succeeds("docker volume inspect mine");
    // Ruff belongs to the editor
    expect(asked.filter(url => !url.includes("/ruff_wasm") && /\.wasm|\/vm\/(files|disk|bases)\//.test(url))).toEqual(
        [],
    );
});

test("a full server queues and offers the tab, and a wrong link gets no sandbox", async () => {
    const server = await startServer(["serve"], ["--sandbox-max", "1"]);
    const ada = await atPrompt(server.sandboxUrl);
    const ben = await visit(`${server.url}?sandbox=wrong`);
    await ben.page.getByRole("alert").getByRole("button", { name: "Run in this tab" }).waitFor();

    await ben.page.goto(`${server.sandboxUrl}#/${FLASK}`);
    await shows(ben.page, "You are number 1 in the queue.");
    expect(await violations(ben.page)).toEqual([]);
    await press(ben.page, "Run in this tab");
    await runs(ben.page, "In this tab");
    await ben.page.close();

    const later = await visit(server.url, FLASK, ben);
    await shows(later.page, "You are number 1 in the queue.");
    await press(ada.page, "On the server");
    await press(ada.page, "Run in this tab");
    await later.student.ready();
    await later.succeeds("docker ps");
    expect(await later.page.getByText("in the queue").count()).toBe(0);
});

test("what is edited while the server is away reaches the tab, and later the sandbox", async () => {
    const server = await startServer(["serve"]);
    const ada = await atPrompt(server.sandboxUrl);
    await ada.student.writeFile("note", "before");
    await ada.succeeds("until grep before note; do sleep 0.1; done; docker volume create mine");
    await server.kill();
    await shows(ada.page, "The connection to your sandbox is lost.");
    for (const text of ["first", "meanwhile"]) await ada.student.writeFile("note", text);

    await step("the page stays while a reload would fail", async () => {
        await press(ada.page, "Run in this tab");
        await shows(ada.page, "Keep this page open");
    });

    await server.startAgain({ sandboxes: false });
    await reloadsBy(ada, "Run in this tab");
    await ada.succeeds("grep meanwhile note");
    await ada.page.close();

    await server.kill();
    await server.startAgain();
    await (await atPrompt(server.url, FLASK, ada)).succeeds("docker volume inspect mine && grep meanwhile note");
});

test("an idle sandbox warns, stays when asked, and ends with its files saved", async () => {
    const server = await startServer(["serve"], ["--sandbox-idle", "0.75"]);
    const ada = await atPrompt(server.sandboxUrl);
    const warning = ada.page.getByText("Your sandbox ends in");
    await press(ada.page, "Keep it running");
    await warning.waitFor({ state: "detached" });
    // neither output nor the page's own polling is activity
    await ada.succeeds("echo kept > note; while sleep 1; do date; done &");
    await warning.waitFor();
    await press(ada.page, "Restart the machine");
    await freshPrompt(ada);
    await ada.succeeds("grep kept note");
});

function largeCourse(): string {
    const folder = temporaryFolder();
    const files = {
        "course.yaml": "id: large\ntitle: Large\nsummary: One lesson.\n",
        "01-a/part.yaml": "id: a\ntitle: A\nsummary: Memory.\n",
        "01-a/01-b/lesson.md": `---
{ id: a/b, title: Large, summary: Memory., version: 1, difficulty: beginner, minutes: 5, objectives: [write a file], requires: { memory: 1024 } }
---
It needs memory.

## Write {#write}
Write \`note\`.
`,
        "01-a/01-b/checks.yaml":
            "write:\n  goal: note exists\n  expect: [file: { path: note }]\n  hints: [Use touch., Name it., Run it.]\n",
        "01-a/01-b/solve.sh": "## step: write\ntouch note\n",
    };
    for (const [path, text] of Object.entries(files)) {
        mkdirSync(dirname(join(folder, path)), { recursive: true });
        writeFileSync(join(folder, path), text);
    }
    return folder;
}

test("a lesson that needs more opens in the tab with the reason, and the sandbox waits", async () => {
    const server = await startServer(["serve", "--course", largeCourse()], ["--sandbox-memory", "768"]);
    const reason = "This lesson needs 1024 MB of memory, and a sandbox on the server has 768 MB.";
    const ada = await atPrompt(server.sandboxUrl);
    await ada.succeeds("docker volume create mine");
    await ada.page.goto(`${server.url}#/@large/a/b`);
    await shows(ada.page.getByRole("alertdialog"), reason);
    await press(ada.page, "Run in this tab");
    await shows(ada.page, `The machine runs in this tab. ${reason}`);
    await runs(ada.page, "In this tab");

    await ada.page.goto(`${server.url}#/${FLASK}`);
    await reloadsBy(ada, "Run on the server");
    await ada.succeeds("docker volume inspect mine");
});
