/** Containers that were started with earlier releases. */
// @module-tag slow
import { expect, onTestFinished, test } from "vitest";
import { currentImage } from "../../src/image/store/current-image";
import { step } from "../browser/step";
import { buildRelease } from "./build-release";
import { UpgradedSite } from "./upgraded-site";

/** Milliseconds, with the release's build. */
const TIMEOUT = 3_600_000;

test("a container of release 1.2.0 runs on in this one, with its linked modules", { timeout: TIMEOUT }, async () => {
    const release = await buildRelease("239c03a3");
    const site = await UpgradedSite.open();
    onTestFinished(() => site.close());
    const { page, student } = site;
    await student.open(await site.serve(release.image, [], release.dist), "containers/lifecycle");
    await student.type("docker run -d --name clock --tmpfs /ram busybox sleep 10000");
    await student.type("docker exec clock sh -c 'echo only in memory >/ram/note'");
    await site.save("before the upgrade");

    await site.serve((await currentImage()).folder, [release.image]);
    const optimising = page.waitForEvent("worker", {
        predicate: one => one.url().includes("module-thread"),
        timeout: 0,
    });
    await site.reload();
    await optimising;
    await site.containerRuns("upgraded");
    await site.prints("docker exec clock cat /ram/note", "only in memory");
    await site.prints("docker run --rm busybox expr 6 '*' 7", "42");
});

// its VM ran on v86's 32-bit CPU
test("a container of release 1.1.0 runs on in this one", { timeout: TIMEOUT }, async () => {
    const release = await buildRelease("b8e76a11");
    const site = await UpgradedSite.open();
    onTestFinished(() => site.close());
    const { page, student } = site;
    const kernelIs = (moment: string, architecture: string) =>
        site.prints(`echo ${moment}: $(cat /proc/sys/kernel/arch)`, `${moment}: ${architecture}`);

    await step("the student starts it and saves a checkpoint", async () => {
        await student.open(await site.serve(release.image, [], release.dist), "containers/lifecycle");
        await student.type("docker run -d --name clock --tmpfs /ram busybox sleep 10000");
        await student.type("docker exec clock sh -c 'echo only in memory >/ram/note'");
        await site.save("before the upgrade");
    });

    await step("after the upgrade it still runs, under its 32-bit kernel, and others can start", async () => {
        const { folder, manifest } = await currentImage();
        expect(manifest.emulator.cpu).toBe("x86-64");
        await site.serve(folder, [release.image]);
        await site.reload();
        await site.containerRuns("upgraded");
        await site.prints("docker exec clock cat /ram/note", "only in memory");
        await kernelIs("upgraded", "i686");
        await site.prints("docker run --rm busybox expr 6 '*' 7", "42");
    });

    await step("this release saves and resumes that VM too", async () => {
        await site.save("after the upgrade");
        await site.reload();
        await site.containerRuns("saved again");
    });

    await step("it cannot pull, says why, and offers a fresh VM that has the student's files", async () => {
        await student.type("echo mine >kept.txt");
        await site.prints("docker pull debian:13-slim 2>&1 | grep -o 'It is 32-bit'", "It is 32-bit");
        await page.getByText("cannot run today's images").waitFor();
        await page.getByRole("button", { name: "Restart", exact: true }).click();
        await page.getByRole("alertdialog").getByRole("button", { name: "Restart" }).click();
        await expect.poll(() => student.unwrappedText(), { timeout: 60_000 }).not.toContain("It is 32-bit");
        await student.ready();
        await site.prints("echo $(cat kept.txt) $(docker run -q --rm debian:13-slim uname -m)", "mine x86_64");
    });

    await step("another lesson starts on the new CPU", async () => {
        const { origin } = new URL(page.url());
        await page.goto("about:blank");
        await student.open(`${origin}/`, "images/flask");
        await kernelIs("new lesson", "x86_64");
    });
});
