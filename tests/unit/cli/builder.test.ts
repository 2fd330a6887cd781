/** Which process gets a job, and when sudo or apt is called. The workers only take notes. */
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import * as prebuilt from "../../../src/authoring/prebuilt/prebuild-lessons";
import { Builder } from "../../../src/cli/build/builder";
import * as fixed from "../../../src/cli/build/fixed-image";
import type { Job } from "../../../src/cli/build/jobs";
import { Worker } from "../../../src/cli/build/worker";
import { playgroundId } from "../../../src/course/format/lesson-address";
import * as pipeline from "../../../src/image/builder/pipeline";
import * as tools from "../../../src/image/builder/stage-runner/host-packages";
import { silentReporter as report } from "../../../src/image/builder/stage-runner/reporter";
import * as store from "../../../src/image/store/current-image";
import * as debian from "../../../src/shared/node/debian-packages";
import { reuseOwnCourse } from "../authoring/cached-course";

reuseOwnCourse();

let jobs: { job: Job; worker: Worker }[];
let installed: string[];

beforeEach(() => {
    [jobs, installed] = [[], []];
    vi.spyOn(process, "platform", "get").mockReturnValue("linux");
    vi.spyOn(process, "arch", "get").mockReturnValue("x64");
    vi.stubGlobal("process", Object.create(process, { getuid: { value: () => 1000 } }));
    vi.spyOn(Worker.prototype, "run").mockImplementation(async function (this: Worker, job) {
        jobs.push({ job, worker: this });
    });
    vi.spyOn(store, "currentImage").mockResolvedValue({ manifest: { packs: [] } } as unknown as store.BuiltImage);
    vi.spyOn(fixed, "isFixed").mockResolvedValue(false);
    vi.spyOn(prebuilt, "linkPrebuilt").mockImplementation(async (_, lessons) => [...lessons]);
    vi.spyOn(pipeline, "isBuilt").mockImplementation(
        async ({ packs, onlyAdd, bareBase }) => packs.length === 0 && onlyAdd === true && !bareBase,
    );
    vi.spyOn(pipeline, "needsRoot").mockImplementation(async ({ packs }) => packs.includes("golang"));
    vi.spyOn(pipeline, "packsNeedingRoot").mockResolvedValue(["golang", "kafka"]);
    vi.spyOn(tools, "requireTools").mockReturnValue();
    vi.spyOn(tools, "rootBuildPackages").mockReturnValue(["buildah"]);
    vi.spyOn(debian, "findProgram").mockReturnValue("sudo");
    vi.spyOn(debian, "installWhileServing").mockImplementation(async names => void installed.push(...names));
});
afterEach(() => {
    vi.unstubAllGlobals();
    vi.restoreAllMocks();
});

test("only a pack that needs root installs packages, and each kind of job has a process of its own", async () => {
    const builder = new Builder();
    await builder.image({ packs: ["redis"] }, { report });
    await builder.image({ packs: ["nginx"] }, { report, background: true });
    expect(installed).toEqual([]);
    await builder.image({ packs: ["golang"] }, { report });
    expect(installed).toEqual(["buildah"]);
    expect(jobs.map(({ job }) => job.needsRoot)).toEqual([undefined, undefined, true]);
    expect(new Set(jobs.map(({ worker }) => worker)).size).toBe(3);
});

test.each<[string, { unasked?: boolean }, () => unknown, string]>([
    ["nobody has asked", { unasked: true }, () => undefined, "needs root (sudo) and the Debian package buildah."],
    ["there is no sudo", {}, () => void vi.mocked(debian.findProgram).mockReturnValue(undefined), "has no sudo."],
    ["this is a Mac", {}, () => vi.spyOn(process, "platform", "get").mockReturnValue("darwin"), "needs x86-64 Linux"],
])("if %s, a pack that needs root is refused before any install", async (_, how, arrange, words) => {
    arrange();
    const builder = new Builder();
    const refusal = builder.image({ packs: ["redis", "golang"] }, { report, ...how });
    await expect(refusal).rejects.toThrow(/^Building the pack golang needs/);
    await expect(refusal).rejects.toThrow(words);
    expect([jobs, installed]).toEqual([[], []]);
    await builder.image({ packs: ["redis"] }, { report, ...how });
    expect(jobs).toHaveLength(1);
});

test("a cluster's checkpoint first gets the bare base", async () => {
    await new Builder().checkpoints([playgroundId("swarm")], { report });
    expect(jobs.map(({ job }) => (job.kind === "image" ? job.request : job.kind))).toEqual([
        { packs: [], onlyAdd: true, bareBase: true },
        "checkpoints",
    ]);
});

test("another lesson's checkpoint builds no base", async () => {
    await new Builder().checkpoints(["distributed/cap"], { report });
    expect(jobs.map(({ job }) => job.kind)).toEqual(["checkpoints"]);
});
