/** A project is frozen through the mirror, and then builds and runs without it. */
import { readdirSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { bundledImages } from "../../../src/authoring/bundled-images";
import { freeze } from "../../../src/authoring/frozen/freeze";
import { readProject } from "../../../src/authoring/frozen/project";
import { readFrozen } from "../../../src/image/headless/frozen/folder";
import { withFrozenCourses } from "../../../src/image/headless/frozen/scope";
import { openHeadless } from "../../../src/image/headless/headless";
import { folderOf, newCourse } from "../../unit/authoring/frozen/course";
import { wheel } from "../../unit/sandbox/internet/package-indexes/wheels";
import { pypiFiles, startMirror, startUpstream } from "../../unit/hosting/mirror/upstream";
import { nativeIfPossible } from "../machine";

const FILES = {
    "compose.yaml": "services:\n  app:\n    build: .\n",
    Dockerfile: [
        "FROM python:3.13-slim",
        "RUN pip install 'outside<2'",
        'CMD ["python", "-c", "import outside; print(outside.version)"]',
    ].join("\n"),
};

async function setUp() {
    const upstream = await startUpstream(pypiFiles("outside", [wheel("outside", "1.0"), wheel("outside", "2.0")]));
    const { mirror } = await startMirror({ pypi: { url: `${upstream.url}simple/` } });
    const course = newCourse();
    const freezeFiles = async (files: Record<string, string>) =>
        freeze(await readProject(folderOf(files), "shop"), {
            name: "shop",
            course,
            mirror,
            catalogue: await bundledImages(undefined),
            standIns: false,
            machine: { native: nativeIfPossible },
            quiet: 1_000,
            print: () => undefined,
            signal: new AbortController().signal,
        });
    return { upstream, mirror, course, freezeFiles };
}

test("a frozen project builds and runs with no mirror", async () => {
    const { upstream, mirror, course, freezeFiles } = await setUp();
    const { project } = await freezeFiles(FILES);
    expect(Object.keys(project.files)).toEqual([
        "pypi/outside/index.json",
        "pypi/outside/outside-1.0-py3-none-any.whl",
    ]);
    mirror.close();
    upstream.asked.length = 0;

    const guest = await withFrozenCourses([await readFrozen(course)], () => openHeadless({ native: nativeIfPossible }));
    onTestFinished(async () => {
        guest.close();
        await guest.machine.stop();
    });
    await guest.engineReady();
    for (const [path, text] of Object.entries(FILES)) await guest.agent.files.write(`/workspace/${path}`, text);
    const line = "docker compose build >&2 && docker compose run --rm -T app";
    const { code, stdout, stderr } = await guest.agent.exec(["bash", "-lc", line], { cwd: "/workspace" });
    expect({ code, stdout }, stderr).toEqual({ code: 0, stdout: "1.0\n" });
    expect(upstream.asked).toEqual([]);
});

test("a failed build says why, and leaves the course as it was", async () => {
    const { course, freezeFiles } = await setUp();
    const before = readdirSync(course.folder, { recursive: true });
    const Dockerfile = "FROM busybox\nRUN wget -q http://python.lab/simple/outside/ && cat absent.txt";
    await expect(freezeFiles({ Dockerfile })).rejects.toThrow(/does not build[^]*absent.txt.*No such file/);
    expect(readdirSync(course.folder, { recursive: true })).toEqual(before);
});
