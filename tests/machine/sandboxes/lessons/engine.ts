import { beforeAll, vi } from "vitest";
import { startEngine } from "../../../sandboxes/docker-engine";

/** Points DOCKER_HOST at an engine for this file's tests. Returns the flags with which a command uses it. */
export function useEngine(): string[] {
    beforeAll(async () => {
        const engine = await startEngine();
        vi.stubEnv("DOCKER_HOST", engine.host);
        return async () => {
            vi.unstubAllEnvs();
            await engine.stop();
        };
    });
    return ["--sandboxes", "docker", "--sandbox-group", `lessons-${process.pid}`];
}
