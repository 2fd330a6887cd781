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
import type { CompiledPart } from "../../../src/image/builder/stages/inputs";
import * as store from "../../../src/image/store/current-image";
import * as debian from "../../../src/shared/node/debian-packages";
import { reuseOwnCourse } from "../authoring/cached-course";

reuseOwnCourse();

let jobs: { job: Job; worker: Worker }[];
let installed: string[];
let compiled: CompiledPart[];

beforeEach(() => {
    [jobs, installed, compiled] = [[], [], []];
    vi.stubEnv("DRYDOCK_COMPILE", "");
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
    vi.spyOn(pipeline, "compiledIn").mockImplementation(async () => new Set(compiled));
    vi.spyOn(tools, "requireTools").mockReturnValue();
    vi.spyOn(tools, "compilableHere").mockReturnValue(["kernel", "busybox"]);
    vi.spyOn(tools, "rootBuildPackages").mockReturnValue(["buildah"]);
    vi.spyOn(debian, "findProgram").mockReturnValue("sudo");
    vi.spyOn(debian, "installWhileServing").mockImplementation(async names => void installed.push(...names));
});
afterEach(() => {
    vi.unstubAllGlobals();
    vi.unstubAllEnvs();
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

const ONLY_BARE_BASE = { packs: [], onlyAdd: true, bareBase: true };
const compiling = (...compile: CompiledPart[]) => ({ packs: [], compile, bareBase: true, locked: true });

test.each<[string, CompiledPart[], string, CompiledPart[] | undefined, object]>([
    ["Debian's", [], "", undefined, compiling("kernel", "busybox")],
    ["our BusyBox", ["busybox"], "", undefined, compiling("kernel", "busybox")],
    ["our own", ["kernel", "busybox"], "", undefined, ONLY_BARE_BASE],
    ["Debian's, with compiling turned off", [], "none", undefined, ONLY_BARE_BASE],
    ["our BusyBox, for the fixed set of tests", ["busybox"], "", ["busybox"], ONLY_BARE_BASE],
])(
    "a cluster's checkpoint first gets its final base, in an image with %s",
    async (_, has, setting, wanted, request) => {
        compiled = has;
        vi.stubEnv("DRYDOCK_COMPILE", setting);
        await new Builder().checkpoints([playgroundId("swarm")], { report }, wanted);
        expect(jobs.map(({ job }) => (job.kind === "image" ? job.request : job.kind))).toEqual([
            request,
            "checkpoints",
        ]);
    },
);

test("another lesson's checkpoint compiles nothing", async () => {
    await new Builder().checkpoints(["distributed/cap"], { report });
    expect(jobs.map(({ job }) => job.kind)).toEqual(["checkpoints"]);
});

test("a typo in DRYDOCK_COMPILE is refused", async () => {
    vi.stubEnv("DRYDOCK_COMPILE", "kernal");
    await expect(new Builder().checkpoints([playgroundId("swarm")], { report })).rejects.toThrow('cannot be "kernal"');
});
