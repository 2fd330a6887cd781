/** What a server builds and when, with a builder that only takes notes. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { CLUSTERS } from "../../../src/course/format/cluster-setup/registry";
import { BUILD_SECONDS } from "../../../src/image/builder/progress/build-times";
import { preparedName } from "../../../src/authoring/prebuilt/name";
import { deferred } from "../../../src/shared/async/deferred";
import { DrydockError } from "../../../src/shared/errors";
import * as builder from "../../../src/cli/build/builder";
import { backgroundPacks } from "../../../src/cli/build/costs";
import { usesLargeCheckpoint } from "../../../src/cli/build/large-checkpoints";
import { ownLessons } from "../../../src/cli/build/own-lessons";
import { openServedImage } from "../../../src/cli/build/served-image";
import * as store from "../../../src/image/store/current-image";
import type { BuiltImage } from "../../../src/image/store/current-image";
import type { BuildRequest } from "../../../src/image/builder/pipeline";
import type { Reporter } from "../../../src/image/builder/stage-runner/reporter";
import { playgroundId } from "../../../src/course/format/lesson-address";
import { playgroundOf } from "../../../src/course/format/playground/playground";
import { preparedPath } from "../../../src/machine/machine";
import { reuseOwnCourse } from "../authoring/cached-course";

reuseOwnCourse();

const current = { folder: "", manifest: { packs: [] as { name: string }[] } };
beforeEach(() => {
    vi.spyOn(store, "currentImage").mockImplementation(async () => structuredClone(current) as unknown as BuiltImage);
    vi.spyOn(builder, "canAddPacks").mockResolvedValue(true);
});

interface Fakes {
    /** Resolves to whether the cluster's setup succeeds. */
    setUp?: () => Promise<boolean>;
    /** When the other checkpoints are done. */
    others?: Promise<void>;
    /** Runs at the start of each build of an image. */
    stages?: (report: Reporter, request: BuildRequest) => Promise<void>;
    buildsCore?: boolean;
}

async function server(fakes: Fakes = {}) {
    const { setUp = async () => true, others = Promise.resolve(), stages, buildsCore } = fakes;
    current.folder = mkdtempSync(join(tmpdir(), "drydock-served-"));
    current.manifest = { packs: [] };
    vi.stubEnv("DRYDOCK_CACHE", current.folder);
    let printed = "";
    vi.spyOn(process.stderr, "write").mockImplementation(text => Boolean((printed += String(text))));
    const requests: BuildRequest[] = [];
    const built: string[] = [];
    const served = await openServedImage(
        {
            async image(request, { report, ...how }) {
                requests.push({ ...request, ...how });
                await stages?.(report, request);
                for (const name of request.packs.filter(name => !built.includes(name))) {
                    built.push(name);
                    current.manifest.packs.push({ name });
                }
                return structuredClone(current) as unknown as BuiltImage;
            },
            async checkpoints(ids) {
                const large = [playgroundId("kubernetes"), playgroundId("kafka")].find(id => ids.includes(id));
                if (!large) return others.then(() => void built.push("other checkpoints"));
                if (!(await setUp())) return;
                const file = join(current.folder, preparedPath(preparedName(playgroundOf(large)!)!));
                mkdirSync(dirname(file), { recursive: true });
                writeFileSync(file, "");
                built.push("its checkpoint");
            },
            close: async () => undefined,
        },
        { buildsCore },
    );
    onTestFinished(async () => {
        await served.close();
        vi.restoreAllMocks();
        vi.unstubAllEnvs();
        rmSync(current.folder, { recursive: true });
    });
    const packs = served.options.packs!;
    const state = async (name = "kubernetes-checkpoint") => (await packs.status(name))?.state;
    const want = (name = "kubernetes-checkpoint") => packs.want(name);
    const inBackground = (names: string[]) =>
        served.buildInBackground(async () => ({ packs: names, lessons: await ownLessons() }));
    return { served, inBackground, packs, built, requests, state, want, printed: () => printed };
}

test("the background builds the packs, then the checkpoints, and Kubernetes last", async () => {
    const { inBackground, built, state } = await server();
    expect(await state()).toBe("idle");
    await inBackground(["alpine-like", "etcd", "nginx", "kubernetes", "apt"]);
    await expect.poll(state).toBe("built");
    expect(built.slice(3)).toEqual(["apt", "other checkpoints", "kubernetes", "its checkpoint"]);
});

test("the background has the lessons' packs, but no data system", async () => {
    const names = backgroundPacks(await ownLessons());
    expect(names).toEqual(expect.arrayContaining(["nginx", "labstore", "kubernetes", "apt"]));
    expect(names.filter(name => /kafka|cassandra|hdfs|spark|openjdk/.test(name))).toEqual([]);
    const { inBackground, state } = await server();
    await inBackground([...names, "kafka"]);
    await expect.poll(state).toBe("built");
    expect([await state("kafka"), await state("kafka-checkpoint")]).toEqual(["built", "idle"]);
});

