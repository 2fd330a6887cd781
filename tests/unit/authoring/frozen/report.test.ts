/** What an author is told. */
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { describeFrozen } from "../../../../src/authoring/frozen/report";
import { bundle } from "../../../../src/cli/commands/bundle/bundle";
import { course as courseCommand } from "../../../../src/cli/commands/course";
import { readFrozen } from "../../../../src/image/headless/frozen/folder";
import type { FrozenProject } from "../../../../src/sandbox/internet/frozen/lock";
import { sha256 } from "../../sandbox/internet/package-indexes/wheels";
import { npmFiles, scratch, startMirror, startUpstream } from "../../hosting/mirror/upstream";
import { writeIn } from "../../web/offline/tiny-image";
import { freezeRequests, newCourse } from "./course";

const projectOf = (name: string, paths: readonly string[]): FrozenProject => ({
    name,
    catalogue: { images: ["python:3.13-slim"], indexes: ["debian"] },
    files: Object.fromEntries(paths.map(path => [path, [{ bytes: 1_000, sha256: sha256(name + path) }]])),
});

test("the report has each package, the sizes, the time, and what the author has to do", () => {
    const release = "debian/debian/dists/trixie-updates/InRelease";
    const project = projectOf("shop", [
        release,
        "debian/debian/pool/main/j/jq/jq_1.7.1-6_i386.deb",
        "go/example.org/tool/@v/v1.2.0.zip",
        "images/library/alpine/manifests/3.20",
        "maven/org/a/core/2.1/core-2.1.jar",
        "npm/@a/b/1.0.0.tgz",
        "pypi/flask-cors/flask-cors-4.0.tar.gz",
    ]);
    const standIns = new Map([["python:3.9", "python:3.13-slim"]]);
    const frozen = { project, others: [projectOf("blog", [release])], replaced: true, buildSeconds: 61.24, standIns };
    expect(describeFrozen(frozen, "mine").split("\n")).toEqual([
        "Updated shop: 7 kB. The build took 61.2 s.",
        "  debian      2 kB  jq@1.7.1-6",
        "  go          1 kB  example.org/tool@v1.2.0",
        "  images      1 kB  alpine:3.20",
        "  maven       1 kB  core@2.1",
        "  npm         1 kB  @a/b@1.0.0",
        "  pypi        1 kB  flask-cors@4.0",
        "From the catalogue: python:3.13-slim, packages of debian.lab.",
        'python:3.13-slim stood in for python:3.9, so its lessons need "standIns: true".',
        expect.stringContaining("Freeze blog again"),
        expect.stringContaining("Check-Valid-Until=false"),
        "mine now has 8 kB of frozen files. Keep frozen.lock.json and frozen/ with the course.",
    ]);
});

test("`course pack` names the projects that it leaves out, and `bundle remove` removes one", async () => {
    const course = newCourse();
    const { mirror } = await startMirror({ npm: await startUpstream(npmFiles("left", { "1.0.0": "one" })) });
    for (const name of ["blog", "shop"])
        await freezeRequests(course, mirror, ["http://node.lab/left/-/left-1.0.0.tgz"], { name });
    writeIn(course.folder, "01-part/01-one/lesson.md", "");
    const [error, log] = [vi.spyOn(console, "error").mockReturnValue(), vi.spyOn(console, "log").mockReturnValue()];
    onTestFinished(() => void vi.restoreAllMocks());
    await courseCommand.run(["pack", course.folder, "-o", join(scratch(), "mine.drydock")]);
    expect(error.mock.calls.join()).toMatch(/cannot hold frozen projects.* shop, blog\./);
    await bundle.run(["remove", "project", "shop", "--course", course.folder]);
    expect(log.mock.calls.join()).toContain("1 kB  blog");
    expect((await readFrozen(course)).projects.map(({ name }) => name)).toEqual(["blog"]);
});
