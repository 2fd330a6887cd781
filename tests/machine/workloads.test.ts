// @module-tag slow
// @packs node npm labstore redis postgres nginx etcd registry memcached nats prometheus conda kubernetes openjdk
/** The build only logs a workload's failures, so without this a module could lose its program unnoticed. */
import { expect, onTestFinished, test } from "vitest";
import { runWorkload } from "../../src/image/builder/linked/run-workload";
import { WORKLOADS } from "../../src/image/builder/linked/workloads/list";
import { currentImage } from "../../src/image/store/current-image";
import { createFileBundle } from "../../src/image/store/file-bundle";
import { createInternet } from "../../src/sandbox/internet/router";
import { nativeIfPossible, startMachine } from "./machine";

test.each(WORKLOADS)("each command of the workload $name succeeds", { timeout: 30 * 60_000 }, async workload => {
    const guest = await startMachine({
        native: nativeIfPossible && !workload.cluster,
        leastMemory: workload.cluster?.memory || undefined,
        internet: createInternet(createFileBundle((await currentImage()).folder)),
    });
    onTestFinished(() => guest.stop());
    await guest.engineReady();
    expect(await runWorkload(guest.agent, workload)).toEqual([]);
});
