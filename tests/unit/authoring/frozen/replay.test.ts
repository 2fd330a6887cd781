/** From a local upstream into a course, and from there to the guest. */
import { randomBytes } from "node:crypto";
import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { readCourse } from "../../../../src/authoring/course-folder";
import { packsOfFrozen, withFrozenImages } from "../../../../src/authoring/frozen/needs";
import { Recording } from "../../../../src/authoring/frozen/recording";
import { contentsOf } from "../../../../src/authoring/frozen/report";
import { ServedCourses } from "../../../../src/authoring/served-courses";
import { encodeText } from "../../../../src/shared/bytes/bytes";
import { frozenPartPath } from "../../../../src/shared/domain/frozen-paths";
import { LARGEST_FILE } from "../../../../src/shared/bytes/split-file";
import { siteContent } from "../../../../src/cli/commands/site/site-content";
import { readFrozen, writeFrozen, type CoursePlace } from "../../../../src/image/headless/frozen/folder";
import { frozenCourses } from "../../../../src/sandbox/internet/frozen/courses";
import type { FrozenCourse } from "../../../../src/sandbox/internet/frozen/files";
import { NOT_FROZEN, type NpmList } from "../../../../src/sandbox/internet/frozen/lists";
import { withFrozen } from "../../../../src/sandbox/internet/frozen/with-frozen";
import { createHttpBundle } from "../../../../src/sandbox/internet/http-bundle";
import { digestOf } from "../../../../src/sandbox/internet/hub/digest";
import type { Bundle } from "../../../../src/sandbox/internet/internet";
import { withMirror } from "../../../../src/sandbox/internet/mirror/with-mirror";
import { createInternet } from "../../../../src/sandbox/internet/router";
import { Traffic } from "../../../../src/sandbox/internet/traffic";
import { usesFrozenOf } from "../../../../src/course/format/lesson-address";
import { isDownloadable } from "../../../../src/web/offline/paths";
import { startServer } from "../../../../src/hosting/server/server";
import { planFiles } from "../../../../src/hosting/site/content";
import { pageFiles } from "../../../../src/hosting/site/page-files";
import { bundleOfFiles } from "../../sandbox/internet/bundle-of-files";
import { descriptor, makeBundle, types } from "../../sandbox/internet/hub/fixtures";
import { bundleOf, sha256, wheel } from "../../sandbox/internet/package-indexes/wheels";
import {
    mavenFiles,
    npmFiles,
    pypiFiles,
    scratch,
    startMirror,
    startUpstream,
    type Served,
} from "../../hosting/mirror/upstream";
import { freezeRequests, newCourse } from "./course";
import { reuseOwnCourse } from "../cached-course";

reuseOwnCourse();

const JAR = "http://mirror.lab/maven2/g/a/1/a-1.jar";
const tarball = (version: string) => `http://node.lab/left/-/left-${version}.tgz`;
const left = () => npmFiles("left", { "1.0.0": "one", "2.0.0": "two", "3.0.0": "three" });

async function mirrorOf(files: Record<string, Served>) {
    const { url } = await startUpstream(files);
    return (await startMirror({ npm: { url }, maven: { url }, images: { url }, pypi: { url: `${url}simple/` } }))
        .mirror;
}

function guestOf(courses: CoursePlace | (() => Promise<FrozenCourse[]>), bundle: Bundle = bundleOf({})) {
    const reported: string[] = [];
    const internet = withFrozen(createInternet(bundle), {
        courses: typeof courses === "function" ? courses : async () => [await readFrozen(courses)],
        bundle,
        report: ({ code }) => reported.push(code),
    });
    const get = (url: string) => internet(new Request(url));
    const list = async () => (await (await get("http://node.lab/left")).json()) as NpmList;
    return { internet, reported, get, list, text: async (url: string) => (await get(url)).text() };
}

async function courseWithJar(content = "jar") {
    const course = newCourse();
    await freezeRequests(course, await mirrorOf(mavenFiles({ "g/a/1/a-1.jar": content })), [JAR]);
    return course;
}

