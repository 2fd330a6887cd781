// @module-tag slow
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import type { Agent } from "../../src/machine/agent/agent";
import { connectAgent } from "../../src/machine/agent/connect";
import { openShell } from "../../src/machine/agent/shell";
import { until } from "../../src/shared/async/abort";
import { encodeText } from "../../src/shared/bytes/bytes";
import { describeAgent } from "../integration/machine/agent/agent-suite";
import { startMachine, type StartedMachine } from "./machine";

const AGENT_PORT = 1;

describeAgent(
    "the agent in the guest",
    async () => {
        const { agent, stop } = await startMachine();
        return { agent, close: stop };
    },
    (agent, cwd) => openShell(agent, { cwd, columns: 80, rows: 24 }),
);

describe("the agent's duties in the guest", () => {
    const requests: Request[] = [];
    let started: StartedMachine;
    let agent: Agent;
    const sh = async (line: string) => {
        const { stdout, stderr, code } = await agent.exec(["sh", "-c", line]);
        return { text: stdout + stderr, code };
    };

    beforeAll(async () => {
        started = await startMachine({
            internet: async request => {
                requests.push(request);
                const { pathname } = new URL(request.url);
                if (pathname === "/fails") throw new Error("on purpose");
                if (pathname === "/megabytes") return new Response(new Uint8Array(2 << 20));
                return new Response(`${request.method} ${request.url} ${await request.text()}`);
            },
        });
        agent = started.agent;
    });
    afterAll(() => started.stop());

    test("sets the clock", async () => {
        const time = Date.UTC(2031, 4, 6, 7, 8, 9);
        await agent.setTime(time);
        expect((await sh("date -u +%Y-%m-%dT%H:%M")).text).toBe("2031-05-06T07:08\n");
        await agent.setTime(Date.now());
    });

    test("gives a seed to the kernel's random device, and fails unless that credits it", async () => {
        const seed = "0123456789abcdef".repeat(4);
        await expect(agent.reseed(encodeText(seed))).resolves.toBeUndefined();
        await expect(agent.reseed(encodeText("short"))).rejects.toMatchObject({ code: "agent.bad-request" });
        // A plain file in the device's place records what is written and refuses the ioctl.
        expect(await sh("touch /tmp/seed && mount --bind /tmp/seed /dev/urandom")).toEqual({ text: "", code: 0 });
        try {
            await expect(agent.reseed(encodeText(seed))).rejects.toThrow("add entropy");
        } finally {
            await sh("umount /dev/urandom");
        }
        expect((await sh("cat /tmp/seed")).text).toBe(seed);
    });

    test("what it starts is in the students' group and may be killed when memory runs out", async () => {
        expect((await sh("cat /proc/self/cgroup /proc/self/oom_score_adj")).text).toBe("0::/terminals\n0\n");
    });

    test("names and web requests reach the page from the guest", async () => {
        expect((await sh("curl -sS -d typed 'http://python.lab/simple/?a=b'")).text).toBe(
            "POST http://python.lab/simple/?a=b typed",
        );
        expect((await sh("curl -sS http://python.lab/megabytes | wc -c")).text.trim()).toBe(String(2 << 20));
        expect((await sh("curl -sS -o /dev/null -w '%{http_code}' http://python.lab/fails")).text).toBe("502");
    });

    test("a missing host fails at once", async () => {
        expect((await sh("curl -sS -m 20 http://single-label/")).text).toContain("Could not resolve host");
        expect((await sh("curl -sS -m 20 http://python.lab:81/")).text).toMatch(/Failed to connect|Connection refused/);
        expect((await sh("curl -sS -m 20 http://203.0.113.7/")).text).toMatch(/Failed to connect|No route to host/);
    });

    test.each([
        ["the default bridge", ""],
        ["a network of the student's", "--network lab"],
    ])("containers on %s reach it", async (_, network) => {
        await started.engineReady();
        if (network) await sh("docker network create lab");
        expect(
            (await sh(`docker run --rm ${network} busybox wget -q -O- http://python.lab/from/container`)).text,
        ).toContain("GET http://python.lab/from/container");
    });

    test("ends, is restarted by its supervisor, and so is the port", async () => {
        // a machine of its own: the other tests need their connection to the first agent
        const own = await startMachine();
        onTestFinished(() => own.stop());
        let { agent } = own;
        const waiting = agent.exec(["sleep", "1000"]);
        await agent.exec(["sh", "-c", "kill -9 $(pidof agent)"]).catch(() => undefined); // it no longer answers
        await expect(waiting).rejects.toMatchObject({ code: expect.stringMatching(/^agent\./) });
        const port = own.machine.port(AGENT_PORT);
        agent.close();
        agent = await until(() => connectAgent(port, { timeout: 10_000 }).catch(() => undefined), {
            every: 200,
            timeout: 60_000,
            what: "the agent's return",
        });
        expect((await agent.exec(["echo", "back"])).stdout).toBe("back\n");
        agent.serve(() => new Response("served again"));
        expect((await agent.exec(["curl", "-sS", "http://python.lab/"])).stdout).toBe("served again");
    });
});
