/** The image's table of contents, parsed on arrival. */
import * as v from "valibot";
import { wrongFormat } from "../errors";
import { IMAGE_FORMAT, type ImageManifest } from "./image";

const count = v.pipe(v.number(), v.integer(), v.minValue(0));
const positive = v.pipe(v.number(), v.integer(), v.minValue(1));

/** A path that stays inside the image's folder. */
const path = v.pipe(v.string(), v.regex(/^(?!.*(?:^|\/)\.\.?(?:\/|$))[^\\:/][^\\:]*$/, "not a path inside the image"));
const sha256 = v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/, "not a sha256"));
const file = v.object({ path, bytes: count, sha256 });
const wasm = v.object({ ...file.entries, gzip: v.optional(file) });

const base = v.object({
    format: v.literal(IMAGE_FORMAT),
    emulator: v.object({ version: v.string(), module: file, wasm, cpu: v.exactOptional(v.literal("x86-64")) }),
    bios: v.exactOptional(file),
    vgaBios: v.exactOptional(file),
    kernel: file,
    initrd: v.optional(file),
    commandLine: v.string(),
    disk: v.object({
        bytes: positive,
        chunkBytes: v.pipe(positive, v.multipleOf(4096)),
        table: file,
        prefetch: v.array(count),
        leftOut: v.optional(v.object({ ranges: v.array(v.tuple([count, positive])), blocks: file })),
    }),
    snapshot: v.object({ file, raw: v.object({ bytes: positive, sha256 }), memory: positive }),
    preloaded: v.array(v.object({ ref: v.string(), digest: v.string(), bytes: count, contents: v.string() })),
    builtAt: v.string(),
});

const shippedModule = v.object({
    name: v.string(),
    file,
    frames: v.array(positive),
    bytes: count,
    cpu: v.string(),
    images: v.array(v.string()),
    pack: v.string(),
    triggers: v.array(v.string()),
});

const manifest = v.object({
    ...base.entries,
    id: v.string(),
    internet: v.object({
        python: file,
        pip: v.exactOptional(file),
        debian: file,
        node: file,
        go: file,
        conda: v.exactOptional(file),
        hub: file,
    }),
    packs: v.optional(v.array(v.object({ name: v.string(), id: v.string(), bytes: count }))),
    modules: v.exactOptional(v.array(shippedModule)),
    bareBase: v.optional(base),
});

/** `text`: the contents of image.json. Throws "image.wrong-format", naming the first field that is wrong. */
export function parseManifest(text: string): ImageManifest {
    let value: unknown;
    try {
        value = JSON.parse(text);
    } catch (thrown) {
        throw wrongFormat("image.json is not JSON", thrown);
    }
    const result = v.safeParse(manifest, value);
    if (!result.success) {
        const issue = result.issues[0];
        throw wrongFormat(`${v.getDotPath(issue) ?? "image.json"}: ${issue.message}`);
    }
    const { disk, bareBase } = result.output;
    checkDisk(disk);
    if (bareBase) checkDisk(bareBase.disk);
    return result.output;
}

function checkDisk(disk: ImageManifest["disk"]): void {
    if (disk.bytes % disk.chunkBytes !== 0) throw wrongFormat("disk.bytes is not a multiple of disk.chunkBytes");
    if (disk.table.bytes % 16 !== 0 || disk.table.bytes > (disk.bytes / disk.chunkBytes) * 16)
        throw wrongFormat("disk.table does not fit the disk, with 16 bytes for a chunk");
    if ((disk.leftOut?.ranges.reduce((sum, [, chunks]) => sum + chunks, 0) ?? 0) > disk.bytes / disk.chunkBytes)
        throw wrongFormat("disk.leftOut has more chunks than the disk");
}
