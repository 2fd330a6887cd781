/** The lab's views of calls and layers, beside a terminal in which a student works. */
// @module-tag slow
import type { Locator, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { Student } from "../browser/student";
import { step } from "../browser/step";
import { SLOW, Visit } from "./visit";

const DOCKERFILE = `FROM busybox
WORKDIR /app
RUN head -c 300000 /dev/zero > junk
COPY note.txt .
RUN rm junk
CMD ["cat", "note.txt"]`;

describe("the lab in Chromium", () => {
    let visit: Visit;
    let page: Page;
    let student: Student;
    let lab: Locator;

    beforeAll(async () => {
        visit = await Visit.open({ native: true });
        ({ page, student } = visit);
        lab = page.getByRole("region", { name: "Inspector", exact: true });
        await student.open(visit.url);
    });
    afterAll(async () => visit?.close());

    const show = async (view: string) => {
        await page.getByRole("tab", { name: "Inspector", exact: true }).click();
        await lab.getByRole("tab", { name: view }).click();
    };

    test("the view of calls", async () => {
        await step("shows what docker run asks the engine, with a curl for each", async () => {
            await show("Calls");
            await lab.getByText("No calls yet").waitFor();
            await student.type("docker run --rm --name hello -e API_TOKEN=hunter2 busybox echo hi");
            const calls = lab.getByRole("table");
            for (const name of [
                /^Create a container POST \/containers\/create\?name=hello/,
                /^Start the container \w{12} POST/,
            ])
                await calls.getByRole("button", { name }).waitFor({ timeout: SLOW });
            await calls.getByRole("button", { name: /^Create a container/ }).click();
            await calls.getByText(/^curl --unix-socket .*"Image":"busybox"/).waitFor();
            expect(await lab.textContent()).not.toContain("hunter2");
            // curl itself is seen, too, and nothing of what the page asks
            await student.type("curl -s --unix-socket /var/run/docker.sock http://localhost/version");
            await calls
                .getByRole("button", { name: /^Which version is the engine\? GET \/version/ })
                .waitFor({ timeout: SLOW });
            expect(await calls.getByRole("rowheader", { name: /^(docker|curl) / }).count()).toBe(2);
        });

        await step("leaves docker as it was when it is closed", async () => {
            await page.getByRole("tab", { name: "Preview", exact: true }).click();
            expect((await student.type("docker ps")).code).toBe(0);
            await student.type("ls /run/docker.sock*");
        });
    });

    test("takes an image apart into layers, each with its line of the Dockerfile", async () => {
        await student.writeFile("note.txt", "Docker is fun");
        await student.writeFile("Dockerfile", DOCKERFILE);
        expect((await student.type("docker build -t layered .", { timeout: SLOW })).code).toBe(0);
        await show("Layers");
        await lab.getByRole("combobox", { name: "Image" }).selectOption("layered:latest");
        const layers = lab.getByRole("table", { name: /^Layers of layered:latest/ });
        for (const line of [2, 3, 4, 5, 6])
            await layers.getByRole("button", { name: `Open Dockerfile:${line}` }).waitFor({ timeout: SLOW });
        await layers.getByRole("button", { name: "RUN rm junk" }).click();
        await layers.getByText("/app/junk").waitFor({ timeout: SLOW });
        await lab.getByRole("button", { name: "Find wasted space" }).click();
        await lab.getByText(/300\.0 kB wasted/).waitFor({ timeout: SLOW });
        await lab.getByRole("combobox", { name: "Compare with" }).selectOption("busybox:latest");
        await lab.getByText("1 shared with busybox:latest").waitFor();
        await layers.getByRole("button", { name: "Open Dockerfile:4" }).click();
        await page.getByRole("tab", { name: /^Dockerfile/, selected: true }).waitFor();
    });
});
