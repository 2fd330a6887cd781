// @module-tag slow
import { describe, expect, onTestFinished, test } from "vitest";
import { WebSocket } from "ws";
import { once } from "node:events";
import { canRunNatively } from "../../../src/machine/native/native-machine";
import { newId } from "../../../src/machine/remote/gateway-machine";
import { startEngine } from "../../sandboxes/docker-engine";
import { newGroup, serveSandboxes, shared, student } from "../../sandboxes/fixtures";
import { studentMachine } from "../../sandboxes/student";
import { GROUP_LABEL } from "../../../src/hosting/sandboxes/drivers/driver";
import { projectVersion } from "../../../src/shared/node/project";

const engine = shared(startEngine);

const countOf = async (group: string) =>
    (await (await engine()).docker("ps", "-aq", "-f", `name=${group}`)).split("\n").length - 1;

async function metricsOf(server: { said(): string }) {
    return (await fetch(`http://localhost:${/Metrics are on port (\d+)/.exec(server.said())![1]}/metrics`)).text();
}

describe.runIf(canRunNatively())("sandboxes", () => {
    test("only the link's secret gets a sandbox, and another's id does not lead to theirs", async () => {
        const { link, url } = await serveSandboxes(await engine());
        await expect(studentMachine(`${url}?sandbox=wrong`).start()).rejects.toMatchObject({
            code: "gateway.signed-out",
        });
        const foreign = new WebSocket(`${url}gateway`, { origin: "http://elsewhere.test" });
        await expect(once(foreign, "open")).rejects.toThrow("403");
        const guest = newId();
        const ada = await student(link, newId(), guest);
        await ada.sh("touch /workspace/ada");
        expect(await (await student(link, newId(), guest)).sh("ls /workspace")).toBe("");
        expect(await ada.sh("ls /workspace")).toBe("ada");
    });

    test("two gateways share the cap, and the queue moves when a student leaves", async () => {
        const flags = "--sandbox-max 1 --sandbox-pool 1 --metrics 0";
        const one = await serveSandboxes(await engine(), flags);
        const other = await serveSandboxes(await engine(), flags, one.group);
        const ada = await student(one.link);
        await ada.sh("touch /workspace/ada");
        const waiting = student(other.link);
        await expect.poll(() => metricsOf(other)).toMatch(/_claimed 1\n.*_queued 1\n/s);
        await expect(studentMachine(other.link).start()).rejects.toMatchObject({ code: "gateway.full" });
        expect(await countOf(one.group)).toBe(1);
        await ada.machine.stop();
        expect(await (await waiting).sh("ls /workspace")).toBe("");
        expect(await metricsOf(other)).toContain('drydock_sandbox_disconnects_total{reason="full"} 1');
    });

    test("a command's output arrives whole through another gateway when the first is killed", async () => {
        const first = await serveSandboxes(await engine());
        const second = await serveSandboxes(await engine(), "", first.group);
        let { link } = first;
        const ada = await student(() => link);
        const counting = ada.sh("touch /tmp/begun; n=0; until [ -e /tmp/enough ]; do echo $((n++)); sleep 0.01; done");
        await ada.sh("until [ -e /tmp/begun ]; do sleep 0.1; done");
        ({ link } = second);
        await first.kill();
        expect(await ada.sh("touch /tmp/enough; curl -sf python.lab/simple/")).toContain("flask");
        const numbers = (await counting).split("\n").map(Number);
        expect(numbers).toEqual([...numbers.keys()]);
    });

    test("an idle sandbox ends and is removed, and a server that stops removes its pool", async () => {
        const server = await serveSandboxes(await engine(), "--sandbox-idle 0.2 --sandbox-pool 1");
        const machine = studentMachine(server.link);
        onTestFinished(() => machine.stop());
        await machine.start();
        await expect.poll(() => machine.state).toMatchObject({ error: { code: "gateway.idle" } });
        await expect.poll(() => countOf(server.group)).toBe(1);
        await server.stop();
        expect(await countOf(server.group)).toBe(0);
    });

    test("a container that a killed gateway had not started does not block its place", async () => {
        const group = newGroup();
        const flags = `--name ${group}-0 --label ${GROUP_LABEL}=${group} --network none`;
        await (await engine()).docker("create", ...flags.split(" "), `drydock/sandbox:${projectVersion()}`, "version");
        const { link } = await serveSandboxes(await engine(), "--sandbox-max 1", group);
        expect(await (await student(link)).sh("echo working")).toBe("working");
    });

    test("a server whose sandboxes cannot start says why, and does not serve", async () => {
        const { host } = await engine();
        await expect(serveSandboxes({ host }, "--sandbox-image absent")).rejects.toThrow("has no image absent");
        await expect(serveSandboxes({ host }, "--sandbox-runtime kata")).rejects.toThrow(/responded with.*kata/);
        await expect(serveSandboxes({ host: `${host}.absent` })).rejects.toThrow("DOCKER_HOST");
    });
});
