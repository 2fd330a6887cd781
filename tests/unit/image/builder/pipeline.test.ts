/** From packs and bases to images, with stages that write a few bytes in place of the real ones. */
import { execFileSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { packsOfLesson } from "../../../../src/authoring/lesson-packs";
import { prepareLessons } from "../../../../src/authoring/prebuilt/prebuild-lessons";
import { pruneCommand } from "../../../../src/cli/commands/image/prune";
import { currentImage, makeCurrent, type BuiltImage } from "../../../../src/image/store/current-image";
import { createFileBundle } from "../../../../src/image/store/file-bundle";
import { storedImages } from "../../../../src/image/store/stored-images";
import { packs, type Pack } from "../../../../src/image/builder/packs/list";
import { packStage } from "../../../../src/image/builder/packs/pack-stage";
import { versionGone } from "../../../../src/image/builder/pins/archive/download-error";
import type { Debian } from "../../../../src/image/builder/pins/debian";
import * as pins from "../../../../src/image/builder/pins/pins";
import { buildImage, isBuilt, type BuildRequest } from "../../../../src/image/builder/pipeline";
import * as planner from "../../../../src/image/builder/plan";
import { planImage, type BaseStages, type Plan, type Planning } from "../../../../src/image/builder/plan";
import type { BaseRecord } from "../../../../src/image/builder/stages/base";
import { repositoryOf, type ContainerImage } from "../../../../src/image/builder/stages/container-images";
import { silentReporter } from "../../../../src/image/builder/stage-runner/reporter";
import { defineStage, hashOf, type Stage } from "../../../../src/image/builder/stage-runner/stage";
import { readUnbuilt } from "../../../../src/sandbox/internet/packs/unbuilt";
import type { Lesson } from "../../../../src/course/format/lesson";
import { clusterPlaygrounds, playground } from "../../../../src/course/format/playground/playground";
import { baseIdOf } from "../../../../src/machine/image/base";
import { parseManifest } from "../../../../src/machine/image/manifest";
import { manifest } from "../../machine/emulator/fake-manifest";
import { writeIn } from "../../web/offline/tiny-image";

let cache: string;
/** Names of the stages that ran. */
let ran: string[];
/** What a stage's key depends on, and whether it fails. */
let versions: Record<string, string>;
let broken: string | undefined;
/** The stage whose pin the mirror has replaced. */
let gone: string | undefined;
/** What happens while a stage runs. */
let during: Record<string, () => Promise<unknown>>;

const renewPins = vi.fn(async (): Promise<string[]> => []);

beforeEach(() => {
    cache = mkdtempSync(join(tmpdir(), "drydock-pipeline-"));
    vi.stubEnv("DRYDOCK_CACHE", cache);
    [ran, versions, broken, gone] = [[], {}, undefined, undefined];
    during = {};
    renewPins.mockClear();
    vi.spyOn(pins, "renewPins").mockImplementation(() => renewPins());
    vi.spyOn(planner, "openAptIn").mockResolvedValue({} as Debian);
});
afterEach(() => {
    vi.unstubAllEnvs();
    vi.restoreAllMocks();
    rmSync(cache, { recursive: true });
});

async function plan(workshop: Planning): Promise<Plan> {
    const stage = (name: string, inputs: string[], needs: Stage[], files: () => Record<string, unknown>) =>
        defineStage(workshop, {
            name,
            code: [],
            inputs: [versions[name] ?? "", ...inputs],
            needs,
            async run({ out }) {
                if (broken === name) throw new Error("it broke");
                if (gone === name) throw versionGone([name]);
                await during[name]?.();
                ran.push(name);
                for (const [path, content] of Object.entries(files())) {
                    mkdirSync(dirname(join(out, path)), { recursive: true });
                    writeFileSync(join(out, path), JSON.stringify(content));
                }
            },
        });
    const versionOf = ({ below, folder }: ContainerImage): string => versions[`image ${below ?? folder}`] ?? "";
    const content = ({ name, index, images }: Pack) =>
        stage(name, images.map(versionOf), [], () => {
            const digests = images.map(image => `sha256:${hashOf(image.ref, versionOf(image))}`);
            const repositories = images.map((image, at) => ({
                name: repositoryOf(image),
                description: "",
                tags: { [image.ref.split(":")[1]!]: digests[at] },
                manifests: { [digests[at]!]: "application/json" },
            }));
            return {
                "hub/catalogue.json": {
                    format: 1,
                    repositories,
                    blobs: Object.fromEntries(digests.map(one => [one, 1])),
                },
                [`hub/blobs/sha256/${Buffer.from(name).toString("hex")}`]: name,
                ...(index && { [`${index}/index.json`]: { version: versions[name] } }),
            };
        });
    /** The disks of two bases differ in their last four chunks. */
    function baseStages(prefix: string, inputs: string[], layered: string[]): BaseStages {
        const disk = stage(`${prefix}disk`, inputs, [], () => ({}));
        const snapshot = stage(`${prefix}snapshot`, [], [disk], () => ({}));
        const base = stage(`${prefix}base`, [], [disk, snapshot], () => {
            // as in a real build, no two snapshots are the same
            const sha256 = randomBytes(32).toString("hex");
            const { id: _id, internet: _internet, ...plain } = manifest();
            plain.snapshot.raw = { bytes: 1, sha256 };
            plain.disk = { ...plain.disk, table: { ...plain.disk.table, path: `files/${sha256}.bin` }, prefetch: [] };
            return {
                "base.json": { manifest: plain, layered },
                [plain.disk.table.path]: "same".repeat(16) + sha256,
                [`files/${sha256.slice(0, 16)}-state.zst`]: "x".repeat(1e6),
                "disk/ab/ab.zst": "chunk",
            };
        });
        const compressed = stage(`compressed-${prefix}base`, [], [base], () => {
            const read = (path: string): unknown => JSON.parse(readFileSync(join(base.folder, path), "utf8"));
            const record = read("base.json") as BaseRecord;
            const { disk, snapshot } = record.manifest;
            snapshot.file = { path: "files/small-state.zst", bytes: 3, sha256: "5".repeat(64) };
            return {
                "base.json": record,
                [disk.table.path]: read(disk.table.path),
                [snapshot.file.path]: "x",
                "disk/ab/ab.zst": "small",
            };
        });
        return { stage: base, disk, snapshot, compressed };
    }
    return {
        images: new Map(),
        indexes: {} as Plan["indexes"],
        packs: new Map(
            packs.map(pack => {
                const { name, index } = pack;
                const unbuilt = { name, index, repositories: [] };
                return [name, { stage: packStage(workshop, name, [content(pack)]), unbuilt }];
            }),
        ),
        async base(withPacks) {
            const layered = ["node", "postgres"].filter(name => withPacks.includes(name));
            const stages = baseStages("", [versions["image python"] ?? "", ...layered], layered);
            return { ...stages, prefetch: stage("prefetch", [], [stages.stage], () => ({ "chunks.json": [3, 6] })) };
        },
        modules: async () => [
            stage("linked-system", [], [], () => ({
                "files/system-module": "code",
                "module.json": {
                    name: "system",
                    cpu: "1",
                    images: [],
                    pack: "core",
                    bytes: 9,
                    frames: [4],
                    triggers: [],
                    file: { path: "files/system-module", bytes: 4, sha256: "6".repeat(64) },
                },
            })),
        ],
        bareBase: async () => baseStages("bare-", [], []),
    };
}

const build = (request: BuildRequest) => buildImage({ ...request, report: silentReporter, plan });
const quickly = (...packs: string[]) => build({ packs, anyBase: true });
const packsOf = ({ manifest }: BuiltImage) => manifest.packs!.map(pack => pack.name);
const baseOf = ({ manifest }: BuiltImage) => baseIdOf(manifest);
const bareBaseOf = ({ manifest }: BuiltImage) => manifest.bareBase && baseIdOf(manifest.bareBase);
const storedIds = async () => (await storedImages()).map(image => image.id);

test("the core alone is a whole image, which names what it lacks", async () => {
    const image = await quickly();
    expect(ran.sort()).toEqual(["base", "core", "disk", "snapshot"]);
    expect(packsOf(image)).toEqual(["core"]);
    expect(parseManifest(readFileSync(join(image.folder, "image.json"), "utf8"))).toEqual(image.manifest);
    const unbuilt = await readUnbuilt(createFileBundle(image.folder));
    expect(unbuilt.map(pack => pack.name)).toEqual(packs.slice(1).map(pack => pack.name));
    expect((await currentImage()).id).toBe(image.id);
});

test("a pack is built with those it needs, and changes the image but not its base", async () => {
    const core = await quickly();
    ran = [];
    const larger = await quickly("node");
    expect(ran.sort()).toEqual(["alpine-like", "node"]);
    expect(larger.id).not.toBe(core.id);
    expect(baseOf(larger)).toBe(baseOf(core));
    expect(readFileSync(join(larger.folder, "internet/hub/catalogue.json"), "utf8")).toContain("library/node");
    expect(readFileSync(join(core.folder, "internet/hub/catalogue.json"), "utf8")).not.toContain("library/node");
    expect(packsOf(await quickly("apt"))).toEqual(["core", "apt", "alpine-like", "node"]);
});

test("adding a package rebuilds its pack and keeps the base", async () => {
    const before = await build({ packs: ["npm", "node"] });
    [ran, versions.npm] = [[], "with lodash"];
    const after = await build({ packs: ["npm", "node"] });
    expect(ran).toEqual(["npm"]);
    expect(baseOf(after)).toBe(baseOf(before));
    expect(readFileSync(join(after.folder, "internet/node/index.json"), "utf8")).toContain("with lodash");
});

test("a base with the layers of large images replaces the core's, which stays in the cache", async () => {
    const first = await quickly("node");
    expect(await isBuilt({ packs: [], plan })).toBe(false);
    const layered = await build({ packs: [] });
    expect(baseOf(layered)).not.toBe(baseOf(first));
    expect(layered.manifest.disk.prefetch).toEqual([3, 6]);
    expect(baseOf(await quickly("postgres"))).toBe(baseOf(layered));
    expect(await storedIds()).toContain(first.id);
});

test("a build that finds everything builds nothing and gives the same image", async () => {
    const first = await build({ packs: ["redis"] });
    ran = [];
    expect(await isBuilt({ packs: ["redis"], plan })).toBe(true);
    expect((await build({ packs: ["redis"] })).id).toBe(first.id);
    expect(ran).toEqual([]);
});

test("--force builds everything again over an existing image, and keeps the earlier base", async () => {
    const first = await build({ packs: ["apt"] });
    ran = [];
    const forced = await build({ packs: [], force: true });
    expect(ran.sort()).toEqual([
        "apt",
        "base",
        "compressed-base",
        "core",
        "disk",
        "linked-system",
        "prefetch",
        "snapshot",
    ]);
    expect(baseOf(forced)).not.toBe(baseOf(first));
    expect(await storedIds()).toEqual([forced.id, first.id]);
});

test("a failed build names its stage, and the next one continues where it stopped", async () => {
    broken = "snapshot";
    await expect(quickly()).rejects.toMatchObject({ message: 'The stage "snapshot" failed: it broke.' });
    [ran, broken] = [[], undefined];
    await quickly();
    expect(ran).not.toContain("disk");
    expect(ran).toContain("snapshot");
});

test("a snapshot is not used with a disk that was built again", async () => {
    broken = "base";
    await expect(quickly()).rejects.toThrow("it broke");
    await (
        await (await plan({ report: silentReporter, signal: new AbortController().signal })).base([])
    ).disk.discard();
    [ran, broken] = [[], undefined];
    await quickly();
    expect(ran.filter(name => name !== "core")).toEqual(["disk", "snapshot", "base"]);
});

test("two builds at once build each stage once, and the image has the packs of both", async () => {
    await quickly();
    ran = [];
    await Promise.all([quickly("redis"), quickly("nginx")]);
    expect(ran.sort()).toEqual(["alpine-like", "nginx", "redis"]);
    expect(packsOf(await currentImage())).toEqual(["core", "alpine-like", "nginx", "redis"]);
});

test("a base that another build is removing stops no build", async () => {
    mkdirSync(join(cache, "stages/base-5e"), { recursive: true });
    expect(packsOf(await quickly())).toEqual(["core"]);
});

test("an empty lock file of an earlier version stops no build", async () => {
    writeFileSync(join(cache, "build.lock"), "");
    expect(packsOf(await quickly())).toEqual(["core"]);
});

test("the first start's base is compressed later, and stays the same base", async () => {
    const chunkOf = ({ folder }: BuiltImage) => readFileSync(join(folder, "disk/ab/ab.zst"), "utf8");
    const first = await quickly();
    ran = [];
    const second = await build({ packs: [] });
    expect(ran.sort()).toEqual(["compressed-base", "linked-system", "prefetch"]);
    expect([first, second].map(({ manifest }) => manifest.modules!.map(({ name }) => name))).toEqual([[], ["system"]]);
    expect(readFileSync(join(second.folder, second.manifest.modules![0]!.file.path), "utf8")).toBe('"code"');
    expect(baseOf(second)).toBe(baseOf(first));
    expect([first, second, await quickly("redis")].map(chunkOf)).toEqual(['"chunk"', '"small"', '"small"']);
});

test("a base that is built again does not get the earlier one's compressed files", async () => {
    const first = await build({ packs: [] });
    await (
        await (await plan({ report: silentReporter, signal: new AbortController().signal })).base([])
    ).stage.discard();
    const second = await quickly();
    expect(baseOf(second)).not.toBe(baseOf(first));
    expect(baseOf(await build({ packs: ["redis"], onlyAdd: true }))).toBe(baseOf(second));
});

test("a base that is being built holds up no student's request", async () => {
    const first = await quickly("node");
    let added: BuiltImage | undefined;
    during.snapshot = async () => (added = await build({ packs: ["redis"], onlyAdd: true }));
    const layered = await build({ packs: [] });
    expect(baseOf(added!)).toBe(baseOf(first));
    expect(packsOf(layered)).toEqual(packsOf(added!));
});

describe("a student's request", () => {
    const request = (...packs: string[]) => build({ packs, onlyAdd: true });

    test("adds a large image's pack, and keeps the base, its prefetch list and the prebuilt checkpoints", async () => {
        const before = await build({ packs: ["apt"] });
        mkdirSync(join(before.folder, "prepared"));
        writeFileSync(join(before.folder, "prepared/lesson.point"), "state");
        ran = [];
        const after = await request("postgres");
        expect(ran.sort()).toEqual(["alpine-like", "postgres"]);
        expect(packsOf(after)).toEqual(["core", "apt", "alpine-like", "postgres"]);
        expect(baseOf(after)).toBe(baseOf(before));
        expect(after.manifest.disk.prefetch).toEqual([3, 6]);
        expect(readFileSync(join(after.folder, "prepared/lesson.point"), "utf8")).toBe("state");
    });

    test("keeps the clusters' own bases", async () => {
        const before = await quickly();
        const paths = ["bases/abc.json", "disk/ab/abc.zst", "files/abc-chunks.bin"];
        for (const path of paths) writeIn(before.folder, path, path);
        const after = await request("postgres");
        expect(paths.map(path => readFileSync(join(after.folder, path), "utf8"))).toEqual(paths);
    });

    test("keeps the base also if the cache has one with more layers", async () => {
        const before = await quickly();
        await build({ packs: ["node"] });
        await makeCurrent(before.id);
        expect(baseOf(await request("apt"))).toBe(baseOf(before));
    });

    test("fails where the owner's build would re-pin Debian, and other packs can still be added", async () => {
        const before = await quickly("apt");
        gone = "postgres";
        await expect(request("postgres")).rejects.toMatchObject({ code: "image.version-gone" });
        expect(renewPins).not.toHaveBeenCalled();
        expect((await currentImage()).id).toBe(before.id);
        expect(packsOf(await request("npm"))).toEqual(expect.arrayContaining(["apt", "npm"]));
        renewPins.mockImplementationOnce(async () => ((gone = undefined), []));
        expect(packsOf(await quickly("postgres"))).toContain("postgres");
    });

    test.each(["apt", "core", "disk"])("builds nothing once the inputs of %s have changed", async name => {
        const before = await build({ packs: ["apt"] });
        [ran, versions[name]] = [[], "changed"];
        await expect(request("npm")).rejects.toMatchObject({ code: "image.outdated" });
        expect(ran).toEqual([]);
        expect((await currentImage()).id).toBe(before.id);
    });

    test("publishes nothing if a built pack's inputs change during the build", async () => {
        const before = await quickly("apt");
        const report = {
            ...silentReporter,
            begin: (stage: string) => ((versions.apt = "changed"), silentReporter.begin(stage)),
        };
        const building = buildImage({ packs: ["npm"], onlyAdd: true, report, plan });
        await expect(building).rejects.toMatchObject({ code: "image.outdated" });
        expect((await currentImage()).id).toBe(before.id);
    });
});

describe("the bare base", () => {
    const addIt = () => build({ packs: [], onlyAdd: true, bareBase: true });

    test("is built only on request, and stays when the main base changes, however often", async () => {
        const without = await build({ packs: [] });
        expect(bareBaseOf(without)).toBeUndefined();
        ran = [];
        const image = await addIt();
        expect(ran).toEqual(["bare-disk", "bare-snapshot", "bare-base", "compressed-bare-base"]);
        expect(baseOf(image)).toBe(baseOf(without));
        expect(parseManifest(readFileSync(join(image.folder, "image.json"), "utf8"))).toEqual(image.manifest);
        expect(existsSync(join(image.folder, image.manifest.bareBase!.disk.table.path))).toBe(true);
        expect(image.manifest.bareBase!.disk.prefetch).toEqual([3]);
        for (const version of ["1", "2", "3", "4"]) {
            versions.disk = version;
            expect(bareBaseOf(await quickly())).toBe(bareBaseOf(image));
        }
    });

    test("is not replaced by a student's request", async () => {
        await quickly();
        await addIt();
        versions["bare-disk"] = "changed";
        await expect(addIt()).rejects.toMatchObject({ code: "image.outdated" });
    });

    test("is not added to an image that has a cluster's checkpoint on its main base", async () => {
        const before = await quickly();
        mkdirSync(join(before.folder, "prepared"));
        writeFileSync(join(before.folder, "prepared/cluster-swarm-0a1b.point"), "state");
        expect((await addIt()).id).toBe(before.id);
    });
});

describe("prebuilt checkpoints", () => {
    const small: Lesson = {
        ...playground,
        id: "a/b",
        ahead: true,
        prepare: { run: ["true"], files: [], hidden: false },
    };
    const lessons = [small, ...clusterPlaygrounds];
    const buildAll = () => build({ packs: lessons.flatMap(packsOfLesson), bareBase: true });

    /** Those that had to be built for the image, each with its base. */
    async function builtFor(image: BuiltImage): Promise<string[]> {
        const built: string[] = [];
        await prepareLessons(image, lessons, {
            report: { ...silentReporter, note: text => expect.unreachable(text) },
            signal: new AbortController().signal,
            atOnce: 1,
            async compact({ path }, { out }) {
                writeIn(out, "disk.json", JSON.stringify(writeIn(out, "files/table", path)));
                for (const file of ["checkpoint.point", "packs/one", "disk/ab/chunk"]) writeIn(out, file, path);
            },
            make: async ({ id }, options) => (
                built.push(`${id} on ${options?.bareBase ? "bare" : "main"}`),
                new Blob([id])
            ),
        });
        return built;
    }
    beforeEach(async () => void expect(await builtFor(await buildAll())).toHaveLength(lessons.length), 60_000);

    test("a change to the Python image rebuilds that of no cluster", async () => {
        [ran, versions["image python"]] = [[], "with another pip"];
        expect(await builtFor(await buildAll())).toEqual(["a/b on main"]);
        expect(ran).toEqual(expect.arrayContaining(["core", "alpine-like", "base"]));
    });

    test("a change to Kafka's image rebuilds Kafka's alone", async () => {
        versions["image kafka"] = "changed";
        expect(await builtFor(await buildAll())).toEqual(["cluster/kafka on bare"]);
    });

    test("a new bare base rebuilds those of all clusters", async () => {
        versions["bare-disk"] = "changed";
        expect(await builtFor(await buildAll())).toHaveLength(clusterPlaygrounds.length);
    });

    test("a pull of an unbuilt image rebuilds none, and the next base with its layers that of no cluster", async () => {
        expect(await builtFor(await build({ packs: ["postgres"], onlyAdd: true }))).toEqual([]);
        expect(await builtFor(await build({ packs: [] }))).toEqual(["a/b on main"]);
    });
});

describe("earlier bases", () => {
    const age = (image: BuiltImage, days: number) => {
        const then = new Date(Date.now() - days * 86_400_000);
        for (const path of [join(image.folder, "image.json"), image.folder]) utimesSync(path, then, then);
    };
    async function pruned(...argv: string[]): Promise<string> {
        const log = vi.spyOn(console, "log").mockImplementation(() => undefined);
        await pruneCommand(argv);
        return log.mock.calls.splice(0).join("\n");
    }

    test("builds remove superseded images, but no base, however old and however many", async () => {
        const images: BuiltImage[] = [];
        for (const version of [1, 2, 3, 4, 5]) {
            versions.disk = String(version);
            images.push(await quickly());
            age(images.at(-1)!, 100 - version);
        }
        const superseding = await quickly("apt");
        expect(await storedIds()).toHaveLength(6);
        age(superseding, 2);
        await quickly("npm");
        expect(images.map(image => existsSync(image.folder))).toEqual([true, true, true, true, false]);
        expect(existsSync(superseding.folder)).toBe(true);
    });

    test("builds remove no image that is the last with a cluster's own base", async () => {
        const images = [await quickly(), await quickly("apt"), await quickly("npm")];
        for (const { folder } of images.slice(0, 2)) writeIn(folder, "bases/abc.json", "{}");
        images.forEach((image, at) => age(image, 9 - at));
        await quickly("postgres");
        expect(images.map(image => existsSync(image.folder))).toEqual([false, true, true]);
    });

    test("builds remove no bare base, and prune says which it removes", async () => {
        const first = await build({ packs: [], bareBase: true });
        versions["bare-disk"] = "2";
        const second = await build({ packs: [], bareBase: true });
        age(first, 9);
        age(second, 8);
        await quickly("apt");
        expect(await storedIds()).toContain(first.id);
        versions.disk = "2";
        await quickly();
        const said = await pruned("--keep", "1", "--dry-run");
        expect(said).toContain(`remove bare base ${bareBaseOf(first)!.slice(0, 12)}`);
        expect(said).toContain(`keep   bare base ${bareBaseOf(second)!.slice(0, 12)}, in use`);
    });

    test("prune says whose checkpoints it costs, and --dry-run removes nothing", async () => {
        const first = await quickly();
        age(first, 9);
        versions.disk = "2";
        const second = await quickly();
        expect(await pruned()).toContain("every student's checkpoint still resumes");
        const said = await pruned("--keep", "1", "--dry-run");
        expect(said).toContain(`remove base ${baseOf(first).slice(0, 12)}`);
        expect(said).toContain("will no longer resume");
        expect(await storedIds()).toHaveLength(2);
        const usedMegabytes = () => parseInt(execFileSync("du", ["-sB1", cache], { encoding: "utf8" })) / 1e6;
        const before = usedMegabytes();
        await pruned("--keep", "1", "--yes");
        // the overhead of small files depends on the file system
        const promised = Number(/Would remove \d+ folders, ([\d.]+) MB/.exec(said)![1]);
        expect(promised).toBeGreaterThanOrEqual(1);
        expect(Math.abs(promised - (before - usedMegabytes()))).toBeLessThan(0.07);
        expect(await storedIds()).toEqual([second.id]);
    });
});

test("the real plan has a stage for every pack, and knows the tags of images before they are built", async () => {
    const real = await planImage({ report: silentReporter, signal: new AbortController().signal });
    expect([...real.packs.keys()]).toEqual(packs.map(pack => pack.name));
    const tags = real.packs.get("postgres")!.unbuilt.repositories.flatMap(repository => repository.tags);
    expect(tags).toEqual(expect.arrayContaining(["17", "17-alpine-like"]));
});
