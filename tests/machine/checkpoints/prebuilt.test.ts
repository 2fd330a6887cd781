/** The state of a lesson whose scene is set ahead: made, and gone on from in another machine. */
// @module-tag slow
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { compactCluster } from "../../../src/authoring/prebuilt/compact/compact";
import { linkCompacted } from "../../../src/authoring/prebuilt/compact/link";
import { makeState } from "../../../src/authoring/prebuilt/make-checkpoint";
import { LESSON_SCENE, sceneMark } from "../../../src/course/runner/lesson-setups";
import { parseCourse } from "../../../src/course/format/parse/parse";
import { currentImage } from "../../../src/image/store/current-image";
import { course, kinds } from "../../unit/course/format/fixture";
import { imageVariants } from "../image-variants";
import { startMachine, type StartedVm } from "../machine";

const folder = await mkdtemp(join(tmpdir(), "drydock-prepared-"));
afterAll(() => rm(folder, { recursive: true, force: true }));
const prepared = pathToFileURL(join(folder, "small.point")).href;

const variant = imageVariants();

const lesson = {
    ...parseCourse(course(), kinds).course.parts[0]!.lessons[0]!,
    prepare: {
        files: [{ path: "www/hello.txt", content: "hello\n" }],
        run: ["docker run -d --name web -p 8080:80 -v /workspace/www:/www busybox httpd -f -p 80 -h /www"],
        hidden: false,
    },
};

const shell = async ({ agent }: StartedVm, command: string) => {
    const { stdout, stderr, code } = await agent.exec(["sh", "-c", command]);
    if (code !== 0) throw new Error(`${command}: ${code}\n${stderr}`);
    return stdout.trim();
};

test("a machine starts with the scene set, and can be kept", async () => {
    const state = await makeState(lesson);
    await writeFile(join(folder, "small.point"), state.stream());
    const started = await startMachine({ prepared, pointsFolder: folder });
    expect(started.machine.state).toEqual({ kind: "running", from: "prepared" });
    expect(await shell(started, "curl -sf localhost:8080/hello.txt")).toBe("hello");
    expect(await started.agent.files.stat(sceneMark(lesson, LESSON_SCENE))).toBeDefined();
    await shell(started, "echo more >/workspace/www/more.txt");
    const { id } = await started.machine.keep({ lesson: lesson.id, step: "write", reason: "latest" });
    await started.stop();

    const again = await startMachine({ boot: { point: id }, prepared, pointsFolder: folder });
    expect(again.machine.state).toEqual({ kind: "running", from: "point" });
    expect(await shell(again, "curl -sf localhost:8080/more.txt")).toBe("more");
    await again.stop();
});

test("a compacted checkpoint resumes with its container, and reads its files from a disk of its own", async () => {
    // as for a cluster, more memory than the snapshot has
    const [memory, path] = [640, "small.point"];
    const image = { ...(await currentImage()), folder: await variant(async manifest => manifest) };
    const state = await makeState({ ...lesson, requires: { ...lesson.requires, memory } });
    await writeFile(join(image.folder, path), state.stream());
    const out = join(image.folder, "compacted");
    await mkdir(out);
    const context = { out, log: join(folder, "log"), signal: new AbortController().signal, progress: () => undefined };
    await compactCluster({ image, path, memory, healthCheck: "curl -sf localhost:8080/hello.txt" }, context);
    await linkCompacted(out, image, path);

    const base = pathToFileURL(`${image.folder}/`).href;
    const started = await startMachine({ image: { base }, prepared: path, leastMemory: memory });
    onTestFinished(() => started.stop());
    expect(started.machine.state).toEqual({ kind: "running", from: "prepared" });
    expect(await shell(started, "echo 3 >/proc/sys/vm/drop_caches; curl -sf localhost:8080/hello.txt")).toBe("hello");
});

test("a machine whose state is gone starts without it", async () => {
    const started = await startMachine({ prepared: `${prepared}.gone` });
    expect(started.machine.state).toEqual({ kind: "running", from: "snapshot" });
    expect(await shell(started, "docker ps -q")).toBe("");
    await started.stop();
});

test("a lesson whose scene fails has no state, and its author learns why", async () => {
    const broken = { ...lesson, prepare: { files: [], run: ["echo no such dish; exit 3"], hidden: false } };
    await expect(makeState(broken)).rejects.toMatchObject({
        code: "prepared.scene-failed",
        message: expect.stringContaining("no such dish"),
    });
});
