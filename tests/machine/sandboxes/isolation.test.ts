/** Whatever a sandbox tries to reach here, the test has started in its own engine's namespaces. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { describe, expect, onTestFinished, test } from "vitest";
import { openShell } from "../../../src/machine/agent/shell";
import { canRunNatively } from "../../../src/machine/native/native-machine";
import { run } from "../../deployments/programs";
import { startEngine } from "../../sandboxes/docker-engine";
import { serveSandboxes, shared, student } from "../../sandboxes/fixtures";
import { exhaust, expectDelegation, SMALL } from "../../sandboxes/limits";

const engine = shared(startEngine);

async function neighbours(flags?: string) {
    const { link, group } = await serveSandboxes(await engine(), flags);
    const [ada, bob] = await Promise.all([student(link), student(link)]);
    const containers = async () =>
        (await (await engine()).docker("ps", "-aq", "-f", `name=${group}`)).match(/\w+/g) ?? [];
    return { ada, bob, containers };
}

const ROOT = "read -r _ id _ </proc/self/uid_map; echo $id";

describe.runIf(canRunNatively())("a sandbox", () => {
    test("root is a user of its own on the host, with no devices and no view of the launcher", async () => {
        const { ada, bob } = await neighbours();
        const ids = [Number(await ada.sh(ROOT)), Number(await bob.sh(ROOT))] as const;
        expect(Math.min(...ids)).toBeGreaterThanOrEqual(0x70000000);
        expect(Math.abs(ids[0] - ids[1])).toBeGreaterThanOrEqual(65_536);
        const devices =
            "find /dev -maxdepth 1 \\( -exec test -b {} \\; -o -exec test -c {} \\; \\) ! -type l -print | sort | xargs";
        for (const prefix of ["", "docker run --rm --privileged busybox "])
            expect(await ada.sh(prefix + devices)).toBe(
                "/dev/full /dev/null /dev/random /dev/tty /dev/urandom /dev/zero",
            );
        expect(
            await ada.sh(
                "find / /var/lib /usr/lib/drydock/var-lib -xdev -type b,c -exec stat -c %t:%T {} + | sed /^0:0/d",
            ),
        ).toBe("");
        expect(await ada.sh("mknod /tmp/null c 1 3 || :")).toContain("not permitted");
        await ada.sh("[ ! -w /proc/sys/kernel/core_pattern ]; [ ! -e /work ]; grep -q 'Seccomp:.2' /proc/1/status");
        expect(await ada.sh("ps -eo comm; readlink /proc/[0-9]*/fd/* || :")).not.toMatch(/launcher|\/work\/|loop/);
        expect(await ada.sh("cat /proc/1/environ")).toBe("");
    });

    test("it reaches neither its neighbour nor its host", async () => {
        const { ada, bob } = await neighbours();
        const onHost = ["-t", String((await engine()).pid), "-n"];
        const serve = `const server = http.createServer((_, to) => to.end("host")).listen(0, () => console.log("" + server.address().port))`;
        const server = spawn("nsenter", [...onHost, process.execPath, "-e", serve]);
        onTestFinished(() => void server.kill());
        const port = Number(String(await once(server.stdout, "data")));
        const get = `fetch("http://172.17.0.1:${port}").then(response => response.text()).then(console.log)`;
        expect(await run(["nsenter", ...onHost, process.execPath, "-e", get], { cwd: "/" })).toBe("host\n");
        await bob.sh(
            `docker run -d -p ${port}:${port} busybox httpd -fp ${port}; until curl -s 172.17.0.2:${port}; do sleep 0.1; done`,
        );

        // its own bridge has the same addresses, and would hide a way out
        await ada.sh("ip link del docker0");
        expect(await ada.sh("ls /sys/class/net; ip netns exec internet ls /sys/class/net")).toBe(
            "internet0\nlo\nguest0\nlo",
        );
        for (const address of ["127.0.0.1", "172.17.0.1", "172.17.0.2", "198.18.0.1"])
            expect(await ada.sh(`curl -s -m 5 ${address}:${port} || echo $?`)).toMatch(/^(7|28)$/);
    });

    test("its engine is 64-bit, pauses and limits containers, and is removed with one paused", async () => {
        const { ada, containers } = await neighbours();
        expect(await ada.sh("docker version -f {{.Server.Arch}}")).toBe("amd64");
        await expectDelegation(ada);
        await ada.machine.stop();
        await expect.poll(containers).toHaveLength(1);
    });

    test("running out of memory, disk and processes, with a flooded terminal, leaves a neighbour working", async () => {
        const { ada, bob, containers } = await neighbours(SMALL);
        const quota = await (
            await engine()
        ).docker("inspect", "-f", "{{.HostConfig.CpuQuota}}", ...(await containers()));
        expect(quota).toBe("150000\n150000\n");
        const shell = await openShell(ada.agent, { columns: 80, rows: 24 });
        let flooded = 0;
        // both end with the sandbox
        shell.output
            .pipeTo(new WritableStream({ write: bytes => void (flooded += bytes.length) }))
            .catch(() => undefined);
        shell.run("yes").catch(() => undefined);
        await expect.poll(() => flooded).toBeGreaterThan(4 << 20);
        await exhaust(ada);
        const before = flooded;
        expect(await bob.sh("head -c 50M /dev/zero >/workspace/file; docker run --rm busybox echo working")).toBe(
            "working",
        );
        await expect.poll(() => flooded).toBeGreaterThan(before);
        expect(await ada.docker.ping()).toBe(true);
    });

    test("only --trusted-students gives the host's root, and a server without it removes such a sandbox", async () => {
        const trusting = await serveSandboxes(await engine(), "--trusted-students");
        const ada = await student(trusting.link);
        expect(await ada.sh(ROOT)).toBe("0");
        expect(await ada.sh("docker run --rm busybox echo working")).toBe("working");
        await serveSandboxes(await engine(), "", trusting.group);
        await expect.poll(() => ada.machine.state.kind).toBe("failed");
    });
});
