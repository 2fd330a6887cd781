/** Which process gets a job. The workers only take notes. */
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
import { reuseOwnCourse } from "../authoring/cached-course";

reuseOwnCourse();

let jobs: { job: Job; worker: Worker }[];

beforeEach(() => {
    jobs = [];
    vi.spyOn(Worker.prototype, "run").mockImplementation(async function (this: Worker, job) {
        jobs.push({ job, worker: this });
    });
    vi.spyOn(store, "currentImage").mockResolvedValue({ manifest: { packs: [] } } as unknown as store.BuiltImage);
    vi.spyOn(fixed, "isFixed").mockResolvedValue(false);
    vi.spyOn(prebuilt, "linkPrebuilt").mockImplementation(async (_, lessons) => [...lessons]);
    vi.spyOn(pipeline, "isBuilt").mockImplementation(
        async ({ packs, onlyAdd, bareBase }) => packs.length === 0 && onlyAdd === true && !bareBase,
    );
    vi.spyOn(tools, "requireTools").mockReturnValue();
});
afterEach(() => {
    vi.restoreAllMocks();
});

test("a job in the background has a process of its own", async () => {
    const builder = new Builder();
    await builder.image({ packs: ["redis"] }, { report });
    await builder.image({ packs: ["nginx"] }, { report, background: true });
    await builder.image({ packs: ["golang"] }, { report });
    expect(jobs.map(({ worker }) => worker === jobs[0]!.worker)).toEqual([true, false, true]);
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
