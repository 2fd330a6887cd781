/** A lesson's whole way: recorded, exported, proved, taken in another profile, and judged by the command line. */
import { execFile } from "node:child_process";
import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { promisify } from "node:util";
import { expect, onTestFinished } from "vitest";
import { root } from "../../../src/shared/node/project";
import type { LessonPage } from "../../browser/lesson-page";
import { step } from "../../browser/step";
import type { Visit } from "../visit";
import { StudioPage } from "./studio-page";

const run = promisify(execFile);

export interface RecordedLesson {
    /** The course's title, in lower case. */
    course: string;
    record(studio: StudioPage): Promise<void>;
    /** What the author does once the lesson is proved. */
    afterProof?(studio: StudioPage): Promise<void>;
    take(lesson: LessonPage, courseId: string): Promise<void>;
    /** Whether `solve` can do without the emulator. */
    native: boolean;
}

type OpenProfile = () => Promise<Pick<Visit, "page" | "url" | "complaints" | "close">>;

async function inNewProfile(open: OpenProfile, work: (studio: StudioPage) => Promise<void>): Promise<void> {
    const visit = await open();
    try {
        await work(new StudioPage(visit.page, visit.url));
        expect(visit.complaints).toEqual([]);
    } catch (thrown) {
        console.log(await visit.page.locator("body").innerText(), visit.complaints);
        throw thrown;
    } finally {
        await visit.close();
    }
}

export async function roundTrip(lesson: RecordedLesson, open: OpenProfile): Promise<void> {
    const folder = mkdtempSync(join(tmpdir(), "drydock-studio-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    await inNewProfile(open, async studio => {
        await lesson.record(studio);
        await step("the downloads", async () => {
            await studio.enter("Edit");
            await studio.openFile("checks.yaml");
            await studio.shows("No problems");
            await studio.picture("edit");
            await studio.enter("Publish");
            for (const what of ["folder", ".drydock file"]) await studio.download(`Download the ${what}`, folder);
        });
        await step("the proof", async () => {
            expect(await studio.prove()).toContain("The lesson is proved.");
            await studio.picture("prove");
        });
        await lesson.afterProof?.(studio);
    });
    const courseId = basename(
        readdirSync(folder).find(name => name.endsWith(".zip"))!,
        ".zip",
    );
    const course = join(folder, courseId);
    await step("a student takes it", () =>
        inNewProfile(open, async visit => {
            await visit.page.goto(`${visit.url}#/`);
            await visit.page.getByLabel("A packed course").setInputFiles(`${course}.drydock`);
            await visit.page.getByRole("button", { name: `Remove ${lesson.course}` }).waitFor();
            await lesson.take(visit, courseId);
        }),
    );
    await step("the command line agrees", async () => {
        await run("python3", ["-m", "zipfile", "-e", `${course}.zip`, folder]);
        for (const command of [
            ["lint", "--strict"],
            ["solve", "--prose", "--runs", "1", ...(lesson.native ? ["--native"] : [])],
        ])
            await run(process.execPath, ["--import", "tsx", "src/cli/main.ts", ...command, "--course", course], {
                cwd: root,
            });
    });
}
