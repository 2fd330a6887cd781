/** A room in `containers/lifecycle`, without browsers: the page's own client types the solution key by key. */
import { readFileSync } from "node:fs";
import { cpus } from "node:os";
import { DockerApi, jsonOf } from "../../../src/hosting/sandboxes/drivers/docker-api";
import { openShell } from "../../../src/machine/agent/shell";
import { delay } from "../../../src/shared/async/abort";
import { Signal } from "../../../src/shared/state/store";
import type { Engine } from "../../sandboxes/docker-engine";
import { connectStudent } from "../../sandboxes/student";
import { bar } from "../bars";
import { readSolutions, waitsOf, type Solution } from "../lessons/solutions";

const STUDENTS = 40;

/** Milliseconds between keys, and at most before a step. A real student reads for longer. */
const [KEY, READING] = [150, 15_000];

const say = (line: string) => console.error(`room     ${line}`);
const sum = (numbers: number[]) => numbers.reduce((total, one) => total + one, 0);

/** Seconds of CPU time, and MB. */
const usage = (gateway: number) => ({
    at: performance.now() / 1_000,
    computer: sum(cpus().map(({ times }) => times.user + times.nice + times.sys + times.irq)) / 1_000,
    gateway: sum(readFileSync(`/proc/${gateway}/stat`, "utf8").split(" ").slice(13, 15).map(Number)) / 100,
    memory: Number(/VmRSS:\s*(\d+)/.exec(readFileSync(`/proc/${gateway}/status`, "utf8"))![1]) * 1.024e-3,
});

/** MB of each container, with its page cache and kernel memory. */
async function memoryOf(engine: Engine) {
    const api = new DockerApi(new URL(engine.host).pathname);
    const ids = (await engine.docker("ps", "-q", "-f", "name=bench-")).match(/\w+/g)!;
    const replies = await Promise.all(ids.map(id => api.call("GET", `/containers/${id}/stats?stream=0&one-shot=1`)));
    return replies.map(reply => (jsonOf(reply) as { memory_stats: { usage: number } }).memory_stats.usage / 1e6);
}

/** Resolves to each key's milliseconds until its echo. */
async function takeLesson({ agent, docker }: Awaited<ReturnType<typeof connectStudent>>, solution: Solution) {
    const signal = AbortSignal.timeout(15 * 60_000);
    const shell = await openShell(agent, { columns: 200, rows: 24 });
    const output = new Signal<void>();
    shell.output.pipeTo(new WritableStream({ write: () => output.emit() })).catch(() => undefined); // it ends with the sandbox
    const echoes: number[] = [];
    async function run(command: string) {
        while (shell.state.state.kind !== "prompt") await shell.events.next(signal);
        for (const key of command) {
            await delay(KEY);
            const pressed = performance.now();
            await Promise.all([output.next(signal), shell.write(key)]);
            echoes.push(performance.now() - pressed);
        }
        const ended = new Promise<number>(resolve =>
            shell.events.listen(event => event.kind === "commandEnded" && resolve(event.code)),
        );
        await shell.write("\r");
        const code = await ended;
        await docker.containers.list({ all: true }); // as a step's checks do
        return { code, seconds: 0, output: "" };
    }
    await waitsOf(solution, { name: "node", run }, () => delay(Math.random() * READING));
    return echoes;
}

export async function measureRoom(link: string, gateway: number, engine: Engine) {
    const [solution] = await readSolutions(["containers/lifecycle"]);
    let last = usage(gateway);
    function report(what: string) {
        const [before, now] = [last, (last = usage(gateway))];
        const used = (key: keyof typeof now) => (now[key] - before[key]).toFixed(1);
        say(
            `${what}: ${used("at")} s, ${used("computer")} s of CPU in all, ${used("gateway")} in the gateway, which has ${now.memory.toFixed(0)} MB`,
        );
    }
    report("empty");
    const students = await Promise.all(Array.from({ length: STUDENTS }, () => connectStudent(link)));
    try {
        report(`${STUDENTS} starts at once`);
        await delay(10_000);
        report("idle");
        const memory = await memoryOf(engine);
        const echoes = (await Promise.all(students.map(one => takeLesson(one, solution!))))
            .flat()
            .sort((a, b) => a - b);
        report("the lesson");
        const percentile = (share: number) => echoes[Math.ceil(echoes.length * share) - 1]!;
        say(`${echoes.length} keys, median ${percentile(0.5).toFixed(1)} ms, worst ${percentile(1).toFixed(0)} ms`);
        say(
            `the largest idle sandbox had ${Math.max(...memory).toFixed(0)} MB; the mean after the lesson is ${(sum(await memoryOf(engine)) / STUDENTS).toFixed(0)} MB`,
        );
        return [bar("idleSandbox", sum(memory) / STUDENTS), bar("echo", percentile(0.95))];
    } finally {
        await Promise.all(students.map(({ machine }) => machine.stop()));
    }
}
