import { randomBytes } from "node:crypto";
import { readdirSync } from "node:fs";
import { join as joinPath } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { LIMITS } from "../../../../../src/classroom/api/limits";
import { runGit } from "../../../../../src/classroom/git/run-git";
import { commit, git, PROJECT, rightFiles } from "../../../../class/project-course";
import { join } from "../../../../class/students";
import { openClass, START, type TestClass } from "../test-class";
import { beginUpload, lowerLimit, markFirstTeam, printed, requestFor, send } from "./git-class";
import { cloneFor, DAY, options, push, setUp, submitted } from "./project-class";

const DUE = START + DAY;
const LISTING = "info/refs?service=git-receive-pack";

const waiting = ({ data }: TestClass): number =>
    readdirSync(joinPath(data, "git-cache")).filter(name => name.endsWith(".push")).length;

test("twelve pushes of 2 MB at once are all stored", { timeout: 60_000 }, async () => {
    const room = await openClass(options);
    const work = await Promise.all(
        Array.from({ length: 12 }, async (_, index) => {
            const student = await join(room, `Student ${index}`);
            const folder = await cloneFor(room, student);
            await git(folder, ["config", "core.compression", "0"]);
            return { student, folder, id: await commit(folder, { data: randomBytes(2 << 20) }) };
        }),
    );
    await Promise.all(work.map(({ folder }) => git(folder, ["push"])));
    for (const { student, id } of work) expect((await submitted(student))!.commit).toBe(id);
    expect(waiting(room)).toBe(0);
});

test("a large push has the time of git's first request, however long the server takes to answer that", async () => {
    const { room, ada, folder } = await setUp();
    const { repositories } = room.classes.main;
    const open = repositories.open.bind(repositories);
    vi.spyOn(repositories, "open").mockImplementationOnce(repository => {
        room.clock.now += 5 * 60_000;
        return open(repository);
    });
    room.clock.now = DUE - 1;
    await push(folder, { data: randomBytes(2 << 20) });
    expect(room.clock.now).toBeGreaterThan(DUE);
    expect(await submitted(ada)).toMatchObject({ at: DUE - 1, daysLate: 0 });
});

test("git says that a push is waiting, and takes the keepalives", async () => {
    const { room, folder } = await setUp();
    const { repositories } = room.classes.main;
    const receive = repositories.receive.bind(repositories);
    vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
    onTestFinished(() => void vi.useRealTimers());
    vi.spyOn(repositories, "receive").mockImplementationOnce(async (...push) => {
        const received = await receive(...push);
        vi.advanceTimersByTime(60_000);
        return received;
    });
    await commit(folder, rightFiles);
    expect(await printed(folder)).toEqual([
        expect.stringMatching("waiting its turn"),
        expect.stringMatching("^Submitted"),
    ]);
});

test("a listing gives its time to one upload that follows soon, and a probe buys no more", async () => {
    const { room, ada, folder } = await setUp();
    const upload = async (name: string) => {
        await commit(folder, { [name]: "" });
        await beginUpload(room, ada, await requestFor(folder))();
        return (await submitted(ada))!.at;
    };
    await send(room, ada, LISTING);
    room.clock.now += 1_000;
    expect([await upload("first"), await upload("second")]).toEqual([START, START + 1_000]);

    await send(room, ada, LISTING);
    room.clock.now += LIMITS.packingSeconds * 1_000;
    await send(room, ada, "git-receive-pack", "0000");
    room.clock.now += 1;
    expect(await upload("third")).toBe(room.clock.now);
});

test("an upload that takes too long is refused", async () => {
    const { room, ada, folder } = await setUp();
    await commit(folder, rightFiles);
    const request = await requestFor(folder);
    lowerLimit("transferSeconds", 0.05);
    const body = new ReadableStream({ start: stream => stream.enqueue(request.subarray(0, -1)) });
    expect(await send(room, ada, "git-receive-pack", body)).toContain("did not arrive whole and in time");
    expect([await submitted(ada), waiting(room)]).toEqual([null, 0]);
});

test("a release waits for a push that began before the deadline", async () => {
    const { room, ada, folder } = await setUp();
    await push(folder, rightFiles);
    await markFirstTeam(room);
    const id = await commit(folder, { final: "" });
    const release = () => room.instructor.call("board/release", { lesson: PROJECT, released: true });
    room.clock.now = DUE;
    await send(room, ada, LISTING);
    room.clock.now += 1_000;
    expect(await release()).toMatchObject({ released: 0, notDue: 2 });

    const finish = beginUpload(room, ada, await requestFor(folder));
    await expect.poll(() => waiting(room)).toBe(1);
    room.clock.now += 2 * LIMITS.packingSeconds * 1_000;
    expect(await release()).toMatchObject({ released: 0, notDue: 2 });
    expect(await finish()).toContain("Submitted");
    expect(await submitted(ada)).toMatchObject({ commit: id, at: DUE, daysLate: 0 });
    expect(await release()).toMatchObject({ notDue: 0 });
});

test("one student's stalled uploads hold up only their own, and git's message is not about a browser", async () => {
    const { room, ada, ben, folder } = await setUp();
    await commit(folder, rightFiles);
    const request = await requestFor(folder);
    const stalled = Array.from({ length: LIMITS.concurrentRequests }, () => beginUpload(room, ada, request));
    await expect.poll(() => waiting(room)).toBe(stalled.length);
    await expect(git(folder, ["push"])).rejects.toThrow("You have too many git commands running");
    const id = await push(await cloneFor(room, ben), { other: "" });
    for (const finish of stalled) expect(await finish()).toContain("this push did not change main");
    expect((await submitted(ada))!.commit).toBe(id);
});

test.each(["queuedPushBytes", "queueSeconds"] as const)("beyond %s, a push is refused", async limit => {
    const { room, ada, folder } = await setUp();
    await commit(folder, rightFiles);
    lowerLimit(limit, 0);
    await expect(printed(folder)).rejects.toThrow("remote: The class server is too busy");
    expect([await submitted(ada), waiting(room)]).toEqual([null, 0]);
});

test("a student who is signed out during an upload stores nothing", async () => {
    const { room, ada, ben, folder } = await setUp();
    await commit(folder, rightFiles);
    const finish = beginUpload(room, ada, await requestFor(folder));
    await expect.poll(() => waiting(room)).toBe(1);
    await room.instructor.call("board/reset-code", { student: ada.view.student });
    expect(await finish()).toContain("This password opens no repository");
    expect(await submitted(ben)).toBeNull();
});

test("stopping git stops the processes that it has started", async () => {
    // the child has git's pipes, so the promise would not settle while it lived
    const running = runGit(["-c", "alias.wait=!sleep 600", "wait"], { signal: AbortSignal.timeout(200) });
    await expect(running).rejects.toThrow("git failed");
});
