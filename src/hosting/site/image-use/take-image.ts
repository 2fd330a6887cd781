/** Takes the VM image of a published site into the cache. Nothing in use changes until every file has been verified. */
import { existsSync } from "node:fs";
import { mkdir, readdir, readFile, rm, utimes } from "node:fs/promises";
import { dirname, join } from "node:path";
import * as v from "valibot";
import { DrydockError, messageOf } from "../../../shared/errors";
import { inParallel } from "../../../shared/async/parallel";
import { handBack } from "../../../shared/node/hand-back";
import { imagesFolder } from "../../../shared/node/cache";
import { makeCurrent, openImage, type BuiltImage } from "../../../image/store/current-image";
import type { Fingerprint } from "../../../shared/node/file-hash";
import { noteOrigin } from "../../../image/store/image-origin";
import { storedImages } from "../../../image/store/stored-images";
import { withBuildLock } from "../../../image/builder/stage-runner/build-lock";
import type { Reporter } from "../../../image/builder/stage-runner/reporter";
import { basesOf } from "../../../machine/image/bare-base";
import type { ImageFile, ImageManifest } from "../../../machine/image/image";
import { refuseUnknownEmulator } from "../../../machine/image/known-emulator";
import { parseManifest } from "../../../machine/image/manifest";
import { parseSiteFile, SITE_FILE, type SiteFile, type StoredFile } from "../site-file";
import { Download, readWhole } from "./download";
import type { SiteSource } from "./source";
import { unescapePlus } from "../../../shared/domain/plus-in-paths";
import { renameWithRetry } from "../../../shared/node/rename-with-retry";

const IMAGE = "vm/";
const MANIFEST = "image.json";
/** Bytes: ten times the list of a site with every pack. */
const LARGEST_LIST = 16 << 20;
/** As many requests as a browser makes to one host. */
const AT_ONCE = 6;

export interface Taking {
    signal: AbortSignal;
    report: Pick<Reporter, "note">;
    /** In bytes. */
    progress?: (done: number, total: number) => void;
}

/** Makes it the current image. `fetched`: the bytes that this computer did not have yet. */
export async function takeImage(source: SiteSource, taking: Taking): Promise<{ image: BuiltImage; fetched: number }> {
    const site = await readList(source, taking.signal);
    const files = imageFiles(site);
    const stop = new AbortController();
    const download = new Download(source, AbortSignal.any([taking.signal, stop.signal]));
    const listed = files.get(MANIFEST);
    if (!listed) throw unusable(source, `${SITE_FILE} does not list ${IMAGE}${MANIFEST}`);
    const text = (await download.read(IMAGE + MANIFEST, listed)).toString();
    const manifest = readManifest(source, text);
    // copies of image.json, which belong to the site; the other manifests are those of clusters' bases
    for (const path of files.keys())
        if (path.startsWith("bases/") && (!manifest.bareBase || files.get(path)!.sha256 === listed.sha256))
            files.delete(path);
    const folder = join(imagesFolder(), manifest.id);
    const staging = `${folder}.download.part`;

    await withBuildLock(`${manifest.id}.download`, taking, async () => {
        const known = await readFile(join(folder, MANIFEST), "utf8").catch(() => text); // a new image
        if (known !== text) throw unusable(source, `this computer has another image with the id ${manifest.id}`);
        const others = (await storedImages()).map(image => image.folder);
        const sizeOf = (file: StoredFile): number =>
            (file.parts ?? []).reduce((sum, part) => sum + (site.files[part]?.bytes ?? 0), file.bytes);
        const total = [...files.values()].reduce((sum, file) => sum + sizeOf(file), 0);
        const saved = new Map<string, Fingerprint>();
        const running: Promise<unknown>[] = [];
        let done = 0;
        const save = async ([stored, file]: [string, StoredFile]): Promise<void> => {
            taking.signal.throwIfAborted();
            const path = unescapePlus(stored);
            const copies = others.map(other => join(other, path));
            saved.set(path, await download.save(IMAGE + stored, file, join(staging, path), copies));
            taking.progress?.((done += sizeOf(file)), total);
        };
        try {
            await inParallel(AT_ONCE, [...files], entry => running[running.push(save(entry)) - 1]!);
        } catch (thrown) {
            stop.abort(thrown);
            await Promise.allSettled(running);
            throw (thrown as NodeJS.ErrnoException).syscall === undefined ? thrown : cannotWrite(thrown);
        }
        for (const { path, sha256 } of basesOf(manifest).flatMap(filesOf))
            if (saved.get(path)?.sha256 !== sha256)
                throw unusable(source, `${IMAGE}${path} is missing, or is not the file that ${MANIFEST} names`);
        await install(staging, folder, saved, source);
    });
    await utimes(folder, new Date(), new Date()); // "last used", for prune
    await makeCurrent(manifest.id);
    await handBack(imagesFolder());
    return { image: await openImage(manifest.id), fetched: download.fetched };
}

