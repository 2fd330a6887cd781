/**
 * The lesson images/flask as a student does it, in Chromium, through nothing but the interface: editor, terminal,
 * preview, Check.
 */
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { takeLongTasks, watchLongTasks } from "../bench/browser";
import { flaskSteps, SENTENCE } from "../deployments/lessons";
import { root } from "../../src/shared/node/project";
import { step, WHOLE_LESSON } from "../browser/step";
import { SLOW, solution, Visit } from "./visit";

test("a student in Chromium does the Flask lesson, with wrong turns", { timeout: WHOLE_LESSON }, async () => {
    const visit = await Visit.open();
    onTestFinished(() => visit.close());
    const { page, student } = visit;
    await watchLongTasks(page);

    const saysWhy = (title: string, why: string | RegExp) => visit.saysWhy(title, why);

    await step("gets a prompt with the engine up", async () => visit.start());

    await step("is told what is missing, writes the app, and passes", async () => visit.writeApp());

    await step("mistypes the Dockerfile and reads why the build fails", async () => {
        await student.writeFile("Dockerfile", solution("Dockerfile").replace("WORKDIR", "WORKDIRR"));
        await saysWhy("Write the Dockerfile", /WORKDIRR/);
        const { code } = await student.type("docker build -t docker-flask:1.0 .", { timeout: SLOW });
        expect(code).not.toBe(0);
        await visit.terminalShows("unknown instruction: WORKDIRR");
    });

    await step("corrects it, answers the question, and passes", async () => flaskSteps.writeDockerfile(visit));

    await step("builds an app that exits at once and is told so", async () => {
        await student.writeFile(
            "app.py",
            `raise SystemExit("no database")\n# ${SENTENCE} Flask(__name__) host="0.0.0.0"`,
        );
        await flaskSteps.build(visit);
        expect((await student.type("docker run -d --name broken -p 5000:5000 docker-flask:1.0")).code).toBe(0);
        await saysWhy("Run it and open it", /no database/);
        expect((await student.type("docker rm -f broken")).code).toBe(0);
    });

    await step("builds the real one by clicking the command", async () => {
        await student.writeFile("app.py", solution("app.py"));
        await student.openStep("Build the image");
        await student.step("Build the image").getByRole("button", { name: "Run" }).first().click();
        expect((await student.commandEnd({ timeout: SLOW })).code).toBe(0);
        // a figure, not a verdict: how long a task takes depends on the machine too, and `bench` compares it with the
        // bar
        const tasks = await takeLongTasks(page);
        console.log(
            `longest tasks of the main thread since navigation: ${tasks
                .sort((a, b) => b - a)
                .slice(0, 5)
                .join(", ")} ms`,
        );
    });

    await step("runs it and sees its sentence in the preview", async () => {
        await flaskSteps.run(visit);
        await page.screenshot({ path: join(root, "tests/output/lesson.png") });
    });

    await step("publishes it on 8000 instead", async () => flaskSteps.publishElsewhere(visit));

    await step("takes a port that is taken, is told so, and runs the image twice", async () => {
        expect((await student.type("docker run -d --name second -p 8000:5000 docker-flask:1.0")).code).not.toBe(0);
        await visit.terminalShows("port is already allocated");
        await saysWhy("Run it twice", /port/);
        await student.type("docker rm second");
        await flaskSteps.runTwice(visit);
    });

    await step("finds files and progress again after a reload", async () => {
        await visit.findsAgain("Run it twice", "Dockerfile", "FROM python:3.13-slim");
    });

    // after the reload: a machine that was kept meanwhile would come back with it running
    await step("`yes` floods the terminal; the page answers, and Ctrl-C brings the prompt back", async () => {
        await student.focusTerminal();
        await page.keyboard.type("yes");
        await page.keyboard.press("Enter");
        const until = Date.now() + 10_000;
        while (Date.now() < until) {
            await page.getByRole("button", { name: /Help/ }).click(); // times out if the page does not respond
            await page.keyboard.press("Escape");
        }
        await student.focusTerminal();
        await page.keyboard.press("Control+c");
        // by name: after a reload, the page may have counted the last command of the kept terminal once more
        const ended = () =>
            page.evaluate(() =>
                performance
                    .getEntriesByName("drydock:command")
                    .map(entry => (entry as PerformanceMark).detail as object),
            );
        await expect
            .poll(ended, { timeout: 60_000 })
            .toContainEqual(expect.objectContaining({ command: "yes", code: 130 }));
        await student.type("echo still here");
        await expect.poll(() => student.terminalText(), { timeout: 60_000 }).toContain("\nstill here");
    });

    await step("no request left the page's own origins", () => {
        const own = [new URL(visit.server.url).origin, new URL(visit.server.previewUrl).origin];
        const { asked, complaints } = visit;
        expect(asked.length).toBeGreaterThan(20);
        expect(asked.filter(url => !/^(data|blob):/.test(url) && !own.includes(new URL(url).origin))).toEqual([]);
        expect(complaints).toEqual([]);
    });
});
