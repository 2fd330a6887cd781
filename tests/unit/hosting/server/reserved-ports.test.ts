import { expect, test, vi } from "vitest";
import { listen } from "../../../../src/hosting/server/listen";
import { startServer } from "../../../../src/hosting/server/server";

vi.mock("../../../../src/hosting/server/listen");

function forbid(from: number, to: number): void {
    vi.mocked(listen).mockImplementation(async (_handler, port) => {
        if (port >= from && port <= to) throw Object.assign(new Error("permission denied"), { code: "EACCES" });
        return { port, close: async () => undefined };
    });
}

test("a server starts beyond the blocks of ports that Hyper-V has reserved", async () => {
    forbid(5141, 5740);
    expect((await startServer({ dist: "", image: "" })).url).toBe("http://localhost:5773/");
});

test("a port that needs root is reported, and not exchanged for a distant one", async () => {
    forbid(1, 1023);
    await expect(startServer({ port: 80, dist: "", image: "" })).rejects.toThrow("Port 80 or the next one");
});
