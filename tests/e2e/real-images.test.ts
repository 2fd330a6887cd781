/** Under `npm start`: the mirror after one click, a disk in the browser's storage, and more memory. */
// @module-tag slow
import { execFileSync } from "node:child_process";
import { expect, onTestFinished, test } from "vitest";
import { servedMirror } from "../../src/hosting/mirror/route";
import { root } from "../../src/shared/node/project";
import { saveCheckpoint } from "../browser/checkpoints";
import { step } from "../browser/step";
import { startRegistry } from "../unit/hosting/mirror/registry";
import { startMirror } from "../unit/hosting/mirror/upstream";
import { SLOW, Visit } from "./visit";

/** Of the disk. Over three times what the tab's memory holds. */
const MEGABYTES = Number(process.env.DRYDOCK_DISK_MB ?? 200);

test("a student fetches a real image, fills the disk, reloads, and gets more memory", async () => {
    const upstream = await startRegistry();
    const layer = execFileSync("tar", ["-cf", "-", "LICENSE"], { cwd: root });
    for (const [name, tag] of [
        ["mongo", "8"],
        ["busybox", "latest"],
    ])
        upstream.push(`library/${name}`, tag!, layer, { architecture: "amd64" });
    const { mirror } = await startMirror({ images: upstream.upstream });
    const visit = await Visit.open({ served: servedMirror(mirror, true) });
    onTestFinished(() => visit.close());
    const { page, student } = visit;
    const run = async (command: string) => (await student.type(command, { timeout: SLOW })).code;
    const question = page.getByRole("alertdialog", { name: "Give the machine internet access?" });
    await student.open(visit.url, "playground");

    await step("the pull waits for the click, and then continues", async () => {
        const pull = run("docker pull -q mongo:8");
        await question.waitFor({ timeout: SLOW });
        expect(upstream.registry.asked).toEqual([]);
        await question.getByRole("button", { name: "Allow" }).click();
        expect(await pull).toBe(0);
        await expect.poll(() => student.unwrappedText()).toContain("mongo:8 is the real image, from the mirror.");
    });

    await step("the real image wins, and the catalogue answers for one that the upstream lacks", async () => {
        expect(await run("docker pull -q busybox && docker cp $(docker create busybox x):LICENSE /tmp")).toBe(0);
        expect(await run("docker run -q --rm python:3.13-slim true")).toBe(0);
        await expect.poll(() => student.unwrappedText()).toContain("python:3.13-slim is Drydock's own build");
        await page.getByRole("tab", { name: "Network" }).click();
    });

    await step("the disk and the answer survive a reload", async () => {
        // no two blocks are alike, so a checkpoint must store them all
        const fill = `perl -e 'print pack("N", $_) x 1024 for 1..${MEGABYTES * 256}'`;
        expect(await run(`${fill} >/tmp/large && sync`)).toBe(0);
        await saveCheckpoint(page, "Full disk");
        await page.reload();
        await student.ready();
        expect(await run(`echo 3 >/proc/sys/vm/drop_caches && ${fill} | cmp - /tmp/large`)).toBe(0);
        expect(await run("docker rmi mongo:8 && docker pull -q mongo:8")).toBe(0);
    });

    await step("a container that is killed for lack of memory works with 2 GB", async () => {
        const hungry = `docker run -q --rm python:3.13-slim python -c 'b"x" * (300 << 20) + b"y" * (100 << 20)'`;
        expect(await run(`echo kept >notes.txt; ${hungry}`)).toBe(137);
        await page.getByRole("button", { name: "More memory" }).click();
        await page.getByRole("radio", { name: "2 GB" }).check();
        await page.getByRole("button", { name: "Restart", exact: true }).click();
        await page.getByText("more memory than the snapshot").first().waitFor({ timeout: SLOW });
        await student.ready();
        expect(await run(`grep kept notes.txt && ${hungry}`)).toBe(0);
    });
    expect(visit.complaints).toEqual([]);
});
