/**
 * The C compiler and the linker for the guest, on every host: Zig's one program contains clang and lld, and its makers
 * publish it as a wheel, which the host's pip can fetch.
 */
import { createWriteStream, existsSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import { join, posix } from "node:path";
import type { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { promisify } from "node:util";
import yauzl, { type Entry, type Options, type ZipFile } from "yauzl";
import { DrydockError } from "../../../shared/errors";
import { downloadedTool } from "../stage-runner/downloaded-tool";
import { downloadPinnedWheel } from "../stage-runner/pinned-wheel";
import type { RunOptions } from "../stage-runner/program";

export const ZIG_VERSION = "0.15.2";

/** By Node's names of the system and the CPU: the wheel's platform tag and its SHA-256. */
const WHEELS: Record<string, readonly [string, string] | undefined> = {
    "linux-x64": ["manylinux2010_x86_64", "806316453d1ede7174ed3fefb8e5348154629089c3bb5fe812dfd0e172fac130"],
    "linux-arm64": ["manylinux2014_aarch64", "edc0aa60ec964a4cf462d40f68d7de242ddf37fd9a80f2afaee6397059463230"],
    "darwin-x64": ["macosx_12_0_x86_64", "47af4f85e3e59bd672126cc026d3a01b516cad24b9a9ea075abfe8532f4c6bc1"],
    "darwin-arm64": ["macosx_12_0_arm64", "acae2a9ce67ed249ad68d42c21bc73b5f9d51a33ba5ea42f609f78683e8d9bb7"],
    "win32-x64": ["win_amd64", "ca80dc9c70dbdfdd9ee51d000de3501a95d33d9782ab9ab9b56f700484ebcd83"],
};
// Zig's builds for Windows on ARM are reported to crash (ziglang/zig#31865 on Codeberg), and Windows emulates x86-64.
WHEELS["win32-arm64"] = WHEELS["win32-x64"];

/** Of the wheel's 345 MB: the program, and the headers that belong to a C compiler and not to the C library. */
const WANTED = /^ziglang\/(zig(\.exe)?|lib\/include\/(_*std\w+|float|limits|inttypes|iso646|cpuid|unwind)\.h)$/;

export interface Zig {
    program: string;
    /** The folder of stddef.h and its kind. */
    headers: string;
}

type Context = Pick<RunOptions, "log" | "signal">;

/** Downloads it into the cache on first use. Rejects with "image.c-toolchain". */
export async function ensureZig(context: Context): Promise<Zig> {
    const wheel = WHEELS[`${process.platform}-${process.arch}`];
    if (!wheel)
        throw new DrydockError(
            "image.c-toolchain",
            `Drydock has no C compiler for ${process.platform} on ${process.arch}.`,
            "Build the VM image on Linux, macOS or Windows with an x86-64 or arm64 CPU, or take the image of a published site: npm run drydock -- image use FOLDER|URL",
        );
    const [platform, sha256] = wheel;
    const folder = await downloadedTool(`zig${ZIG_VERSION}-${platform}`, context, async work => {
        const unpacked = join(work, "zig");
        await unpackWheel(await downloadWheel(platform, sha256, work, context), unpacked);
        return unpacked;
    });
    const program = join(folder, "zig.exe");
    return { program: existsSync(program) ? program : join(folder, "zig"), headers: join(folder, "include") };
}

async function downloadWheel(platform: string, sha256: string, folder: string, context: Context): Promise<string> {
    try {
        return await downloadPinnedWheel({ release: `ziglang==${ZIG_VERSION}`, platform, sha256 }, folder, context);
    } catch (thrown) {
        context.signal?.throwIfAborted();
        throw new DrydockError(
            "image.c-toolchain",
            `pip could not download the C compiler (ziglang ${ZIG_VERSION}).`,
            `Check that you can reach pip's index. The full log: ${context.log}`,
            { cause: thrown },
        );
    }
}

async function unpackWheel(wheel: string, folder: string): Promise<void> {
    await mkdir(join(folder, "include"), { recursive: true });
    const zip = await promisify<string, Options, ZipFile>(yauzl.open)(wheel, { autoClose: false });
    const closed = new Promise(resolve => zip.once("close", resolve));
    try {
        const entries: Entry[] = [];
        zip.on("entry", (entry: Entry) => WANTED.test(entry.fileName) && entries.push(entry));
        await new Promise((resolve, reject) => zip.once("end", resolve).once("error", reject));
        for (const entry of entries) {
            const name = posix.basename(entry.fileName);
            const [path, mode] = name.endsWith(".h") ? [join("include", name), 0o644] : [name, 0o755];
            const content = await promisify<Entry, Readable>(zip.openReadStream.bind(zip))(entry);
            await pipeline(content, createWriteStream(join(folder, path), { mode }));
        }
    } finally {
        zip.close();
        await closed; // Windows does not remove the folder of an open file
    }
}