describe("npm", () => {
    test("the list has the frozen versions of all projects and the catalogue's, and the highest is the latest", async () => {
        const [course, mirror] = [newCourse(), await mirrorOf(left())];
        await freezeRequests(course, mirror, ["http://node.lab/left", tarball("2.0.0")], { name: "a" });
        await freezeRequests(course, mirror, ["http://node.lab/left", tarball("1.0.0")], { name: "b" });
        const own = {
            manifest: { name: "left", version: "1.5.0" },
            file: "left.tgz",
            integrity: "sha512-a",
            shasum: "",
        };
        const index = { packages: { left: [{ ...own, bytes: 3, unpackedBytes: 3, fileCount: 1 }] } };
        const files = { "internet/node/index.json": JSON.stringify(index), "internet/node/left.tgz": "own" };
        const guest = guestOf(
            course,
            bundleOfFiles(new Map(Object.entries(files).map(([path, text]) => [path, encodeText(text)]))),
        );
        const { versions, "dist-tags": tags } = await guest.list();
        expect(Object.keys(versions).sort()).toEqual(["1.0.0", "1.5.0", "2.0.0"]);
        expect(tags.latest).toBe("2.0.0");
        expect(await Promise.all(["1.0.0", "1.5.0", "2.0.0"].map(one => guest.text(tarball(one))))).toEqual([
            "one",
            "own",
            "two",
        ]);
    });

    test("a version that was resolved but not installed stays listed, as the last choice", async () => {
        const course = newCourse();
        const manifests = [{ dependencies: { left: "^1" }, devDependencies: { other: "npm:left@^3" } }];
        await freezeRequests(course, await mirrorOf(left()), ["http://node.lab/left", tarball("1.0.0")], { manifests });
        const { versions, "dist-tags": tags } = await guestOf(course).list();
        expect(Object.entries(versions).map(([number, { deprecated }]) => [number, deprecated])).toEqual([
            ["1.0.0", undefined],
            ["3.0.0", NOT_FROZEN],
        ]);
        expect(tags.latest).toBe("1.0.0");
    });

    test("a lockfile's host does not matter, and the network panel names the course", async () => {
        const course = newCourse();
        const project = await freezeRequests(course, await mirrorOf(left()), [tarball("1.0.0")]);
        expect(contentsOf(project)).toEqual([{ kind: "npm", bytes: 3, names: ["left@1.0.0"] }]);
        const traffic = new Traffic();
        const request = new Request("https://registry.example.org/left/-/left-1.0.0.tgz");
        expect(await (await traffic.watch(guestOf(course).internet)(request)).text()).toBe("one");
        await expect.poll(() => traffic.state[0]?.answeredBy).toBe("frozen");
    });

    test("a running mirror still has every version, also on a lockfile's host", async () => {
        const [course, mirror] = [newCourse(), await mirrorOf(left())];
        await freezeRequests(course, mirror, ["http://node.lab/left", tarball("1.0.0")]);
        const both = withMirror(guestOf(course).internet, mirror);
        const text = async (url: string) => (await both(new Request(url))).text();
        expect(await text("http://node.lab/left")).toContain("3.0.0");
        expect(await text("https://registry.example.org/left/-/left-3.0.0.tgz")).toBe("three");
    });
});

test("pip's list has the frozen file and the catalogue's, and no file that was never fetched", async () => {
    const [old, frozen, newest] = [wheel("tool", "1.0"), wheel("tool", "2.0"), wheel("tool", "3.0")];
    const [course, file] = [newCourse(), `http://python.lab/mirror/tool/${frozen.filename}`];
    const mirror = await mirrorOf(pypiFiles("tool", [frozen, newest]));
    const project = await freezeRequests(course, mirror, ["http://python.lab/simple/tool/", file]);
    expect(contentsOf(project)[0]?.names).toEqual(["tool@2.0"]);
    const guest = guestOf(course, bundleOf({ tool: [old] }));
    const list = await guest.text("http://python.lab/simple/tool/");
    expect([old, frozen, newest].map(({ filename }) => list.includes(filename))).toEqual([true, true, false]);
    expect(Buffer.from(await (await guest.get(file)).arrayBuffer())).toEqual(frozen.bytes);
});

