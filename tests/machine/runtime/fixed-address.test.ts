// @module-tag slow
import { expect, test } from "vitest";
import { nativeIfPossible } from "../machine";
import { useGuest } from "../test-guest";

const { sh } = useGuest({ native: nativeIfPossible });

test("the client, the engine and its proxy run at a fixed address", async () => {
    await sh("docker run -d --name web -p 8000:80 busybox sh -c 'echo served >index.html && httpd -f'");
    expect(await sh("curl -s --retry 30 --retry-all-errors --retry-delay 1 127.0.0.1:8000")).toBe("served");
    await sh("docker wait web >/dev/null 2>&1 &");
    for (const name of ["docker", "dockerd", "docker-proxy"])
        await expect.poll(() => sh(`head -c 8 /proc/$(pidof -s ${name})/maps`), { timeout: 60_000 }).toBe("08048000");
});

test("Compose reads a project without collecting garbage", async () => {
    await sh("echo 'services: { web: { image: busybox } }' >/tmp/compose.yaml");
    const trace = (setting: string): Promise<string> =>
        sh(`bash -lc '${setting} GODEBUG=gctrace=1 docker compose -f /tmp/compose.yaml config -q'`);
    expect(await trace("GOGC=100")).toContain("gc 1 ");
    expect(await trace("")).toBe("");
});
