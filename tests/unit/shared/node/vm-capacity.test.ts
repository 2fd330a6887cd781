import { freemem, platform, totalmem } from "node:os";
import { expect, test, vi } from "vitest";
import { roomForMachines } from "../../../../src/shared/node/vm-capacity";

vi.mock("node:os");

test.each([
    ["darwin", 8],
    ["linux", 1],
] as const)("with 0.2 of 16 GB reported as free, %s has room for %i VMs", (system, expected) => {
    vi.mocked(platform).mockReturnValue(system);
    vi.mocked(freemem).mockReturnValue(0.2e9);
    vi.mocked(totalmem).mockReturnValue(16e9);
    expect(roomForMachines(10)).toBe(expected);
});
