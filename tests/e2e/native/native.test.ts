/** The page on a native guest, as `preview --native` serves it. */
// @module-tag slow
import { spawn } from "node:child_process";
import { once } from "node:events";
import { describe, expect, onTestFinished, test } from "vitest";
import { root } from "../../../src/shared/node/project";
import { openBrowser } from "../../browser/chromium";
import { LessonPage } from "../../browser/lesson-page";
import { step } from "../../browser/step";
import { completeFlask } from "../../deployments/lessons";
import { nativeIfPossible } from "../../machine/machine";
import { completeWithCut } from "./with-cut";

function preview(lesson: string) {
    const child = spawn(process.execPath, ["src/cli/bootstrap.mjs", "preview", "--native", "--port", "0", lesson], {
        cwd: root,
    });
    let output = "";
    for (const stream of [child.stdout, child.stderr]) stream.on("data", (text: Buffer) => (output += text.toString()));
    const exited = once(child, "close");
    const stop = async () => void (child.kill("SIGINT"), await exited);
    onTestFinished(stop);
    return { output: () => output, exited, stop };
}

test("preview --native refuses a cluster", async () => {
    const { exited, output } = preview("orchestration/swarm");
    expect((await exited)[0]).toBe(1);
    expect(output()).toContain("A cluster cannot run on a native guest");
});

describe.runIf(nativeIfPossible)("on a native guest", () => {
    test("the Flask lesson is completed, with the connection cut", () => completeWithCut(completeFlask));

    test("an author previews a lesson", async () => {
        const server = preview("images/flask");
        await expect.poll(server.output, { timeout: 300_000 }).toMatch(/AS ROOT[^]*Ctrl-C/);
        const url = /http:\/\/localhost:\d+\/\?native=\w+/.exec(server.output())![0];
        const browser = await openBrowser();
        onTestFinished(() => browser.close());
        const page = browser.context.pages()[0]!;
        const complaints: Error[] = [];
        page.on("pageerror", error => complaints.push(error));
        const lesson = new LessonPage(page, url);
        const { student } = lesson;
        const shows = (text: string) => page.getByText(text).first().waitFor();

        await step("a link with another secret says what to do", async () => {
            await page.goto(`${url}0#/images/flask`);
            await shows("Open the link that the server's terminal shows now");
        });

        await step("a reload finds the container, the screen, and the command that runs", async () => {
            await student.open(url, "images/flask");
            await lesson.succeeds("mine=$(docker run -d busybox sleep 1000); echo before-$((6*7))");
            await page.keyboard.type("echo waits-$((6*7)); read word; echo $word > word.txt\n");
            await lesson.terminalShows("waits-42");
            for (let reloads = 0; reloads < 2; reloads++) {
                await page.reload();
                await student.ready();
            }
            await lesson.terminalShows("before-42");
            await student.focusTerminal();
            await page.keyboard.type("again\n");
            await expect.poll(() => student.terminalText()).toMatch(/again\n.*#$/);
            await lesson.succeeds("grep again word.txt && docker exec $mine true");
        });

        await step("the Network panel lists what the server answered, and has no way online", async () => {
            await lesson.succeeds("curl -sf python.lab/simple/flask/ >/dev/null && ! docker pull python:3.9-slim");
            await page.getByRole("tab", { name: "Network" }).click();
            const panel = page.getByRole("region", { name: "Network" });
            await panel.getByRole("row", { name: /flask.*The server/ }).waitFor();
            expect(await panel.getByRole("switch").count()).toBe(1);
            await page.getByRole("button", { name: "Use stand-ins" }).click();
            await lesson.succeeds("docker pull python:3.9-slim");
            await shows("for python:3.9-slim");
        });

        await step("checkpoints are not offered, and a restart gives a fresh guest with the files", async () => {
            await page.getByRole("button", { name: "Reset" }).click();
            expect(await page.getByRole("menu").innerText()).not.toMatch(/checkpoint/i);
            await page.getByRole("menuitem", { name: /Get a fresh machine/ }).click();
            await page.getByRole("alertdialog").getByRole("button", { name: "Restart" }).click();
            await expect.poll(() => student.terminalText()).toMatch(/^[^\n]*#$/);
            await shows("Engine ready");
            await lesson.succeeds('test -z "$mine$(docker ps -aq)" && grep again word.txt');
        });

        await step("a cluster does not start", async () => {
            const other = await browser.context.newPage();
            await other.goto(`${url}#/playground/swarm`);
            await other.getByText("A cluster cannot run on a native guest").first().waitFor();
            await other.close();
        });

        await step("the page says when the server was stopped", async () => {
            await server.stop();
            await shows("The server was stopped");
            expect(complaints).toEqual([]);
        });
    });
});
