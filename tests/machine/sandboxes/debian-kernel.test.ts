// @module-tag slow
// @alone
// @debian qemu-system-x86
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { canRunNatively } from "../../../src/machine/native/native-machine";
import { KERNEL_FEATURES } from "../../../src/shared/domain/sandbox-offer";
import { serveSandboxes, shared, student } from "../../sandboxes/fixtures";
import { exhaust, expectDelegation, SMALL } from "../../sandboxes/limits";
import { startQemuEngine } from "../../sandboxes/qemu-engine";
import { solved } from "./lessons/solve";

const engine = shared(startQemuEngine);

describe.runIf(canRunNatively())("on Debian's kernel", { timeout: 30 * 60_000 }, () => {
    test("a sandbox has every feature but IPVS, and cgroup v2 holds its limits", async () => {
        const { url, link } = await serveSandboxes(await engine(), SMALL);
        const offer = { features: Object.keys(KERNEL_FEATURES).filter(name => name !== "ipvs") };
        expect(await (await fetch(`${url}config.json`)).json()).toMatchObject({ sandboxes: { offer } });
        const ada = await student(link);
        await expectDelegation(ada);
        await exhaust(ada);
        expect(await ada.docker.ping()).toBe(true);
    });

    test("a swarm starts live where IPVS can be used, and its lesson passes", async () => {
        vi.stubEnv("DOCKER_HOST", (await engine()).host);
        onTestFinished(() => void vi.unstubAllEnvs());
        const report = await solved([
            "lessons/05-orchestration/01-swarm",
            "--sandboxes",
            "docker",
            "--trusted-students",
        ]);
        expect(report).toMatchObject([{ passed: true, ranIn: "sandbox" }]);
    });
});
