/** Points of the real machine: kept, and continued in a new one. */
// @module-tag slow
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, expect, test } from "vitest";
import { until } from "../../../src/shared/async/abort";
import { PointStore } from "../../../src/machine/emulator/checkpoints/checkpoint-store";
import type { PointLabel } from "../../../src/machine/checkpoints";
import { FolderFiles } from "../../../src/machine/emulator/node/folder-files";
import { startMachine, type StartedVm, type StartOptions } from "../machine";

const folder = await mkdtemp(join(tmpdir(), "drydock-points-"));
afterAll(() => rm(folder, { recursive: true, force: true }));
const store = new PointStore(new FolderFiles(folder));

const running: StartedVm[] = [];
const start = async (options: StartOptions = {}) => {
    const started = await startMachine({ pointsFolder: folder, ...options });
    running.push(started);
    await started.engineReady();
    return started;
};
afterEach(async () => {
    await Promise.all(running.splice(0).map(started => started.stop()));
});

const shell = async ({ agent }: StartedVm, command: string) => {
    const { stdout, stderr, code } = await agent.exec(["sh", "-c", command]);
    if (code !== 0) throw new Error(`${command}: ${code}\n${stderr}`);
    return stdout.trim();
};
const label: PointLabel = { lesson: "images/flask", step: "run", reason: "latest" };
const ask = "curl -sf localhost:8080/hello.txt";

/** Resumed before all tests and used by one: the minute that it has to run passes during the others. */
let second: StartedVm;
/** Seconds of the guest's time. */
let resumedAt: number;
/** What `second` was resumed from, and what it had right afterwards. */
let found: Record<"point" | "page" | "state" | "served" | "files", unknown>;
const uptime = async () => Number(await shell(second, "cut -d. -f1 /proc/uptime"));

beforeAll(async () => {
    const first = await start();
    await shell(
        first,
        `mkdir -p /root/web && cd /root/web && echo hello >hello.txt &&
        printf 'FROM busybox\\nCOPY hello.txt /www/\\nCMD httpd -f -p 80 -h /www\\n' >Dockerfile &&
        docker build -q -t web . && docker run -d --name web --init -p 8080:80 web`,
    );
    await until(async () => ((await first.agent.exec(["sh", "-c", ask])).code === 0 ? true : undefined), {
        every: 200,
        timeout: 120_000,
        what: "the container's first answer",
    });
    const point = await first.machine.keep(label, () => "scroll-back");
    const page = await store.page(point.id);
    await shell(first, "docker rm -f web; rm -r /root/web");
    await first.stop();

    second = await startMachine({ pointsFolder: folder, boot: { point: point.id } });
    await second.engineReady();
    resumedAt = await uptime();
    found = {
        point,
        page,
        state: second.machine.state,
        served: await shell(second, ask),
        files: await shell(second, "docker run --rm web cat /www/hello.txt; cat /root/web/hello.txt"),
    };
});
afterAll(() => second?.stop());

test("two machines run, are kept and go on side by side", async () => {
    const names = ["one", "two"];
    const points = await Promise.all(
        names.map(async name => {
            const first = await start();
            await shell(first, `echo ${name} >/root/name && docker run -d --name ${name} busybox sleep 1000`);
            return first.machine.keep({ ...label, lesson: name });
        }),
    );
    await Promise.all(running.splice(0).map(started => started.stop()));
    const again = await Promise.all(points.map(({ id }) => start({ boot: { point: id } })));
    const seen = again.map(started => shell(started, "cat /root/name; docker ps --format '{{.Names}}'"));
    expect(await Promise.all(seen)).toEqual(["one\none", "two\ntwo"]);
});

test("containers, images and files are there again", () => {
    expect(found.point).toMatchObject(label);
    expect(found.page).toBe("scroll-back");
    expect(found.state).toEqual({ kind: "running", from: "point" });
    expect(found.served).toBe("hello");
    expect(found.files).toBe("hello\nhello");
});

test("a machine with more memory than the snapshot's can be kept too", async () => {
    const first = await start({ memory: 640 });
    await shell(first, "echo kept >/root/kept");
    const { id } = await first.machine.keep({ ...label, lesson: "other" });
    await first.stop();
    const second = await start({ boot: { point: id } });
    expect(second.machine.state).toEqual({ kind: "running", from: "point" });
    expect(await shell(second, "cat /root/kept; docker run --rm busybox echo runs")).toBe("kept\nruns");
});

test("a point that is gone does not keep the machine from starting", async () => {
    const started = await start({ boot: { point: "gone" } });
    expect(started.machine.state).toMatchObject({
        kind: "running",
        from: "snapshot",
        fallback: { code: "point.missing" },
    });
});

test("the resumed machine still works after a minute, and can be saved and resumed again", async () => {
    // with its counter of time set wrongly, a guest hangs after some twenty seconds of its time
    await until(
        async () =>
            (await shell(second, `docker ps -q; ${ask}`)) && (await uptime()) > resumedAt + 70 ? true : undefined,
        {
            every: 1000,
            timeout: 400_000,
            what: "a minute of the guest's time",
        },
    );

    // what has been changed since is in the next point, which the second machine's own save builds on
    await shell(second, "echo again >/root/again; docker stop web");
    const next = await second.machine.keep(label);
    expect((await store.list()).filter(({ lesson }) => lesson === label.lesson).map(({ id }) => id)).toEqual([next.id]);
    await second.stop();
    const third = await start({ boot: { point: next.id } });
    expect(
        await shell(third, "cat /root/again; docker ps -q; sync; echo 3 >/proc/sys/vm/drop_caches; docker start web"),
    ).toBe("again\nweb");
});
