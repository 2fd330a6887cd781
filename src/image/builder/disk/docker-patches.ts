/**
 * Changes a few jumps in Debian's Docker programs, since compiling them would take longer than the rest of the build.
 * A patch recognises the exact machine code, as Latin-1 text, and leaves a program that was compiled differently as it is.
 */
import type { Tree } from "../tree/tree";

const [NOP, JMP] = [0x90, 0xeb];

interface Site {
    /** Offset of a conditional jump of two bytes. */
    jump: number;
    /** What a `lea` near it refers to, as an offset from the program's start. */
    data: number;
}

/** `pattern` has the groups `jump`, and `data` for the displacement of the `lea`. */
const sitesOf = (program: Buffer, pattern: RegExp): Site[] =>
    [...program.toString("latin1").matchAll(pattern)].map(({ indices }) => {
        const { jump, data } = indices!.groups!;
        return { jump: jump![0], data: data![1] + program.readInt32LE(data![0]) };
    });

/** The end of the loop in initStrictWidthLUT: a store to the table, an increment, padding, `cmp rax, 0x110000` and `jl`. */
const FILLS_TABLE = /\x48\x8d\x35(?<data>.{4})\x88\x04\x16\x48\x8d\x42\x01.{0,9}\x48\x3d\0\0\x11\0(?<jump>\x7c)/dgs;
/** In RuneWidth, the table's only reader: `je` to the computation unless StrictEmojiNeutral is set, then the look-up. */
const READS_TABLE = /\x80\x78\x19\0(?<jump>\x74).\x80\x78\x18\0\x74.\x48\x63\xcb\x48\x8d\x15(?<data>.{4})/dgs;

/**
 * go-runewidth 0.0.27 computes the width of all 1.1 million code points whenever a program starts, which is many times
 * the rest of a `docker ps`. Patched, it computes the same widths on demand. Remove this once Debian's builds have the fix
 * for https://github.com/mattn/go-runewidth/issues/104.
 */
export function withoutRuneWidthTable(program: Buffer): Buffer {
    if (!program.includes("go-runewidth.initStrictWidthLUT")) return program;
    const [fills, reads] = [sitesOf(program, FILLS_TABLE), sitesOf(program, READS_TABLE)];
    if (fills.length !== 1 || reads.length !== 1 || fills[0]!.data !== reads[0]!.data) return program;
    const patched = Buffer.from(program).fill(NOP, fills[0]!.jump, fills[0]!.jump + 2);
    patched[reads[0]!.jump] = JMP;
    return patched;
}

/** In parseCopy: `if parentsEnabled { flags.AddBool("parents", false) }`. */
const ADDS_FLAG =
    /\x80\x3d.{4}\0(?<jump>\x75)\x04\x31\xc0\xeb.\x48\x8b\x84\x24.{4}\x48\x8d\x1d(?<data>.{4})\xb9\x07\0\0\0\x31\xff/dgs;

/**
 * Docker 28's BuildKit has `COPY --parents`, but turns it on only with the build tag dfparents. Remove this with
 * Docker 29, where it is always on.
 */
export function withCopyParents(program: Buffer): Buffer {
    const site = sitesOf(program, ADDS_FLAG).find(
        ({ data }) => program.toString("latin1", data, data + 7) === "parents",
    );
    return site ? Buffer.from(program).fill(JMP, site.jump, site.jump + 1) : program;
}

const PATCHES = {
    "/usr/bin/docker": withoutRuneWidthTable,
    "/usr/libexec/docker/cli-plugins/docker-buildx": withoutRuneWidthTable,
    "/usr/libexec/docker/cli-plugins/docker-compose": withoutRuneWidthTable,
    "/usr/sbin/dockerd": withCopyParents,
};

export function patchDocker(tree: Tree): void {
    for (const [path, patch] of Object.entries(PATCHES)) tree.write(path, patch(tree.read(path)), { mode: 0o755 });
}
