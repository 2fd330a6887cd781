/** For the build: v86's two files, as published. */
import { createHash } from "node:crypto";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { DrydockError } from "../../../shared/errors";
import { PUBLISHED_EMULATOR } from "../../image/known-emulator";

/** Writes libv86.mjs and v86.wasm to `folder`. Rejects with "image.emulator-differs" unless the page would run them. */
export async function writeEmulator(folder: string): Promise<{ version: string; module: string; wasm: string }> {
    const build = dirname(createRequire(import.meta.url).resolve("v86"));
    const { version } = JSON.parse(await readFile(join(build, "../package.json"), "utf8")) as { version: string };
    await mkdir(folder, { recursive: true });
    async function copy(name: string, expected: string): Promise<string> {
        const bytes = await readFile(join(build, name));
        const found = createHash("sha256").update(bytes).digest("hex");
        if (found !== expected)
            throw new DrydockError(
                "image.emulator-differs",
                `The installed v86 (${version}) is not the one that the page runs: the sha256 of ${name} is ${found}.`,
                "Run `npm ci`. To upgrade v86, check src/machine/v86/v86.ts against it, and add it to src/machine/image/known-emulator.ts.",
            );
        await writeFile(join(folder, name), bytes);
        return join(folder, name);
    }
    return {
        version,
        module: await copy("libv86.mjs", PUBLISHED_EMULATOR.module),
        wasm: await copy("v86.wasm", PUBLISHED_EMULATOR.wasm),
    };
}
