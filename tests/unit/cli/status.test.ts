/** `status` on a cache that the test lays out. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { BuildStatus } from "../../../src/cli/build/build-status";
import * as builder from "../../../src/cli/build/builder";
import { status } from "../../../src/cli/commands/status";
import { makeCurrent } from "../../../src/image/store/current-image";
import { noteOrigin } from "../../../src/image/store/image-origin";
import { BUILD_SECONDS } from "../../../src/image/builder/progress/build-times";
import { tryBuildLock } from "../../../src/image/builder/stage-runner/build-lock";
import { IMAGE_FORMAT } from "../../../src/machine/image/image";
import { reuseOwnCourse } from "../authoring/cached-course";

reuseOwnCourse();

const host = { isUpToDate: true };

let cache: string;
beforeEach(() => {
    cache = mkdtempSync(join(tmpdir(), "drydock-status-"));
    vi.stubEnv("DRYDOCK_CACHE", cache);
    host.isUpToDate = true;
    vi.spyOn(builder, "canAddPacks").mockImplementation(async () => host.isUpToDate);
});
afterEach(() => {
    vi.unstubAllEnvs();
    vi.restoreAllMocks();
    rmSync(cache, { recursive: true });
});

async function run(...argv: string[]): Promise<string> {
    const log = vi.spyOn(console, "log").mockImplementation(() => undefined);
    expect(await status.run(argv)).toBe(0);
    return log.mock.lastCall![0] as string;
}
const json = async () => JSON.parse(await run("--json")) as BuildStatus;

async function addImage(): Promise<string> {
    const folder = join(cache, "images", "0a1b");
    mkdirSync(folder, { recursive: true });
    const packs = [{ name: "core" }, { name: "redis" }];
    writeFileSync(join(folder, "image.json"), JSON.stringify({ format: IMAGE_FORMAT, id: "0a1b", packs }));
    await makeCurrent("0a1b");
    return folder;
}

test("from nothing, everything has its cost, and the data systems wait to be asked", async () => {
    const [automatic, asked] = (await run()).split("Built only when asked");
    expect(automatic).toMatch(/VM image +about \d+ minutes[^]*nginx[^]*Kubernetes cluster +about/);
    expect(automatic).not.toMatch(/Ready|Kafka/);
    expect(asked).toMatch(/Spark cluster +about 1 h \d+ min \(image prepare spark\)/);
});

test("a running stage is listed in words, and shortens the image's estimate", async () => {
    const before = await json();
    const folder = `snapshot-${"a".repeat(20)}`;
    mkdirSync(join(cache, "stages", `${folder}.part`), { recursive: true });
    const held = await tryBuildLock(folder);
    const [text, during] = [await run(), await json()];
    held!.close();
    expect(text).toMatch(/Being built\n +for .* Booting the VM for its snapshot, about \d minutes left\n/);
    expect([before.building, during.building]).toMatchObject([[], [{ stage: "snapshot" }]]);
    expect(during.image.seconds).toBeLessThanOrEqual(BUILD_SECONDS.first.snapshot!);
    expect(before.image.seconds).toBeGreaterThan(BUILD_SECONDS.first.snapshot!);
});

test("an image's packs are ready, unless its sources have changed", async () => {
    await addImage();
    expect(await run()).toMatch(/Ready\n +VM image +0a1b\n +Packs +redis\n/);
    host.isUpToDate = false;
    const { image, packs } = await json();
    expect([image.state, packs.filter(pack => pack.built)]).toEqual(["outdated", []]);
});

test("for a site's image, it gives no estimate but the way to more", async () => {
    vi.stubEnv("DRYDOCK_SITE", "https://ada:secret@example.org/docker");
    expect(await run()).toContain("takes the VM image of https://example.org/docker/.");
    vi.stubEnv("DRYDOCK_SITE", "none");
    await noteOrigin(await addImage(), "/media/stick");
    const text = await run();
    expect(text).toMatch(/0a1b, from \/media\/stick[^]*--pack kafka/);
    expect(text).not.toContain("about");
});
