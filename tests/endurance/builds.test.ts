/** New programs in reused memory, round after round, must not make the CPU's translations grow without bound. */
import { expect, onTestFinished, test } from "vitest";
import { currentImage } from "../../src/image/store/current-image";
import { createFileBundle } from "../../src/image/store/file-bundle";
import { createInternet } from "../../src/sandbox/internet/router";
import { flaskFiles } from "../bench/measure";
import { flask } from "../bench/workload";
import { startMachine } from "../machine/machine";
import { enduranceMinutes } from "./duration";

/** MB of this process, beyond what the guest has written to its disk: RAM, the code budget, and the runtime. */
const MEMORY_BUDGET = 1800;

const duration = enduranceMinutes() * 60_000;

/** Dropping the page cache moves every program to other pages, so that it is translated again. */
const ROUND = `set -e
    docker build -q --no-cache -t bench-flask ${flask.folder}
    ${flask.answer}
    ${flask.stop}
    docker run --rm python:3.13-slim python -c 'print(sum(n * n for n in range(100_000)))'
    docker rmi bench-flask; docker builder prune -af
    sync; echo 3 >/proc/sys/vm/drop_caches`;

test("a guest builds and runs containers within its memory budget", { timeout: duration + 600_000 }, async () => {
    const { folder } = await currentImage();
    const guest = await startMachine({ internet: createInternet(createFileBundle(folder)) });
    onTestFinished(() => guest.stop());
    const { agent, machine } = guest;
    await machine.loadModules(["python"]);
    await guest.engineReady();
    for (const [name, text] of Object.entries(flaskFiles())) await agent.files.write(`${flask.folder}/${name}`, text);

    for (const end = Date.now() + duration; Date.now() < end;) {
        const { code, stdout, stderr } = await agent.exec(["bash", "-c", ROUND]);
        expect(code, stderr).toBe(0);
        expect(stdout).toContain("\n333328333350000\n");
        const { diskBytesWritten, translations } = await machine.statistics();
        const memory = Math.round((process.memoryUsage.rss() - diskBytesWritten) / 1e6);
        console.log(`${memory} MB and ${Math.round(diskBytesWritten / 1e6)} MB of disk, ${translations} regions`);
        expect(memory).toBeLessThan(MEMORY_BUDGET);
    }
    expect((await agent.exec(["dmesg"])).stdout).not.toMatch(/Oops|BUG:|segfault|general protection|out of memory/i);
});
