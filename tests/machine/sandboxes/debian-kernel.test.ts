// @slow
// @alone
// @debian qemu-system-x86
import { describe, expect, test } from "vitest";
import { canRunNatively } from "../../../src/machine/native/native-machine";
import { KERNEL_FEATURES } from "../../../src/shared/domain/sandbox-offer";
import { serveSandboxes, shared, student } from "../../sandboxes/fixtures";
import { exhaust, expectDelegation, SMALL } from "../../sandboxes/limits";
import { startQemuEngine } from "../../sandboxes/qemu-engine";

const engine = shared(startQemuEngine);

describe.runIf(canRunNatively())("on Debian's kernel", { timeout: 30 * 60_000 }, () => {
    test("a sandbox has every feature, and cgroup v2 holds its limits", async () => {
        const { url, link } = await serveSandboxes(await engine(), SMALL);
        const offer = { features: Object.keys(KERNEL_FEATURES) };
        expect(await (await fetch(`${url}config.json`)).json()).toMatchObject({ sandboxes: { offer } });
        const ada = await student(link);
        await expectDelegation(ada);
        await exhaust(ada);
        expect(await ada.docker.ping()).toBe(true);
    });
});
