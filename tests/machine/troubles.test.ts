/** What a student can break in the machine, and what is left of it. */
// @module-tag slow
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { until } from "../../src/shared/async/abort";
import { startWithInternet, type StartedMachine } from "./machine";

const MINUTES = 60_000;
const DAY = 86_400_000;

let machine: StartedMachine;

beforeAll(async () => {
    machine = await startWithInternet([]);
    machine.events.listen(() => undefined); // as the page does
    await run("docker run -d --name web busybox sleep 100000");
});
afterAll(() => machine?.stop());

const attempt = (line: string) => machine.agent.exec(["sh", "-c", line]);

async function run(line: string): Promise<string> {
    const { stdout, stderr, code } = await attempt(line);
    if (code !== 0) throw new Error(`${line}\nended with status ${code}: ${stderr}`);
    return stdout.trim();
}

const works = () =>
    until(async () => ((await attempt("docker run --rm busybox true")).code === 0 ? true : undefined), {
        every: 500,
        timeout: 3 * MINUTES,
        what: "a container's run",
    });

test(
    "containerd killed: it starts again, and running containers live on",
    async () => {
        const before = await run("pidof containerd");
        await run("kill -9 $(pidof containerd)");
        await works();
        expect(await run("pidof containerd")).not.toBe(before);
        expect(await run("docker exec web echo here")).toBe("here");
    },
    5 * MINUTES,
);

test(
    "dockerd killed: the page hears of it, and stopped containers can be started again",
    async () => {
        const lost = new Promise<void>(resolve => machine.engineLost.listen(resolve));
        await run("kill -9 $(pidof dockerd)");
        await lost;
        await machine.engineReady();
        expect(await run("docker ps -a --format '{{.Names}} {{.State}}'")).toBe("web exited");
        await run("docker start web");
        expect(await run("docker exec web echo here")).toBe("here");
    },
    5 * MINUTES,
);

test(
    "a full disk: programs say so, and go on when there is room again",
    async () => {
        await run("fallocate -l $(df --output=avail -B1 / | tail -n 1) /root/full");
        // the file system keeps some room for root
        expect((await attempt("cat /dev/zero >/root/more")).stderr).toContain("No space left on device");
        await expect(machine.agent.files.write("/workspace/large", new Uint8Array(1_000_000))).rejects.toMatchObject({
            code: "agent.no-space",
        });
        expect(await machine.docker.ping()).toBe(true);
        await run("rm /root/full /root/more");
        await works();
    },
    5 * MINUTES,
);

test.each([
    ["slow", -DAY],
    ["fast", DAY],
])(
    "a clock that is a day %s: images and packages still come",
    async (_, off) => {
        const day = () => new Date(Date.now() + off).toISOString().slice(0, 10);
        const before = day();
        await machine.agent.setTime(Date.now() + off);
        onTestFinished(() => machine.agent.setTime(Date.now()));
        const shown = await run("date +%F");
        expect([before, day()]).toContain(shown); // midnight may pass meanwhile
        await run("docker rmi -f hello-world; docker pull hello-world");
        expect(await run("curl -sfo /dev/null -w '%{http_code}' https://python.lab/simple/flask/")).toBe("200");
    },
    5 * MINUTES,
);
