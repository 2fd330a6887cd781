/**
 * Changes a few instructions in Debian's Docker programs, since compiling them would take longer than the rest of the build.
 * A patch recognises the exact machine code, as Latin-1 text, and leaves a program that was compiled differently as it is.
 */
import { FINDS_NEW_LAYERS } from "../../../machine/docker/layer-store";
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

/** In layerStore.Get: the look-up in layerMap, and `referenceCount++` of what it finds. */
const GETS_LAYER =
    /\x48\x8b\x52\x18\x48\x8d\x05.{4}\x48\x89\xcf\x48\x89\xd9\x48\x89\xd3\xe8.{4}\x84\xdb\x74\x0c\x48\x8b\x30\x48\xff\x86\x98\0\0\0\xeb\x08\x31\xf6/gs;
/** In loadLayer: the call of itself for the parent, then `cl.parent = p` with its write barrier. */
const SETS_PARENT =
    /\xe8.{4}\x48\x85\xdb\x0f\x85.{4}\x83\x3d.{4}\0\x75\x0b(\x48\x8b\x94\x24.{4})\x90\xeb\x18\1\x48\x8b\x72\x20\xe8.{4}\x49\x89\x03\x49\x89\x73\x08\x48\x89\x42\x20/gs;
/** At the engine's start: the call of loadLayer, then `l.parent.referenceCount++`. */
const COUNTS_PARENT = /\xe8.{4}\x48\x85\xdb\x75.\x48\x8b\x50\x20\x48\x85\xd2\x74.\x48\xff\x82\x98\0\0\0/gs;

/**
 * The engine reads its layers from the disk only at its start. Patched, Get calls loadLayer, which also finds one that the
 * page has unpacked since (src/sandbox/pulls). loadLayer then has to count a layer's reference to its parent, in place of
 * the loop at the start. undefined if the program was compiled differently.
 */
export function findingNewLayers(program: Buffer): Buffer | undefined {
    const text = program.toString("latin1");
    const targetOf = (call: number): number => call + 5 + program.readInt32LE(call + 1);
    const only = (pattern: RegExp, fits: (at: number) => boolean): number | undefined => {
        const found = [...text.matchAll(pattern)].map(({ index }) => index).filter(fits);
        return found.length === 1 ? found[0] : undefined;
    };
    const start = only(COUNTS_PARENT, () => true);
    if (start === undefined) return undefined;
    const loadLayer = targetOf(start);
    const parent = only(SETS_PARENT, at => targetOf(at) === loadLayer);
    const get = only(GETS_LAYER, () => true);
    if (parent === undefined || get === undefined) return undefined;

    const patched = Buffer.from(program).fill(NOP, start + 19, start + 26);

    // loadLayer panics at an id that is no digest, so: cmp rcx, 71; jne; cmp byte [rbx + 6], ":"; jne; mov rax, rdx
    const guard = [0x48, 0x83, 0xf9, 71, 0x75, 0x23, 0x80, 0x7b, 6, 0x3a, 0x75, 0x1d, 0x48, 0x89, 0xd0];
    patched.fill(NOP, get, get + 20).set(guard, get);
    // the call keeps its address, for which Go has a map of the stack
    patched.writeInt32LE(loadLayer - (get + 25), get + 21);
    // xchg rax, rsi; test rsi, rsi; je
    patched.set([0x48, 0x96, 0x48, 0x85, 0xf6, 0x74, 0x09], get + 25);

    // both branches of the barrier begin with the same load, so one of them makes room for inc [rax + 0x98]
    const barrier = parent + 14;
    const [compare, load] = [program.subarray(barrier, barrier + 7), program.subarray(barrier + 9, barrier + 17)];
    patched.set([0x48, 0xff, 0x80, 0x98, 0, 0, 0, ...load, ...compare, 0x74, 0x14, NOP, NOP, NOP, NOP], barrier);
    patched.writeInt32LE(compare.readInt32LE(2) - 15, barrier + 17);
    return patched;
}

const ENGINE = "/usr/sbin/dockerd";

const PATCHES = {
    "/usr/bin/docker": withoutRuneWidthTable,
    "/usr/libexec/docker/cli-plugins/docker-buildx": withoutRuneWidthTable,
    "/usr/libexec/docker/cli-plugins/docker-compose": withoutRuneWidthTable,
    [ENGINE]: withCopyParents,
};

export function patchDocker(tree: Tree): void {
    for (const [path, patch] of Object.entries(PATCHES)) tree.write(path, patch(tree.read(path)), { mode: 0o755 });
    const engine = findingNewLayers(tree.read(ENGINE));
    if (!engine) return;
    tree.write(ENGINE, engine, { mode: 0o755 });
    tree.write(FINDS_NEW_LAYERS, "");
}
