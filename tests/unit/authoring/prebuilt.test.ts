import { mkdtemp, readdir, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { packsOfLesson } from "../../../src/authoring/lesson-packs";
import { preparedName } from "../../../src/authoring/prebuilt/name";
import { linkPrebuilt, prepareLessons, type Preparing } from "../../../src/authoring/prebuilt/prebuild-lessons";
import type { BuiltImage } from "../../../src/image/store/current-image";
import { clusterBaseIds, clusterBaseIn } from "../../../src/image/store/cluster-bases";
import { silentReporter } from "../../../src/image/builder/stage-runner/reporter";
import type { Lesson } from "../../../src/course/format/lesson";
import { parseCourse } from "../../../src/course/format/parse/parse";
import { playgroundOf } from "../../../src/course/format/playground/playground";
import { course, kinds } from "../course/format/fixture";
import { writeIn } from "../web/offline/tiny-image";
import { manifest } from "../machine/emulator/fake-manifest";

let folder: string;
beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), "drydock-prepared-test-"));
    vi.stubEnv("DRYDOCK_CACHE", folder);
});
afterEach(async () => {
    vi.unstubAllEnvs();
    await rm(folder, { recursive: true, force: true });
});

const small = parseCourse(course(), kinds).course.parts[0]!.lessons[0]!;
const lesson = (id: string, command: string, more: Partial<Lesson> = {}): Lesson => ({
    ...small,
    id,
    ahead: true,
    prepare: { run: [command], files: [], hidden: false },
    requires: { ...small.requires, images: ["labstore:1"] },
    ...more,
});
const shop = lesson("distributed/shop", "docker compose up -d");

/** `packs`: the content id of each. */
function image(id: string, packs: Record<string, string> = { labstore: "1" }, snapshot = "a"): BuiltImage {
    const plain = manifest();
    writeIn(join(folder, "images", id), plain.internet.hub.path, '{"format":1,"repositories":[],"blobs":{}}');
    return {
        id,
        folder: join(folder, "images", id),
        manifest: {
            ...plain,
            snapshot: { ...plain.snapshot, raw: { bytes: 1, sha256: snapshot.repeat(64) } },
            packs: Object.entries({ core: "1", ...packs }).map(([name, id]) => ({ name, id, bytes: 1 })),
        },
    };
}

/** What was made and said when these lessons' checkpoints were asked for. */
async function prepare(lessons: readonly Lesson[], built = image("first"), fails?: string) {
    const made: string[] = [];
    const said: string[] = [];
    await prepareLessons(built, lessons, {
        report: { ...silentReporter, note: text => void said.push(text) },
        signal: new AbortController().signal,
        atOnce: 2,
        make: async ({ id }) => {
            if (id === fails) throw new Error("no such image");
            made.push(id);
            return new Blob([id]);
        },
    });
    return { made, said: said.join("\n") };
}

const checkpointIn = ({ folder }: BuiltImage) => readFile(join(folder, `prepared/${preparedName(shop)}.point`), "utf8");

test("a state is made once, under a name that the page knows", async () => {
    const { ahead: _, ...plain } = lesson("images/plain", "true");
    expect((await prepare([shop, plain])).made).toEqual(["distributed/shop"]);
    expect(await checkpointIn(image("first"))).toBe("distributed/shop");
    expect((await prepare([shop, plain])).made).toEqual([]);
});

test("its name changes with all that goes into it, and with nothing else", () => {
    const name = preparedName(shop);
    const others = [
        lesson(shop.id, "docker compose up -d --wait"),
        { ...shop, version: 2 },
        { ...shop, start: { "compose.yaml": { file: { contents: "services: {}" } } } },
        { ...shop, requires: { ...shop.requires, standIns: true } },
    ].map(preparedName);
    expect(new Set([name, ...others]).size).toBe(5);
    expect(preparedName({ ...shop, title: "Another", steps: [], introduction: "New" })).toBe(name);
});

test("a lesson whose scene fails goes without, and the others have theirs", async () => {
    const { made, said } = await prepare([lesson("a/broken", "false"), shop], image("first"), "a/broken");
    expect(made).toEqual(["distributed/shop"]);
    expect(said).toContain("no such image");
    expect(await readdir(join(image("first").folder, "prepared"))).toEqual([`${preparedName(shop)}.point`]);
});