async function install(
    staging: string,
    folder: string,
    files: ReadonlyMap<string, unknown>,
    source: SiteSource,
): Promise<void> {
    if (existsSync(folder)) {
        // the same image, which a server may be reading: it only gets what it lacks or has in damaged form
        for (const path of files.keys()) {
            await mkdir(dirname(join(folder, path)), { recursive: true });
            await renameWithRetry(join(staging, path), join(folder, path));
        }
        return rm(staging, { recursive: true });
    }
    // an interrupted download of another site with this image may have left more
    for (const entry of await readdir(staging, { recursive: true, withFileTypes: true })) {
        const file = join(entry.parentPath, entry.name);
        if (entry.isFile() && !files.has(file.slice(staging.length + 1).replaceAll("\\", "/"))) await rm(file);
    }
    await noteOrigin(staging, source.name);
    await renameWithRetry(staging, folder);
}

export async function readList(source: SiteSource, signal: AbortSignal): Promise<SiteFile> {
    const text = (await readWhole(source, SITE_FILE, LARGEST_LIST, signal)).toString();
    try {
        return parseSiteFile(text);
    } catch (thrown) {
        if (!(thrown instanceof DrydockError) || thrown.code !== "site.damaged") throw thrown;
        const issue = v.isValiError(thrown.cause) ? thrown.cause.issues[0] : undefined;
        if (!issue) throw unusable(source, `${SITE_FILE} is not JSON`);
        throw unusable(source, `${SITE_FILE} is wrong at ${JSON.stringify(v.getDotPath(issue))} (${issue.message})`);
    }
}

/** By their path in the image. */
function imageFiles(site: SiteFile): Map<string, StoredFile> {
    const parts = new Set(Object.values(site.files).flatMap(file => file.parts ?? []));
    return new Map(
        Object.entries(site.files)
            .filter(([path]) => path.startsWith(IMAGE) && !parts.has(path))
            .map(([path, file]) => [path.slice(IMAGE.length), file]),
    );
}

function readManifest(source: SiteSource, text: string): ImageManifest {
    let manifest: ImageManifest;
    try {
        manifest = parseManifest(text);
        for (const { emulator } of basesOf(manifest)) refuseUnknownEmulator(emulator);
    } catch (thrown) {
        throw new DrydockError(
            "image.other-version",
            `This version of Drydock cannot run the VM image of ${source.name}.`,
            "Use the version of Drydock that wrote the site.",
            { cause: (thrown as Error).cause ?? thrown },
        );
    }
    // it becomes the name of a folder
    if (!/^[0-9a-f]{16,64}$/.test(manifest.id)) throw unusable(source, `${JSON.stringify(manifest.id)} is no image id`);
    return manifest;
}

const filesOf = ({
    emulator,
    bios,
    vgaBios,
    kernel,
    initrd,
    disk,
    snapshot,
    internet,
    modules = [],
}: ImageManifest): ImageFile[] =>
    [
        ...[emulator.module, bios, vgaBios, kernel, initrd, disk.table, disk.leftOut?.blocks, snapshot.file],
        ...[emulator.wasm, emulator.wasm.gzip],
        ...Object.values(internet),
        ...modules.map(({ file }) => file),
    ].filter(file => file !== undefined);

const unusable = (source: SiteSource, why: string): DrydockError =>
    new DrydockError(
        "image.site-unusable",
        `The VM image of ${source.name} was refused: ${why}.`,
        "Ask whoever publishes the site to write it again with `npm run drydock -- site`.",
    );

const cannotWrite = (thrown: unknown): DrydockError =>
    new DrydockError(
        "image.cannot-write",
        `Could not write to ${imagesFolder()}: ${messageOf(thrown)}.`,
        "Make room there, or set DRYDOCK_CACHE to another folder. Then run the command again.",
    );
