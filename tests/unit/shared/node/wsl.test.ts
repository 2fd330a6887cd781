import type { NetworkInterfaceInfo } from "node:os";
import { expect, test, vi } from "vitest";

const eth0 = [{ address: "172.20.1.2", family: "IPv4", internal: false }] as NetworkInterfaceInfo[];

test.each([
    { system: "WSL2 behind NAT", isWsl: true, stdout: "nat\n", isReached: false },
    { system: "WSL2 without wslinfo", isWsl: true, stdout: null, isReached: false },
    { system: "WSL2 with mirrored networking", isWsl: true, stdout: "mirrored\n", isReached: true },
    { system: "Linux", isWsl: false, stdout: null, isReached: true },
])("$system offers its address to students: $isReached", async ({ isWsl, stdout, isReached }) => {
    vi.resetModules();
    vi.doMock("node:fs", () => ({ existsSync: () => isWsl }));
    vi.doMock("node:child_process", () => ({ spawnSync: () => ({ status: stdout === null ? null : 0, stdout }) }));
    const { networkHosts } = await import("../../../../src/shared/node/network-hosts");
    const { wslAdvice } = await import("../../../../src/shared/node/wsl");

    expect(networkHosts({ eth0 })).toEqual(isReached ? ["172.20.1.2"] : []);
    expect(wslAdvice("http://localhost:5175/").join().includes("listenport=5175")).toBe(!isReached);
});
