/**
 * What is warmed up, most useful first. No step may create a container, network or image: the engine would list it
 * meanwhile, and `docker events --since` would show it for the rest of the lesson. The build's RUN line warms the runtime
 * and the network instead, since BuildKit runs it without the engine's containers.
 */
import { abortable } from "../../../shared/async/abort";
import { decodeText, readAll } from "../../../shared/bytes/bytes";
import { DrydockError } from "../../../shared/errors";
import type { WarmUpKit, WarmUpStep } from "./kit";

/** The status with which `docker run` exits when the engine refuses to create the container. */
const REFUSED = 125;

/**
 * Each runs once: a command that interrupts the warm-up shares the CPU
 * with its clearing, so the warm-up should end before the student has finished reading.
 */
export const warmUpSteps = (usesCompose = false): readonly WarmUpStep[] => [
    { name: "docker ps", run: kit => docker(kit, "ps") },
    // without a command, the engine refuses the request after it has looked up the image
    { name: "docker run", run: kit => run(kit, ["docker", "run", "--entrypoint=", "busybox"], REFUSED) },
    ...(usesCompose ? [{ name: "docker compose", run: compose }] : []),
    { name: "docker build", run: build },
];

/** The base image of the Flask lesson; a machine without it has nothing to warm up there. */
const pythonImage = "python:3.13-slim";

const dockerfile = (base: string, command: string): string =>
    `FROM ${base}\nWORKDIR /app\nCOPY file /app/\nRUN ${command}\nCMD ["true"]\n`;

const plain = dockerfile("busybox", "true");

/**
 * Everything that a lesson's build does: pip's start, an index, a wheel. It is a small one that the index has for
 * Flask.
 */
const installing = (host: string) =>
    dockerfile(pythonImage, `pip install --index-url http://${host}/simple/ --trusted-host ${host} itsdangerous`);

async function build(kit: WarmUpKit): Promise<void> {
    const dockerfile = (await hasPython(kit)) ? installing(kit.pythonHost) : plain;
    const context = `${kit.folder}/context`;
    await kit.agent.files.write(`${context}/Dockerfile`, dockerfile, { signal: kit.signal });
    // Different content each time: a step taken from the cache warms nothing.
    await kit.agent.files.write(`${context}/file`, `${Date.now()}`, { signal: kit.signal });
    await docker(kit, "build", "--output=type=cacheonly", context);
}

async function compose(kit: WarmUpKit): Promise<void> {
    const project = { name: "drydock-warm-up", services: { one: { image: "busybox" } } };
    const file = `${kit.folder}/compose.yaml`;
    await kit.agent.files.write(file, JSON.stringify(project), { signal: kit.signal });
    await docker(kit, "compose", "--dry-run", "-f", file, "create");
}

async function hasPython({ transport, signal }: WarmUpKit): Promise<boolean> {
    return (
        (await transport.ask(`/images/${encodeURIComponent(pythonImage)}/json`, { signal, lookup: true })) !== undefined
    );
}

const docker = (kit: WarmUpKit, ...words: string[]): Promise<void> => run(kit, ["docker", ...words]);

/** Runs to the end, or is killed by the signal. Rejects if it exits with another status than `expected`. */
async function run({ agent, folder, signal }: WarmUpKit, argv: string[], expected = 0): Promise<void> {
    signal.throwIfAborted();
    const process = await agent.spawn(argv, {
        env: { HOME: folder, DOCKER_CONFIG: `${folder}/config` },
        cwd: "/",
        signal,
    });
    const kill = () => process.kill("KILL");
    if (signal.aborted) kill();
    signal.addEventListener("abort", kill, { once: true });
    try {
        const [, words, code] = await abortable(
            Promise.all([readAll(process.stdout), readAll(process.stderr), process.exit]),
            signal,
        );
        if (code !== expected)
            throw new DrydockError(
                "docker.warm-up",
                `${argv.slice(0, 2).join(" ")} ended with status ${code}: ${decodeText(words).trim()}`,
                "This costs time but does no harm.",
            );
    } finally {
        signal.removeEventListener("abort", kill);
    }
}
