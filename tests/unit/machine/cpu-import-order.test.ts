import { expect, test, vi } from "vitest";

const files = import.meta.glob("../../../src/machine/cpu/**/*.ts");

/** add [rdi], eax; divss xmm0, xmm1; fld1; pclmulqdq xmm0, xmm1, 0; call to the next; jne to the start; ret */
const CODE = Buffer.from("0107 f30f5ec1 d9e8 660f3a44c100 e800000000 75eb c3".replaceAll(" ", ""), "hex");
const OFFSETS = [0, 2, 6, 8, 14, 19, 21];

async function linkAfterImporting(paths: string[]): Promise<Buffer> {
    vi.resetModules();
    for (const path of paths) await files[path]!();
    const { link, WHILE_RUNNING } = await import("../../../src/machine/cpu/linking/link");
    const page = {
        name: `${"a".repeat(64)}1`,
        bytes: Buffer.concat([CODE], 4096),
        wasLinked: false,
        runs: OFFSETS.flatMap(offset => [offset, 1e6]),
        arrivals: [0, 1e6],
        targets: [],
    };
    return Buffer.from(link([page], WHILE_RUNNING)!.module);
}

test("a linked module does not depend on the order in which a thread imports the CPU's files", async () => {
    const paths = Object.keys(files);
    const [forwards, backwards] = [await linkAfterImporting(paths), await linkAfterImporting(paths.reverse())];
    expect(backwards.toString("hex")).toBe(forwards.toString("hex"));
});
