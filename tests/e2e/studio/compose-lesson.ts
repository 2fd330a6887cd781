/** A lesson of five steps, as its author records it and as a student takes it. */
import type { LessonPage } from "../../browser/lesson-page";
import { step } from "../../browser/step";
import { nativeIfPossible } from "../../machine/machine";
import type { RecordedLesson } from "./round-trip";
import type { StudioPage } from "./studio-page";

const WEB = `services:
  web:
    image: busybox
    command: httpd -f -p 80 -h /site
    stop_signal: SIGKILL
    ports:
      - 8000:80
    volumes:
      - .:/site`;

const WORKER = `
  worker:
    image: busybox
    command: sleep 100000
    stop_signal: SIGKILL`;

const SCALE = "docker compose up -d --scale worker=2";

async function record(studio: StudioPage): Promise<void> {
    const { page, student } = studio;
    await step("start files", async () => {
        await studio.newCourse("Shop", "A shop in Compose", "Run, scale and stop a small shop with Compose.");
        await studio.enter("Record");
        await studio.record("Record start files", () => student.writeFile("index.html", "The shop is open"));
        await studio.press("Add to the lesson");
    });
    await step("a step with a file and a typo", async () => {
        await studio.record("Record step 1", async () => {
            await studio.pasteFile("compose.yaml", WEB);
            await student.type("dokcer compose up -d");
            await studio.succeeds("docker compose up -d");
        });
        await studio.describe("Start the shop", "Describe the web server, then start it.");
        await studio.picture("record");
        await studio.press("Add to the lesson");
    });
    await step("a prediction", async () => {
        await studio.record("Record step 2", () => studio.succeeds("curl -s localhost:8000"));
        await page.locator("summary", { hasText: "Output" }).click();
        await page.getByLabel("Ask students to predict it").check();
        await page.getByLabel("Wrong choices").fill("Not found");
        await studio.add("Visit it", "The server sends the files of your folder.");
    });
    await step("a recording outlasts a reload", async () => {
        await studio.record("Record step 3", async () => {
            await studio.pasteFile("compose.yaml", WEB + WORKER);
            await studio.succeeds("docker compose up -d");
        });
        await page.reload();
        await studio.press("Replay");
        await studio.add("Add a worker", "Compose starts only what is new.");
    });
    await step("the student's own work, and the end", async () => {
        await studio.record("Record step 4", () => studio.succeeds(SCALE));
        await page.getByLabel("work it out alone").check();
        await studio.add("Scale up", "Run two workers.");
        await studio.record("Record step 5", () => studio.succeeds("docker compose down"));
        await studio.add("Close the shop", "Remove its containers and its network.");
    });
    await step("another right way and a wrong way", async () => {
        await studio.record(["Scale up", "another right way"], () => studio.succeeds("docker compose scale worker=2"));
        await studio.shows("The checks accept this way.");
        await studio.add("the scale command");
        await studio.record(["Scale up", "a wrong way"], () => studio.succeeds("docker compose scale worker=3"));
        await studio.shows("The checks refuse this way.");
        await studio.succeeds("docker compose scale worker=1");
        await studio.add("one too many");
    });
}

/** Clicks the blocks of a step. */
export async function follow({ student }: LessonPage, title: string): Promise<void> {
    await student.openStep(title);
    await student.step(title).getByText("Goal", { exact: true }).waitFor();
    for (const button of await student
        .step(title)
        .getByRole("button", { name: /^(Save as|Run) / })
        .all()) {
        const isCommand = (await button.innerText()) === "Run";
        await button.click();
        if (isCommand) await student.commandEnd();
    }
}

async function afterProof(studio: StudioPage): Promise<void> {
    await studio.shows('Accepts "the scale command"; refuses 1 wrong way');
    await step("the author tries it", async () => {
        await studio.enter("Try");
        await studio.student.skipEnded();
        await follow(studio, "Start the shop");
        await studio.passes("Start the shop");
    });
}

async function take(lesson: LessonPage, courseId: string): Promise<void> {
    const { page, student, url } = lesson;
    await student.open(url, `@${courseId}/basics/a-shop-in-compose`);
    for (const title of ["Start the shop", "Visit it", "Add a worker", "Scale up", "Close the shop"]) {
        await student.openStep(title);
        if (title === "Visit it") await page.getByLabel("The shop is open").check();
        await (title === "Scale up" ? lesson.succeeds(SCALE) : follow(lesson, title));
        await lesson.passes(title);
    }
    await page.getByText("You passed all 5 steps").waitFor();
}

export const composeLesson: RecordedLesson = { course: "shop", record, afterProof, take, native: nativeIfPossible };
