import { expect, test } from "vitest";
import { readFrozen, writeFrozen } from "../../../../src/image/headless/frozen/folder";
import { has32BitFiles } from "../../../../src/sandbox/internet/frozen/lock";
import { withFrozen } from "../../../../src/sandbox/internet/frozen/with-frozen";
import { createInternet } from "../../../../src/sandbox/internet/router";
import { pypiFiles, startMirror, startUpstream } from "../../hosting/mirror/upstream";
import { bundleOf, wheel } from "../../sandbox/internet/package-indexes/wheels";
import { freezeRequests, newCourse } from "./course";

const projectWith = (path: string) => ({ name: "shop", catalogue: { images: [], indexes: [] }, files: { [path]: [] } });

test.each([
    ["pypi/a/a-1-cp313-cp313-manylinux2014_i686.whl", true],
    ["debian/debian/pool/main/j/jq/jq_1.7_i386.deb", true],
    ["npm/@esbuild/linux-ia32/0.18.0.tgz", true],
    ["images/library/alpine/manifests/3", true],
    ["pypi/a/a-1-py3-none-any.whl", false],
    ["npm/express/4.21.2.tgz", false],
])("with %s, a project of release 1.1 is to be frozen again: %s", (path, outdated) => {
    expect(has32BitFiles(projectWith(path))).toBe(outdated);
    expect(has32BitFiles({ ...projectWith(path), architecture: "amd64" })).toBe(false);
});

test("its first use names the command, once", async () => {
    const native = { ...wheel("fast", "1"), filename: "fast-1-cp313-cp313-manylinux2014_i686.whl" };
    const upstream = await startUpstream(pypiFiles("fast", [native]));
    const { mirror } = await startMirror({ pypi: { url: `${upstream.url}simple/` } });
    const course = newCourse();
    const urls = ["http://python.lab/simple/fast/", `http://python.lab/mirror/fast/${native.filename}`];
    const { name, catalogue, files } = await freezeRequests(course, mirror, urls);
    await writeFrozen(course, [{ name, catalogue, files }]);

    const [bundle, reported] = [bundleOf({}), [] as string[]];
    const internet = withFrozen(createInternet(bundle), {
        bundle,
        courses: async () => [await readFrozen(course)],
        report: ({ advice }) => reported.push(advice),
    });
    for (const url of urls) expect((await internet(new Request(url))).ok).toBe(true);
    expect(reported).toEqual([expect.stringContaining("drydock bundle add project FOLDER --name shop")]);
});