test("a checkpoint joins an image with a further pack, but none with another base or another version of its own pack", async () => {
    await prepare([shop]);
    const larger = image("larger", { labstore: "1", postgres: "1" });
    expect(await linkPrebuilt(larger, [shop])).toEqual([]);
    expect(await checkpointIn(larger)).toBe("distributed/shop");
    expect(await linkPrebuilt(image("rebuilt", { labstore: "1" }, "b"), [shop])).toEqual([shop]);
    expect(await linkPrebuilt(image("edited", { labstore: "2" }), [shop])).toEqual([shop]);
});

test("another version of a lesson does not replace the checkpoint of the first", async () => {
    await prepare([shop]);
    await prepare([{ ...shop, version: 2 }]);
    expect(await linkPrebuilt(image("second"), [shop, { ...shop, version: 2 }])).toEqual([]);
});

test("a lesson whose pack is not built says which", async () => {
    const { made, said } = await prepare([shop], image("core", {}));
    expect(made).toEqual([]);
    expect(said).toContain("image build labstore");
});

test("a lesson needs the packs of its images, and of the package managers that it runs", () => {
    const requires = { ...small.requires, images: ["busybox:1.37", "docker.io/library/redis:8", "wordpress"] };
    expect(packsOfLesson(lesson("a/b", "true\napt-get -y install jq", { requires }))).toEqual([
        "alpine-like",
        "redis",
        "php",
        "wordpress",
        "apt",
    ]);
});

test.each([
    ["uv sync", "pip"],
    ["poetry install", "pip"],
    ["pnpm install", "npm"],
    ["corepack enable", "npm"],
])("a lesson that runs `%s` needs the pack %s", (command, pack) => {
    expect(packsOfLesson(lesson("a/b", command))).toContain(pack);
});

test("an interrupted set-up ends", async () => {
    const stop = new AbortController();
    const make = vi.fn(() => {
        stop.abort(new Error("interrupted"));
        return Promise.reject(new Error("the machine was stopped"));
    });
    const preparing = prepareLessons(image("first"), [shop, lesson("a/b", "true"), lesson("a/c", "true")], {
        report: silentReporter,
        signal: stop.signal,
        atOnce: 2,
        make,
    });
    await expect(preparing).rejects.toThrow("interrupted");
});

test("a large cluster is compacted last, without its setup, and keeps its checkpoint if that fails", async () => {
    const kafka = playgroundOf("playground/kafka")!;
    const withBareBase = (id: string): BuiltImage => {
        const built = image(id, Object.fromEntries(packsOfLesson(kafka).map(name => [name, "1"])));
        return { ...built, manifest: { ...built.manifest, bareBase: manifest() } };
    };
    const [built, next] = [withBareBase("first"), withBareBase("next")];
    const path = `prepared/${preparedName(kafka)}.point`;
    const make = vi.fn(async () => new Blob(["whole"]));
    const prepareWith = (compact: NonNullable<Preparing["compact"]>) =>
        prepareLessons(built, [kafka], {
            report: silentReporter,
            signal: new AbortController().signal,
            atOnce: 1,
            make,
            compact,
        });

    await prepareWith(() => Promise.reject(new Error("too busy")));
    expect(await readFile(join(built.folder, path), "utf8")).toBe("whole");
    expect(await linkPrebuilt(built, [kafka])).toEqual([kafka]);

    await prepareWith(async (_, { out }) => {
        writeIn(out, "disk.json", JSON.stringify(writeIn(out, "files/table", "table")));
        for (const file of ["checkpoint.point", "packs/one", "disk/ab/chunk"]) writeIn(out, file, "compacted");
    });
    expect(make).toHaveBeenCalledOnce();
    expect(await linkPrebuilt(next, [kafka])).toEqual([]);
    for (const { folder, manifest } of [built, next]) {
        for (const file of [path, path.replace(".point", ".parts/one"), "disk/ab/chunk"])
            expect(await readFile(join(folder, file), "utf8")).toBe("compacted");
        expect(await clusterBaseIds(folder)).toEqual([(await clusterBaseIn(folder, manifest, path))!.id]);
    }
});
