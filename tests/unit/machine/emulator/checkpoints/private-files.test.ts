import { expect, test, vi } from "vitest";
import { oneAtATime } from "../../../../../src/shared/async/exclusively";
import { PrivateFiles } from "../../../../../src/machine/emulator/checkpoints/browser-files";

test.each(["AbortError", "NotReadableError"])("a file that changes while it is read is read again: %s", async name => {
    const changed = new DOMException("changed", name);
    const arrayBuffer = vi.fn().mockRejectedValue(changed);
    const folder = { getFileHandle: async () => ({ getFile: async () => ({ arrayBuffer }) }) };
    const files = new PrivateFiles(folder as unknown as FileSystemDirectoryHandle, oneAtATime());
    await expect(files.read("always")).rejects.toBe(changed);
    arrayBuffer.mockRejectedValueOnce(changed).mockResolvedValueOnce(Uint8Array.of(7).buffer);
    expect(await files.read("once")).toEqual(Uint8Array.of(7));
});
