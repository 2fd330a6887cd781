import { mkdir, readdir, readFile, writeFile } from "node:fs/promises";
import { availableParallelism } from "node:os";
import { dirname, join } from "node:path";
import pLimit from "p-limit";
import { readDeb, writeDeb } from "../formats/deb-file";
import { changedDeb } from "../formats/deb-repack";
import { fieldsOf, fileNameOf, packagesFile, releaseFile, sha256, type PackedDeb } from "../formats/deb-repository";
import { SIGNED_AT, signRelease } from "../formats/openpgp";
import { ARCHITECTURE, SUITE } from "../pins/debian";
import { defineStage, type Stage, type StageContext } from "../stage-runner/stage";
import type { Wishes } from "../pins/lock";
import type { Inputs } from "./inputs";

/** The signed repository that debian.lab serves. Output: debian/ with index.json, dists/ and pool/. */
export function debsStage({ workshop, lock, wishes, debian }: Inputs, trust: Stage, ...ownDebs: Stage[]): Stage {
    const { archive } = lock.debian;
    const { archiveNeeds, archiveWithout } = wishes;
    return defineStage(workshop, {
        name: "debs",
        code: [import.meta.filename],
        inputs: [SUITE, JSON.stringify([archive, archiveNeeds, archiveWithout])],
        needs: [trust, ...ownDebs],
        async run(context) {
            const folder = join(context.out, "debian");
            await mkdir(join(folder, "pool"), { recursive: true });
            context.progress("fetching packages");
            const files = await (await debian()).files(archive);
            for (const own of ownDebs) files.push(...(await readdir(own.folder)).map(name => join(own.folder, name)));
            const debs = await repack(files, folder, wishes, context);
            context.progress("signing");
            const lists = await writeSuites(folder, packagesFile(debs), trust);
            await writeFile(join(folder, "index.json"), `${JSON.stringify(indexOf(debs, lists))}\n`);
        },
    });
}

/** Of zstd. Level 19 makes the packages an eighth smaller, and takes over ten times as long. */
const LEVEL = 9;
/** Each has its content in memory several times over. */
const MOST_AT_ONCE = 4;

async function repack(
    files: readonly string[],
    folder: string,
    { archiveNeeds, archiveWithout }: Wishes,
    { signal, progress }: StageContext,
): Promise<PackedDeb[]> {
    let done = 0;
    const limit = pLimit(Math.min(availableParallelism() + 1, MOST_AT_ONCE));
    const debs = await limit
        .map(files, async (file): Promise<PackedDeb> => {
            signal.throwIfAborted();
            const original = await readDeb(file);
            const { name } = original;
            const deb = changedDeb(original, { needs: archiveNeeds[name], without: archiveWithout[name] });
            const control = deb.controlFiles.get("control")!.toString();
            const [path, bytes] = [`pool/${fileNameOf(control)}`, await writeDeb(deb, { level: LEVEL })];
            await writeFile(join(folder, path), bytes);
            progress(`repacking, ${++done} of ${files.length}`);
            return { control, path, bytes: bytes.length, sha256: sha256(bytes) };
        })
        .finally(() => limit.clearQueue());
    return debs.sort((a, b) => (a.path < b.path ? -1 : 1));
}

/** What the other two lines of a usual sources.list refer to: nothing here is newer than the suite itself. */
const EMPTY_SUITES = [`${SUITE}-updates`, `${SUITE}-security`];

interface ServedFile {
    bytes: number;
    sha256: string;
}

/** Files below dists/, by path. */
async function writeSuites(folder: string, packages: string, trust: Stage): Promise<Record<string, ServedFile>> {
    const written: Record<string, ServedFile> = {};
    async function write(path: string, text: string): Promise<void> {
        await mkdir(dirname(join(folder, path)), { recursive: true });
        await writeFile(join(folder, path), text);
        written[path] = { bytes: Buffer.byteLength(text), sha256: sha256(text) };
    }
    const suites = [
        { codename: SUITE, suite: "stable", packages },
        ...EMPTY_SUITES.map(codename => ({ codename, suite: codename.replace(SUITE, "stable"), packages: "" })),
    ];
    const key = await readFile(join(trust.folder, "archive-secret.asc"), "utf8");
    for (const suite of suites) {
        const place = `dists/${suite.codename}`;
        const release = releaseFile({ ...suite, architecture: ARCHITECTURE }, SIGNED_AT);
        await write(`${place}/main/binary-${ARCHITECTURE}/Packages`, suite.packages);
        await write(`${place}/Release`, release);
        for (const [name, text] of Object.entries(await signRelease(release, key)))
            await write(`${place}/${name}`, text);
    }
    return written;
}

/** The index in the form that src/sandbox/internet/package-indexes/debian-lab.ts reads. */
function indexOf(debs: readonly PackedDeb[], lists: Record<string, ServedFile>) {
    const pool = debs.map(({ path, bytes, sha256 }) => [path, { bytes, sha256 }] as const);
    const packages = debs.map(({ control }) => {
        const fields = fieldsOf(control);
        return {
            name: fields.get("Package"),
            version: fields.get("Version"),
            summary: fields.get("Description")?.split("\n")[0],
        };
    });
    return { files: { ...lists, ...Object.fromEntries(pool) }, packages };
}