describe("images", () => {
    const hub = makeBundle();
    const bundle: Bundle = { open: path => hub.bundle.open(path.replace(/^internet\//, "")) };
    const [config, layer] = [encodeText('{"os":"linux","architecture":"386"}'), encodeText("layer")];
    const manifest = JSON.stringify({
        schemaVersion: 2,
        config: descriptor(types.config, config),
        layers: [descriptor("application/vnd.oci.image.layer.v1.tar", layer)],
    });
    const imageFiles = (name: string, tag: string) => ({
        [`/v2/library/${name}/manifests/${tag}`]: manifest,
        [`/v2/library/${name}/blobs/${digestOf(config)}`]: config,
        [`/v2/library/${name}/blobs/${digestOf(layer)}`]: layer,
    });
    const at = (path: string) => `http://hub.lab/v2/library/${path}`;

    test("one is frozen whole, also layers that the engine had, and under its own name only", async () => {
        const course = newCourse();
        await freezeRequests(course, await mirrorOf(imageFiles("tool", "1")), [at("tool/manifests/1")], { bundle });
        const guest = guestOf(course, bundle);
        expect(await guest.text(at(`tool/manifests/sha256:${sha256(manifest)}`))).toBe(manifest);
        expect(await guest.text(at(`tool/blobs/${digestOf(layer)}`))).toBe("layer");
        for (const other of ["tool/manifests/2", "other/manifests/1", `nginx/blobs/${digestOf(layer)}`])
            expect((await guest.get(at(other))).ok, other).toBe(false);
        expect(await withFrozenImages([], course)).toEqual([{ ref: "tool:1", architecture: "amd64" }]);
    });

    test("the catalogue's image wins over a frozen one of its name, and is noted as needed", async () => {
        const [course, pull] = [newCourse(), at("nginx/manifests/1.26")];
        const mirror = await mirrorOf(imageFiles("nginx", "1.26"));
        expect((await freezeRequests(course, mirror, [pull])).files).not.toEqual({});
        expect(await guestOf(course, bundle).text(pull)).toBe(Buffer.from(hub.index).toString());
        const project = await freezeRequests(course, mirror, [pull], { bundle });
        expect(project).toMatchObject({ catalogue: { images: ["nginx:1.26"] } });
        expect(packsOfFrozen([project])).toContain("nginx");
    });
});

describe("the course's folder", () => {
    test.each([
        ["changed", (file: string) => writeFileSync(file, "jam"), "does not have the hash"],
        ["deleted", (file: string) => rmSync(file), "is missing"],
    ])("a %s file is refused by the guest and by `site`", async (_what, damage, words) => {
        const course = await courseWithJar();
        damage(join(course.folder, frozenPartPath(sha256("jar"))));
        const guest = guestOf(course);
        const { status, statusText } = await guest.get(JAR);
        expect(status).toBe(424);
        expect(statusText).toContain(words);
        expect(guest.reported).toEqual(["frozen.bad-file"]);
        await expect(siteContent([course.folder], [], () => undefined)).rejects.toThrow(words);
    });

    test.each([
        ["{", "frozen.damaged"],
        ['{"format":2}', "frozen.newer"],
        [
            '{"format":1,"projects":[{"name":"a","catalogue":{"images":[],"indexes":[]},"files":{"a":[{"bytes":1,"sha256":"../a"}]}}]}',
            "frozen.damaged",
        ],
    ])("the lockfile %s is %s, and the catalogue still answers", async (text, code) => {
        const course = newCourse();
        writeFileSync(join(course.folder, "frozen.lock.json"), text);
        const guest = guestOf(course, bundleOf({ tool: [wheel("tool", "1.0")] }));
        expect(await guest.text("http://python.lab/simple/tool/")).toContain("tool-1.0");
        expect(guest.reported).toEqual([code]);
    });

    test("freezing again replaces the project's files, and leaves the author's own", async () => {
        const course = await courseWithJar();
        writeFileSync(join(course.folder, "frozen/notes.txt"), "mine");
        await freezeRequests(course, await mirrorOf(mavenFiles({ "g/a/1/a-1.jar": "new" })), [JAR]);
        expect(readdirSync(join(course.folder, "frozen")).sort()).toEqual([`${sha256("new")}.bin`, "notes.txt"]);
        const read = [...(await readCourse(course.folder)).files.keys()];
        expect(read.filter(path => path.includes("frozen"))).toEqual(["lessons/frozen/notes.txt"]);
        await writeFrozen(course, []);
        expect(
            readdirSync(course.folder, { recursive: true }).filter(path => /\.(bin|json)$/.test(String(path))),
        ).toEqual([]);
    });

    test("a write that fails halfway leaves it as it was", async () => {
        const course = await courseWithJar();
        const state = () => [
            readdirSync(course.folder, { recursive: true }),
            readFileSync(join(course.folder, "frozen.lock.json")),
        ];
        const before = state();
        const parts = ["there", "absent"].map(text => ({ bytes: text.length, sha256: sha256(text) }));
        const project = { name: "b", catalogue: { images: [], indexes: [] }, files: { a: parts } };
        const from = (await courseWithJar("there")).folder;
        await expect(writeFrozen(course, [project], { project, from })).rejects.toMatchObject({
            code: "frozen.cannot-write",
        });
        expect(state()).toEqual(before);
    });

    test("a recording beyond the limit stops the build", async () => {
        const recording = new Recording(await mirrorOf(left()), scratch(), { bytes: 5, parts: 10 });
        await recording.open("npm/left/1.0.0.tgz");
        await expect(recording.open("npm/left/9.0.0.tgz")).rejects.toMatchObject({ code: "internet.missing" });
        expect(recording.failed.aborted).toBe(false);
        await expect(recording.open("npm/left/2.0.0.tgz")).rejects.toMatchObject({ code: "frozen.too-large" });
        expect(recording.failed.aborted).toBe(true);
    });
});

describe("in the page", () => {
    test("a server's frozen files answer in their course and the playground, and in no other course", async () => {
        const courses = await ServedCourses.open([(await courseWithJar()).folder], () => undefined);
        const server = await startServer({ port: 0, dist: scratch(), image: scratch(), courses });
        onTestFinished(() => server.close());
        const json = async <T>(path: string) => (await (await fetch(server.url + path)).json()) as T;
        const { frozen } = await json<{ frozen: string[] }>("config.json");
        const frozenFor = frozenCourses(frozen, usesFrozenOf, folder => createHttpBundle(server.url + folder));
        const lessons = ["@mine/part/one", "playground", "@other/part/one", "images/flask"];
        const texts = await Promise.all(lessons.map(lesson => guestOf(() => frozenFor(lesson)).text(JAR)));
        expect(texts.map(text => text === "jar")).toEqual([true, true, false, false]);
        const { files } = await json<{ files: object }>("site.json");
        const listed = Object.keys(files).filter(path => path.includes("frozen"));
        expect(listed).toEqual(["courses/mine/frozen.lock.json", `courses/mine/${frozenPartPath(sha256("jar"))}`]);
        expect(listed.every(isDownloadable)).toBe(true);
    });

    test("a file that is too large for a static host arrives whole from a site", async () => {
        const large = randomBytes(LARGEST_FILE / 2 + 1).toString("hex");
        const { courses } = await siteContent([(await courseWithJar(large)).folder], [], () => undefined);
        const site = await planFiles((await pageFiles({ dist: scratch(), courses, version: "1" }, "image")).files);
        const stored = new Map<string, Uint8Array>();
        for (const [path, file] of site) stored.set(path, await file.read());
        const { frozen } = (await new Response(stored.get("config.json") as Uint8Array<ArrayBuffer>).json()) as {
            frozen: string[];
        };
        const frozenFor = frozenCourses(frozen, usesFrozenOf, folder => ({
            open: path => bundleOfFiles(stored).open(folder + path),
        }));
        expect(sha256(await guestOf(() => frozenFor("@mine/part/one")).text(JAR))).toBe(sha256(large));
    });
});
