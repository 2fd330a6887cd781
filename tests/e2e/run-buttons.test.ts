// @module-tag slow
/**
 * The first lesson and the Flask lesson in the VM, by a student who types no command: they press Run, and where a step
 * leaves the command to them, the Run of its last hint. Screenshots go to tests/output/run-buttons.
 */
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { root } from "../../src/shared/node/project";
import { step, WHOLE_LESSON } from "../browser/step";
import { SENTENCE } from "../deployments/lessons";
import { SLOW, solution, Visit } from "./visit";

async function open(lesson: string, { phone = false } = {}) {
    const visit = await Visit.open({ touch: phone });
    onTestFinished(() => visit.close());
    const { page, student } = visit;
    if (phone) await page.setViewportSize({ width: 390, height: 844 });
    await student.open(visit.url, lesson);
    const current = page.locator("section.step.current");
    const button = (name: string | RegExp) => current.getByRole("button", { name, exact: true });
    const shoot = (name: string) => page.screenshot({ path: join(root, "tests/output/run-buttons", `${name}.png`) });

    /** Waits for each line of the block. `codes`: their exit statuses. */
    async function run(name: string | RegExp, codes = [0]): Promise<void> {
        await student.skipEnded();
        await button(name).last().click();
        for (const code of codes)
            expect((await student.commandEnd({ timeout: SLOW })).code, await student.terminalText()).toBe(code);
    }

    async function showHints(): Promise<void> {
        for (const name of [/^Hint/, /^Next hint/, /^Next hint/]) await button(name).click();
    }

    /** Does the open step, sees it pass, and goes on as the page offers. */
    const take = (title: string, work: () => Promise<unknown>) =>
        step(title, async () => {
            await current.getByRole("heading", { name: title }).waitFor();
            await work().finally(() => shoot(title));
            await visit.passes(title);
            await button(/^(Next step|What is next\?)$/).click();
        });

    const choose = (name: string) => current.getByRole("radio", { name }).check();
    return { visit, page, student, current, button, shoot, run, showHints, take, choose };
}

test("the first lesson", { timeout: WHOLE_LESSON }, async () => {
    const { visit, page, student, current, button, shoot, run, showHints, take, choose } = await open("containers/why");

    await take("Run your first container", async () => {
        await visit.saysWhy("Run your first container", "No container has printed its greeting yet");
        expect(await current.innerText()).not.toContain("docker start");
        await run("Run docker run hello-world");
    });
    await take("Look around inside", async () => {
        await button(/^Run docker run -it/).click();
        await expect.poll(() => student.terminalText(), { timeout: SLOW }).toMatch(/root@[0-9a-f]{12}:\/#/);
        await run("Run docker ps");
        await visit.terminalShows("explore");
        await shoot("docker ps beside the shell");
        await showHints();
        await button(/^Run docker rm -f explore/).click();
    });
    await take("One image, many containers", async () => {
        await choose("No, because");
        await run(/^Run docker run debian/, [2]);
    });
    await take("Run Python without installing it", async () => {
        await showHints();
        await run(/^Run docker run python/);
    });
    await take("From bare metal to containers", () => choose("Running kernels"));
    await take("What containers changed", async () => {
        await choose("Both follow");
        await choose("Microservices");
    });
    await page.getByText("You passed all 6 steps").waitFor();

    await step("what is typed after Run goes to the terminal", async () => {
        await run("Run docker container prune -f");
        await page.keyboard.type("ls /\n");
        expect(await student.commandEnd()).toMatchObject({ command: "ls /", code: 0 });
        await shoot("first lesson complete");
    });

    await step("the logo leads to the courses", async () => {
        await page.getByRole("link", { name: "Drydock: all courses" }).click();
        await page.getByRole("link", { name: "Open the playground" }).waitFor();
        expect(new URL(page.url()).hash).toBe("#/");
    });
    expect(visit.complaints).toEqual([]);
});

test("the Flask lesson", { timeout: WHOLE_LESSON }, async () => {
    const { visit, page, student, current, button, shoot, run, showHints, take, choose } = await open("images/flask");
    async function follow(link: string, text: string): Promise<void> {
        await current.getByRole("link", { name: link, exact: true }).click();
        await (await visit.previewed()).getByText(text).waitFor({ timeout: SLOW });
    }

    await take("Write the app", async () => {
        for (const file of ["app.py", "requirements.txt"]) {
            await button(`Save as ${file}`).click();
            await page.getByRole("tab", { name: file, selected: true }).waitFor();
            await page.locator(".monaco-editor .view-line", { hasText: "flask" }).first().waitFor();
        }
    });
    await take("Write the Dockerfile", async () => {
        await student.writeFile("Dockerfile", solution("Dockerfile").replace('["app.py"]', "app.py"));
        await visit.saysWhy("Write the Dockerfile", 'CMD ["app.py"]');
        await shoot("advice on the shell form");
        await student.writeFile("Dockerfile", solution("Dockerfile"));
        await choose("COPY . . and what follows it");
    });
    await take("Build the image", async () => {
        await run("Run docker build -t docker-flask:1.0 .");
        await run("Run docker images --format table");
        await run(/^Run echo/, [0, 0]);
    });
    await take("Run it and open it", async () => {
        await run(/^Run docker run/);
        await run("Run docker ps");
        await follow("the page on port 5000", SENTENCE);
    });
    await take("Publish it on another port", async () => {
        await run(/^Run docker rm/);
        await showHints();
        await run(/^Run docker run -d -p 8000/);
        await follow("port 8000", SENTENCE);
        await current.getByRole("textbox").fill("port 5000");
        await current.getByRole("textbox").press("Tab");
    });
    await take("Run it twice", async () => {
        await run(/^Run docker run -d --name second/, [125]);
        await run(/^Run docker ps -a/, [0, 0]);
        await showHints();
        await run(/^Run docker run -d -p 7000/);
    });
    await page.getByText("You passed all 6 steps").waitFor();
    await shoot("Flask complete");
    expect(visit.complaints).toEqual([]);
});

test("on a phone", { timeout: WHOLE_LESSON }, async () => {
    const { visit, page, student, button, shoot } = await open("containers/why", { phone: true });

    await step("the first Run shows its command once, and raises no keyboard", async () => {
        await shoot("phone lesson");
        await button("Run docker run hello-world").tap();
        await student.commandEnd({ timeout: SLOW });
        expect(await page.locator(".xterm textarea:focus").count()).toBe(0);
        await page.setViewportSize({ width: 390, height: 2000 }); // room for all of the output
        await visit.terminalShows("Hello from Docker!");
        await shoot("phone terminal");
        const text = await student.terminalText();
        expect(text.split("Hello from Docker!")[0]!.match(/workspace|docker/g), text).toEqual(["workspace", "docker"]);
        await page.setViewportSize({ width: 390, height: 844 });
    });

    await step("the preview's error page follows the theme", async () => {
        const background = async () =>
            (await visit.previewed())
                .locator("body")
                .evaluate(body => getComputedStyle(body).backgroundColor)
                .catch(String);
        await page.getByRole("tab", { name: "Preview" }).tap();
        await visit.address.fill("localhost:8080?x=1");
        await visit.address.press("Enter");
        await (await visit.previewed()).getByText("Nothing is responding on port 8080").waitFor({ timeout: SLOW });
        await page.getByRole("button", { name: "Use the dark theme" }).tap();
        await expect.poll(background, { timeout: 60_000 }).toBe("rgb(22, 25, 31)");
        await shoot("phone preview dark");
    });
});
