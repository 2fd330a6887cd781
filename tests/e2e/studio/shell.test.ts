// @module-tag slow
import { expect, onTestFinished, test } from "vitest";
import { WHOLE_LESSON } from "../../browser/step";
import { Visit } from "../visit";
import { StudioPage } from "./studio-page";

test("a step that only opens a shell in a container is recorded and proved", { timeout: WHOLE_LESSON }, async () => {
    const visit = await Visit.open({ native: true });
    onTestFinished(() => visit.close());
    const studio = new StudioPage(visit.page, visit.url);

    await studio.newCourse("Shells", "A shell", "Look around in a container.");
    await studio.enter("Record");
    await studio.record("Record step 1", async () => {
        await studio.student.focusTerminal();
        await visit.page.keyboard.type("docker run -it busybox sh\n");
        await studio.terminalShows("/ #");
        await visit.page.keyboard.type("exit\n");
        await studio.student.commandEnd();
    });
    await studio.shows("docker run -it busybox sh -c exit");
    await studio.add("Open a shell", "Leave it with `exit`.");

    expect(await studio.prove()).toContain("The lesson is proved.");
    expect(visit.complaints).toEqual([]);
});
