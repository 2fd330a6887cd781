/** Prepares the kernel's source tree for compiling. */
import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { DrydockError } from "../../../../shared/errors";
import { readDeb } from "../../formats/deb-file";
import { unpack } from "../../tree/tar";
import { run, type RunOptions } from "../../stage-runner/program";

/** The largest folders from which kernel.config compiles nothing. kconfig and make still read their other files. */
const UNUSED_SOURCES = [
    "arch/[!x]*",
    "sound",
    "drivers/net/ethernet",
    "drivers/net/wireless",
    "drivers/scsi/*",
    ...["accel", "clk", "crypto", "gpu", "hwmon", "iio", "infiniband", "media", "mtd", "pinctrl", "staging", "usb"].map(
        name => `drivers/${name}`,
    ),
];

/** Patterns for tar, in which `*` also matches a slash. */
const SKIPPED = [
    ...UNUSED_SOURCES.map(folder => `${folder}/*.[chS]`),
    "arch/[!x]*/boot/dts",
    "Documentation/*/*",
    "tools/perf",
    "tools/testing",
];

/** $0: the archive, the rest: options for tar. */
const UNPACK = `
set -o pipefail
xz -d -T0 <"$0" | tar -x "$@"
`;

/** Unpacks what an x86 build needs of Debian's package `linux-source-*` in `folder`. Resolves to the tree's folder. */
export async function unpackKernel(
    deb: string,
    folder: string,
    context: Pick<RunOptions, "log" | "signal">,
): Promise<string> {
    const { name: top, entries } = await readDeb(deb);
    // the package holds the source as a second archive
    const archive = join(folder, "source.tar.xz");
    await writeFile(archive, unpack(entries).read(`/usr/src/${top}.tar.xz`));
    const options = ["--no-same-owner", "--anchored", ...SKIPPED.map(pattern => `--exclude=${top}/${pattern}`)];
    await run("bash", ["-c", UNPACK, archive, ...options], { ...context, cwd: folder });
    await rm(archive);
    return join(folder, top);
}

const optionsOf = (config: string): Map<string, string> =>
    new Map([...config.matchAll(/^(CONFIG_\w+)=(.*)$/gm)].map(([, name, value]) => [name!, value!]));

/**
 * Throws "image.kernel-option" unless each option of `requested` has its value in `resulting`. kconfig says nothing
 * when it drops an option that no longer exists or whose dependencies are off.
 */
export function checkKernelConfig(requested: string, resulting: string): void {
    const found = optionsOf(resulting);
    const wrong = [...optionsOf(requested)]
        .filter(([name, value]) => (found.get(name) ?? "n") !== value)
        .map(([name, value]) => `  ${name}=${value} (it is ${found.get(name) ?? "not set"})`);
    if (wrong.length > 0)
        throw new DrydockError(
            "image.kernel-option",
            `kconfig did not apply these options of vm-images/kernel.config:\n${wrong.join("\n")}`,
            "Look up each in the kernel's Kconfig files: add what it depends on, or remove it if it no longer exists.",
        );
}
