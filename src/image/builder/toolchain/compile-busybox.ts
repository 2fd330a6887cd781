/**
 * Compiles BusyBox with its own makefiles, without root. The host's gcc only compiles the tools of that build: the
 * program itself comes from the pinned compiler and C library, so it is the same on every host.
 */
import { mkdir, mkdtemp, readdir, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { availableParallelism, tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { DrydockError } from "../../../shared/errors";
import { root } from "../../../shared/node/project";
import { run } from "../stage-runner/program";
import type { StageContext } from "../stage-runner/stage";
import { linkArguments, NO_HOST_HEADERS, targetFlags } from "./c";
import { ensureZig } from "./zig";

export const BUSYBOX_CONFIG = join(root, "vm-images/hub/busybox/config");

const COMPILER_FLAGS = [
    "-fno-pic",
    // BusyBox's own -Oz makes clang's code slower than gcc's
    "-Os",
    // BusyBox assigns to pointers that it declares constant, and clang may read them before that
    "-DBB_GLOBAL_CONST=",
    "-w",
];

/** `download` puts Debian's source package into a folder. Resolves to the static program. */
export async function compileBusybox(
    download: (folder: string) => Promise<void>,
    sysroot: string,
    { log, signal, progress }: Omit<StageContext, "out">,
): Promise<Buffer> {
    const zig = await ensureZig({ log, signal });
    // not in the cache, whose path may have spaces, which make cannot handle
    const work = await mkdtemp(join(tmpdir(), "drydock-busybox-"));
    try {
        await download(work);
        const archive = (await readdir(work)).find(name => /\.orig\.tar\.\w+$/.test(name))!;
        const source = join(work, "source");
        await mkdir(source);
        // MAKEFLAGS and the like would bring the settings of whatever started this build
        const env = {
            ...NO_HOST_HEADERS,
            MAKEFLAGS: "",
            CFLAGS: "",
            CPPFLAGS: "",
            LDFLAGS: "",
            KCONFIG_NOTIMESTAMP: "1",
        };
        const options = { log, signal, cwd: source, env };
        await run("tar", ["-xf", join(work, archive), "--no-same-owner", "--strip-components=1"], options);
        await symlink(zig.program, join(work, "zig"));
        await symlink(zig.headers, join(work, "include"));
        await symlink(resolve(sysroot), join(work, "sysroot"));
        const tools = [
            "ARCH=i386",
            `CC=${work}/zig clang ${targetFlags(join(work, "include"), join(work, "sysroot")).join(" ")}`,
            `LD=${work}/zig ld.lld -m elf_i386`,
            `AR=${work}/zig ar`,
            `EXTRA_CFLAGS=-march=i686 ${COMPILER_FLAGS.join(" ")}`,
        ];
        const make = (argv: string[], more = {}) => run("make", [...tools, ...argv], { ...options, ...more });

        progress("configuring");
        await make(["-s", "defconfig"]);
        const [config, wanted] = [join(source, ".config"), await readFile(BUSYBOX_CONFIG, "utf8")];
        await writeFile(config, withSettings(await readFile(config, "utf8"), wanted));
        // an empty answer takes the default
        await make(["-s", "oldconfig"], { stdin: "\n".repeat(1000) });
        checkTaken(await readFile(config, "utf8"), wanted);

        let compiled = 0;
        const onLine = (line: string) => line.startsWith("  CC ") && progress(`${++compiled} files compiled`);
        // any one of the archives stands for all; the makefiles' own link step needs gcc's driver and binutils
        await make([`-j${availableParallelism()}`, "libbb/lib.a"], { onLine });
        const archives = (await readdir(source, { recursive: true })).filter(path => path.endsWith("/lib.a")).sort();
        const libraries = ["libm.a", "libresolv.a"].map(name => join(work, "sysroot/lib", name));
        const link = linkArguments("static", join(work, "sysroot"), ["applets/built-in.o", ...archives, ...libraries]);
        await run(zig.program, [...link, "--gc-sections", "-s", "-o", "busybox"], options);
        return await readFile(join(source, "busybox"));
    } finally {
        await rm(work, { recursive: true, force: true });
    }
}

const settingOf = (line: string): string | undefined => /^(?:# )?(CONFIG_\w+)(=| is not set$)/.exec(line)?.[1];

/** Of two settings of one name the first would count, so the defaults' lines go. */
export function withSettings(defaults: string, wanted: string): string {
    const names = new Set(wanted.split("\n").flatMap(line => settingOf(line) ?? []));
    return [...defaults.split("\n").filter(line => !names.has(settingOf(line) ?? "")), wanted].join("\n");
}

/** Throws "image.busybox" if a setting was dropped, as one is that depends on another. */
export function checkTaken(config: string, wanted: string): void {
    const lines = new Set(config.split("\n"));
    const dropped = wanted.split("\n").filter(line => line.startsWith("CONFIG_") && !lines.has(line));
    if (dropped.length === 0) return;
    throw new DrydockError(
        "image.busybox",
        `BusyBox's configuration did not take ${dropped.join(", ")}.`,
        "Adapt vm-images/hub/busybox/config to this version of BusyBox.",
    );
}
