/** One browser profile with a running container, while its site gets new images. */
import type { Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { currentImage } from "../../src/image/store/current-image";
import { ensurePage } from "../../src/hosting/server/page";
import { startServer, type RunningServer } from "../../src/hosting/server/server";
import { openBrowser, type Browser } from "../browser/chromium";
import { step } from "../browser/step";
import { Student } from "../browser/student";
import { imageVariants, otherDisk, otherId } from "../machine/image-variants";
import { SLOW } from "./visit";

const STEP = "Run one program";
const GONE = /this site no longer has the VM image that it was saved on/;

const variant = imageVariants();
let original: string;
let otherBase: string;
let server: RunningServer | undefined;
let browser: Browser;
let page: Page;
let student: Student;

/** Restarts the server at the same address, which the browser's storage belongs to. */
async function serve(image: string, earlier: string[] = []): Promise<string> {
    const portOf = (url: string | undefined): number => (url ? Number(new URL(url).port) : 0);
    const ports = { port: portOf(server?.url), previewPort: portOf(server?.previewUrl) };
    await server?.close();
    server = await startServer({ ...ports, dist: await ensurePage(), image, earlier: async () => earlier });
    return server.url;
}

const passed = () => student.step(STEP).getByText("(passed)").first().waitFor({ state: "attached", timeout: SLOW });
const checkpoint = (name: string) => page.getByRole("dialog").getByRole("listitem").filter({ hasText: name });

async function prints(command: string, line: string): Promise<void> {
    await student.type(command);
    await expect.poll(() => student.terminalText(), { timeout: 60_000 }).toContain(`\n${line}\n`);
}

/** `moment` tells this answer from those in the restored scrollback. */
const containerRuns = (moment: string) =>
    prints(`docker ps --format '${moment}: {{.Names}} {{.State}}'`, `${moment}: clock running`);

async function openCheckpoints(): Promise<void> {
    await page.getByRole("button", { name: "Reset" }).click();
    await page.getByRole("menuitem", { name: /^Restore a checkpoint/ }).click();
}

async function save(name: string): Promise<void> {
    await openCheckpoints();
    await page.getByRole("textbox", { name: "Name" }).fill(name);
    await page.getByRole("button", { name: "Save checkpoint" }).click();
    await checkpoint(name).waitFor({ timeout: SLOW });
    expect(await page.getByRole("dialog").textContent()).not.toContain("files and progress only");
    await page.keyboard.press("Escape");
}

async function reload(): Promise<void> {
    await page.reload();
    await student.ready();
}

beforeAll(async () => {
    original = (await currentImage()).folder;
    otherBase = await variant(otherDisk);
    browser = await openBrowser();
    page = browser.context.pages()[0] ?? (await browser.context.newPage());
    student = new Student(page);
    await student.open(await serve(original), "containers/lifecycle");
    await student.type("docker run busybox date");
    await student.type("docker ps -a");
    await page.getByRole("radio", { name: "It has stopped, but it still exists" }).check();
    const check = student.step(STEP).getByRole("button", { name: /^Check/ });
    if (await check.isVisible()) await check.click();
    await passed();
    await student.type("echo my notes >/workspace/notes.txt");
    await student.type("docker run -d --name clock busybox sleep 10000");
    await save("first image");
});

afterAll(async () => {
    await browser?.close();
    await server?.close();
});

test("a student's work outlasts new images", async () => {
    await step("the container survives a new image on the same base", async () => {
        await serve(await variant(otherId));
        await reload();
        await containerRuns("same base");
    });

    await step("and a new base while the earlier one is served, in the open tab and after a reload", async () => {
        await serve(otherBase, [original]);
        await prints("docker exec clock echo still open", "still open");
        await reload();
        await containerRuns("earlier base");
        await save("on the earlier base");
    });

    await step("when its base is gone, files, progress and checkpoints stay, and the page says why", async () => {
        await serve(otherBase);
        await reload();
        await page.getByText(GONE).waitFor();
        await prints("echo containers: $(docker ps -aq | wc -l), $(cat notes.txt)", "containers: 0, my notes");
        await passed();
        await openCheckpoints();
        for (const name of ["first image", "on the earlier base"])
            await checkpoint(name).getByText("files and progress only").waitFor();
    });
});
