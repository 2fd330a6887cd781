/** The shortest way through the studio. compose.test.ts takes a whole lesson to a student. */
import { expect, onTestFinished, test } from "vitest";
import { WHOLE_LESSON } from "../../browser/step";
import { Visit } from "../visit";
import { StudioPage } from "./studio-page";

test("a step is recorded, gets checks of its own, and is proved", { timeout: WHOLE_LESSON }, async () => {
    const visit = await Visit.open({ native: true });
    onTestFinished(() => visit.close());
    const studio = new StudioPage(visit.page, visit.url);

    await studio.newCourse("Shop", "A first container", "Start a container in the background.");
    await studio.enter("Record");
    await studio.record("Record step 1", () => studio.succeeds("docker run -d --name till busybox sleep 100000"));
    await studio.add("Open the till", "Start it in the background.");

    await studio.enter("Edit");
    await studio.openFile("checks.yaml");
    await studio.shows("No problems");
    await expect.poll(() => visit.page.locator(".monaco-editor:visible").innerText()).toMatch(/name:\s+till/);

    await studio.enter("Try");
    await studio.student.ready();
    await studio.student.writeFile("notes.txt", "written under Try");

    // the proof runs the checks before and after the recorded command, in a fresh guest
    expect(await studio.prove()).toContain("The lesson is proved.");

    await studio.enter("Try");
    await studio.student.ready();
    await studio.succeeds("grep -q 'under Try' notes.txt");
    await studio.button("Start over").click();
    await studio.shows("Your changes to notes.txt are in no recording");
    await studio.button("Stay here").click();
    await studio.button("Record").click();
    await studio.button("Discard them").click();
    await studio.settled();
    await studio.button("Record step 2").waitFor();
    expect(visit.complaints).toEqual([]);
});
