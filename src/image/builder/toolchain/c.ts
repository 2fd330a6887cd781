/**
 * C programs for the guest: compiled by Zig's clang, and linked by its lld against Debian's pinned glibc and libgcc.
 * `zig cc` is not used, because it would first spend minutes on compiling a C library of its own.
 */
import { mkdtemp, rm } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { readDeb } from "../formats/deb-file";
import type { Versions } from "../pins/debian";
import { run, type RunOptions } from "../stage-runner/program";
import { defineStage, type Stage } from "../stage-runner/stage";
import type { Inputs } from "../stages/inputs";
import { unpack } from "../tree/tar";
import { Tree } from "../tree/tree";
import { LOADER, sysrootFiles, writeFiles } from "./sysroot";
import { ensureZig, ZIG_VERSION } from "./zig";

export interface CProgram {
    /**
     * static: a program that contains the C library. freestanding: one without it, which starts at `_start`.
     * shared: a shared object. dynamic: a program at a fixed address that loads the guest's C library.
     */
    kind: "static" | "freestanding" | "shared" | "dynamic";
    /** Paths on the host, of C or assembler (.S). */
    sources: readonly string[];
    output: string;
    /** For the compiler, after -O2 -Wall -Wextra -Werror. */
    flags?: readonly string[];
    /** For lld itself, so without "-Wl,". */
    linkFlags?: readonly string[];
    /** Further headers, by the names that the sources include. */
    headers?: ReadonlyMap<string, Buffer>;
    /** Further shared objects and archives, by their file names. */
    libraries?: ReadonlyMap<string, Buffer>;
    /** The output is stripped otherwise. */
    keepSymbols?: boolean;
}

const PACKAGES = ["libc6", "libc6-dev", "libgcc-14-dev", "linux-libc-dev"];

/** The pinned packages of the sysroot. Static programs contain code of these. */
export function sysrootVersions({ debian }: Inputs["lock"]): Versions {
    const pinned: Versions = { ...debian.guest, ...debian.tools };
    return Object.fromEntries(PACKAGES.map(name => [name, pinned[name]!]));
}

const stages = new WeakMap<Inputs["workshop"], Map<string, Stage>>();

/** Output: include/ and lib/, the same on every host. Several stages need it, and get the same one. */
export function cToolchainStage({ workshop, lock, debian }: Inputs): Promise<Stage> {
    const versions = sysrootVersions(lock);
    const stage = defineStage(workshop, {
        name: "c-toolchain",
        code: [import.meta.filename],
        inputs: [ZIG_VERSION, JSON.stringify(versions)],
        needs: [],
        async run({ out, log, signal }) {
            const writeSysroot = async (): Promise<void> => {
                const tree = new Tree();
                for (const file of await (await debian()).files(versions)) unpack((await readDeb(file)).entries, tree);
                writeFiles(out, sysrootFiles(tree));
            };
            await Promise.all([ensureZig({ log, signal }), writeSysroot()]);
        },
    });
    const known = stages.get(workshop) ?? new Map<string, Stage>();
    stages.set(workshop, known.set(stage.key, known.get(stage.key) ?? stage));
    return Promise.resolve(known.get(stage.key)!);
}

/** Flags that make clang compile for the guest, with no header of the host. */
export const targetFlags = (compilerHeaders: string, sysroot: string): string[] => [
    "--target=x86_64-linux-gnu",
    "--no-default-config",
    "-nostdinc",
    ...["-isystem", compilerHeaders, "-isystem", join(sysroot, "include")],
];

/** clang would search these folders first. */
export const NO_HOST_HEADERS = { CPATH: "", C_INCLUDE_PATH: "" };

const STATIC_LIBC = ["--start-group", "libgcc.a", "libgcc_eh.a", "libc.a", "--end-group"];
const SHARED_LIBC = ["libgcc.a", "--as-needed", "libc.so.6", "libc_nonshared.a", LOADER];

/** What gcc would tell the linker: `before` and `after` the program's own files. A file is one of the sysroot's lib/. */
const KINDS: Record<CProgram["kind"], { code: string[]; before: string[]; after: string[] }> = {
    static: {
        code: ["-fno-pic"],
        before: ["-static", "crt1.o", "crti.o", "crtbeginT.o"],
        after: [...STATIC_LIBC, "crtend.o", "crtn.o"],
    },
    freestanding: {
        code: ["-fno-pic", "-ffreestanding", "-fno-asynchronous-unwind-tables"],
        before: ["-static"],
        after: [],
    },
    shared: {
        code: ["-fPIC"],
        before: ["-shared", "--eh-frame-hdr", "crti.o", "crtbeginS.o"],
        after: [...SHARED_LIBC, "crtendS.o", "crtn.o"],
    },
    dynamic: {
        code: ["-fPIE"],
        // the caller's libraries may need others, which are only in the guest
        before: [`--dynamic-linker=/lib64/${LOADER}`, "--allow-shlib-undefined", "--eh-frame-hdr"].concat(
            "crt1.o",
            "crti.o",
            "crtbegin.o",
        ),
        after: [...SHARED_LIBC, "crtend.o", "crtn.o"],
    },
};

/** The arguments of `zig` that link `files`. */
export function linkArguments(kind: CProgram["kind"], sysroot: string, files: readonly string[]): string[] {
    const located = (word: string): string => (word.startsWith("-") ? word : join(sysroot, "lib", word));
    const { before, after } = KINDS[kind];
    return ["ld.lld", "-m", "elf_x86_64", "--hash-style=gnu", ...before.map(located), ...files, ...after.map(located)];
}

/** `toolchain` must have been made. Rejects with "image.program-failed", which shows the compiler's messages. */
export async function compileC(
    toolchain: Pick<Stage, "folder">,
    { kind, sources, output, flags = [], linkFlags = [], headers, libraries, keepSymbols }: CProgram,
    { log, signal }: Pick<RunOptions, "log" | "signal">,
): Promise<void> {
    const zig = await ensureZig({ log, signal });
    const sysroot = resolve(toolchain.folder);
    const work = await mkdtemp(join(dirname(resolve(output)), "compile-"));
    const runZig = (argv: string[]) => run(zig.program, argv, { log, signal, cwd: work, env: NO_HOST_HEADERS });
    try {
        writeFiles(join(work, "include"), headers ?? new Map());
        writeFiles(work, libraries ?? new Map());
        const common = ["clang", ...targetFlags(zig.headers, sysroot), "-isystem", "include", ...KINDS[kind].code];
        const objects = sources.map((_, index) => `${index}.o`);
        for (const [index, source] of sources.entries()) {
            const files = ["-c", resolve(source), "-o", objects[index]!];
            await runZig([...common, "-O2", "-Wall", "-Wextra", "-Werror", ...flags, ...files]);
        }
        const linked = linkArguments(kind, sysroot, [...objects, ...(libraries?.keys() ?? [])]);
        await runZig([...linked, ...(keepSymbols ? [] : ["-s"]), ...linkFlags, "-o", resolve(output)]);
    } finally {
        await rm(work, { recursive: true, force: true });
    }
}