test("a requested pack is built at normal priority while the background builds a base", async () => {
    const base = deferred<void>();
    const { inBackground, requests, built, state, want } = await server({
        stages: async (_, { onlyAdd }) => (onlyAdd ? undefined : base.promise),
    });
    const background = inBackground([]);
    await expect.poll(() => requests).toEqual([{ packs: [], background: true }]);
    await want("redis");
    await expect.poll(() => state("redis")).toBe("built");
    expect([requests[1], built]).toEqual([{ packs: ["redis"], onlyAdd: true }, ["redis"]]);
    base.resolve();
    await background;
});

test("a data system's checkpoint says what it costs, and is built when asked", async () => {
    const { packs, state, want } = await server();
    const kafka = await packs.status("kafka-checkpoint");
    expect(kafka).toMatchObject({
        state: "idle",
        confirm: true,
        seconds: expect.toSatisfy(time => time > BUILD_SECONDS.stages["hub-kafka"]! + CLUSTERS.kafka.setupSeconds),
    });
    expect(await packs.status("kubernetes-checkpoint")).toMatchObject({ confirm: false });
    await want("kafka-checkpoint");
    await expect.poll(() => state("kafka-checkpoint")).toBe("built");
});

test("a student's pull only adds its pack, and starts no base and no checkpoint", async () => {
    const { built, requests, state, want } = await server();
    for (const name of ["postgres", "kubernetes"]) {
        await want(name);
        await expect.poll(() => state(name)).toBe("built");
    }
    expect(requests).toEqual(["postgres", "kubernetes"].map(name => ({ packs: [name], onlyAdd: true })));
    expect(built).toEqual(["postgres", "kubernetes"]);
});

test("students read what is being built and how long it takes, with the requests ahead of theirs", async () => {
    const { packs, want } = await server({
        stages: report => (report.begin("hub-redis").progress("compressing"), deferred<void>().promise),
    });
    const alone = (await packs.status("memcached")) as { seconds: number };
    await want("redis");
    await want("memcached");
    await expect
        .poll(() => packs.status("redis"))
        .toEqual({ state: "building", progress: "Building the redis image", seconds: expect.any(Number) });
    expect(await packs.status("memcached")).toEqual({
        state: "queued",
        seconds: expect.toSatisfy(time => time > alone.seconds),
    });
});

test("the image is pending through its stages, and the background follows it", async () => {
    const snapshot = deferred<void>();
    const { served, inBackground, packs, requests, state, want } = await server({
        buildsCore: true,
        stages: report => (report.begin("snapshot").progress("booting, 50 %"), snapshot.promise),
    });
    const background = inBackground(["apt"]);
    await expect.poll(() => packs.status("core")).toMatchObject({ progress: "Booting the VM for its snapshot, 50 %" });
    await want("redis");
    expect([served.options.isImagePending!(), await state("redis"), requests.length]).toEqual([true, "queued", 1]);
    snapshot.resolve();
    await background;
    expect([served.options.isImagePending!(), await state("apt"), await state("redis")]).toEqual([
        false,
        "built",
        "idle",
    ]);
});

test("an image that the cache has is never pending, and nothing is printed", async () => {
    const { served, printed } = await server({ buildsCore: true });
    expect([served.options.isImagePending!(), printed()]).toEqual([false, ""]);
});

test("a failed image names its cause, and is built again only on request", async () => {
    const stages = vi.fn(async () => undefined);
    stages.mockRejectedValueOnce(new DrydockError("image.no-space", "The disk is full.", "Free 10 GB."));
    const { served, packs, want, printed } = await server({ buildsCore: true, stages });
    expect(await packs.status("core")).toEqual({ state: "failed", cause: "The disk is full." });
    expect(printed()).toContain("The disk is full. Free 10 GB.");
    expect(served.hasFailed()).toBe(true);
    await want("core");
    await expect.poll(served.options.isImagePending!).toBe(false);
    expect(stages).toHaveBeenCalledTimes(2);
});

test("a student's request does not wait for the other checkpoints", async () => {
    const others = deferred<void>();
    const { inBackground, built, state, want } = await server({ others: others.promise });
    const background = inBackground(["kubernetes", "apt"]);
    await expect.poll(() => state("apt")).toBe("built");
    await want();
    await expect.poll(state).toBe("built");
    others.resolve();
    await background;
    expect(built.slice(-2)).toEqual(["its checkpoint", "other checkpoints"]);
});

test("a setup that fails is reported, and not repeated", async () => {
    const setUp = vi.fn(async () => false);
    const { state, want } = await server({ setUp });
    await want();
    await expect.poll(state).toBe("failed");
    expect(setUp).toHaveBeenCalledOnce();
});

test("all of Drydock's lessons on large clusters share a playground's checkpoint", async () => {
    const lessons = await ownLessons();
    expect(lessons.filter(usesLargeCheckpoint)).toEqual(lessons.filter(({ cluster }) => cluster && !cluster.hosts));
});
