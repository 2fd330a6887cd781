/** One browser profile with a running container, while its site gets new images. */
import { afterAll, beforeAll, test } from "vitest";
import { currentImage } from "../../src/image/store/current-image";
import { step } from "../browser/step";
import { imageVariants, otherDisk, otherId } from "../machine/image-variants";
import { UpgradedSite } from "./upgraded-site";
import { SLOW } from "./visit";

const STEP = "Run one program";
const GONE = /this site no longer has the VM image that it was saved on/;

const variant = imageVariants();
let original: string;
let otherBase: string;
let site: UpgradedSite;

const passed = () =>
    site.student.step(STEP).getByText("(passed)").first().waitFor({ state: "attached", timeout: SLOW });

beforeAll(async () => {
    original = (await currentImage()).folder;
    otherBase = await variant(otherDisk);
    site = await UpgradedSite.open();
    const { page, student } = site;
    await student.open(await site.serve(original), "containers/lifecycle");
    await student.type("docker run busybox date");
    await student.type("docker ps -a");
    await page.getByRole("radio", { name: "It has stopped, but it still exists" }).check();
    const check = student.step(STEP).getByRole("button", { name: /^Check/ });
    if (await check.isVisible()) await check.click();
    await passed();
    await student.type("echo my notes >/workspace/notes.txt");
    await student.type("docker run -d --name clock busybox sleep 10000");
    await site.save("first image");
});

afterAll(() => site?.close());

test("a student's work outlasts new images", async () => {
    await step("the container survives a new image on the same base", async () => {
        await site.serve(await variant(otherId));
        await site.reload();
        await site.containerRuns("same base");
    });

    await step("and a new base while the earlier one is served, in the open tab and after a reload", async () => {
        await site.serve(otherBase, [original]);
        await site.prints("docker exec clock echo still open", "still open");
        await site.reload();
        await site.containerRuns("earlier base");
        await site.save("on the earlier base");
    });

    await step("when its base is gone, files, progress and checkpoints stay, and the page says why", async () => {
        await site.serve(otherBase);
        await site.reload();
        await site.page.getByText(GONE).waitFor();
        await site.prints("echo containers: $(docker ps -aq | wc -l), $(cat notes.txt)", "containers: 0, my notes");
        await passed();
        await site.openCheckpoints();
        for (const name of ["first image", "on the earlier base"])
            await site.checkpoint(name).getByText("files and progress only").waitFor();
    });
});
