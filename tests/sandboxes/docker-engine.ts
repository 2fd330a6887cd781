/** A real Docker engine in namespaces of its own, with the sandbox's image. It needs root. */
import { execFile } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";
import { promisify } from "node:util";
import { until } from "../../src/shared/async/abort";
import { cacheFolder } from "../../src/shared/node/cache";
import { root } from "../../src/shared/node/project";
import { engineRoot, sandboxArchive } from "./image";
import { runIsolated } from "./namespaces";

function engineIn(folder: string, stop: () => Promise<void>) {
    const pid = Number(readFileSync(join(folder, "pid"), "utf8"));
    const client = ["-t", String(pid), "-m", "-n", "-p", "/usr/bin/docker", "-H", `unix://${folder}/docker.sock`];
    return {
        host: `unix://${folder}/docker.sock`,
        folder,
        /** Of a process in its namespaces. */
        pid,
        /** The client sees the project, the cache and the temporary folder. */
        docker: async (...argv: string[]) => (await promisify(execFile)("nsenter", [...client, ...argv])).stdout,
        stop,
    };
}

export type Engine = ReturnType<typeof engineIn>;

/** DRYDOCK_TEST_ENGINE: the `host` of one that another process has started, which saves loading the image each time. */
export async function startEngine(folder?: string): Promise<Engine> {
    const running = process.env.DRYDOCK_TEST_ENGINE;
    if (running && !folder) return engineIn(dirname(new URL(running).pathname), async () => undefined);
    const { file } = await sandboxArchive();
    const own = folder ?? mkdtempSync(join(tmpdir(), "drydock-engine-"));
    const log = join(root, "tests/output", `${basename(own)}.log`);
    const script = join(root, "tests/sandboxes/docker-engine.sh");
    const namespaces = await runIsolated([script, await engineRoot(), own, tmpdir(), root, cacheFolder()], { log });
    writeFileSync(join(own, "pid"), String(namespaces.pid));
    const engine = engineIn(own, async () => {
        await namespaces.stop();
        if (!folder) await rm(own, { recursive: true, force: true });
    });
    try {
        const what = `The engine's start (${log})`;
        await until(() => existsSync(join(own, "docker.sock")) || undefined, { every: 100, timeout: 60_000, what });
        await engine.docker("load", "-i", file);
        return engine;
    } catch (thrown) {
        await engine.stop();
        throw thrown;
    }
}
