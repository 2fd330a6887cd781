import wasm from "@astral-sh/ruff-wasm-web/ruff_wasm_bg.wasm?url&inline";
import { expect, onTestFinished, test, vi } from "vitest";
import { deferred } from "../../../../../src/shared/async/deferred";

test("Python is still checked after a file was formatted while Ruff was loading, even at the second attempt", async () => {
    vi.resetModules(); // Ruff must not be loaded yet
    onTestFinished(() => void vi.unstubAllGlobals());
    const { formatPython, pythonProblems } = await import("../../../../../src/web/ui/editor/programs/ruff");
    const bytes = await (await fetch(wasm)).arrayBuffer();
    const later = deferred<ArrayBuffer>();
    const download = vi.fn(() => later.promise);
    vi.stubGlobal("fetch", download.mockRejectedValueOnce(new TypeError("offline")).mockResolvedValueOnce(bytes));
    await expect(pythonProblems()).rejects.toThrow("offline");

    const [checking, formatting] = [pythonProblems(), formatPython("b( 'c' )", 4, true)];
    const find = await checking;
    later.resolve(bytes);
    expect(await formatting).toBe('b("c")\n');
    expect(find("print(nmae)")).toMatchObject([{ kind: "name" }]);
});
