/** Writes a SCORM 1.2 package for a site: the launcher, and the site itself unless it is hosted elsewhere. */
import { open, readFile, rm, stat } from "node:fs/promises";
import { join } from "node:path";
import { build } from "esbuild";
import { Zip, ZipDeflate } from "fflate";
import { DrydockError, messageOf } from "../../../shared/errors";
import { root } from "../../../shared/node/project";
import { renameWithRetry } from "../../../shared/node/rename-with-retry";
import { indexPath } from "../../../course/format/lesson-address";
import { readIndex } from "../../../course/format/packaging/packed-course";
import { labelsOf } from "../../../hosting/server/catalog-build";
import { bytesOf } from "../../../hosting/site/content";
import type { SiteFile } from "../../../hosting/site/site-file";
import type { Content } from "../../../hosting/site/site-options";
import { countedLessons, type Counted } from "./counted";
import { LAUNCH_PAGE, LAUNCH_SCRIPT, launchPage, manifest } from "./documents";

export interface ScormOptions {
    /** The zip to write. */
    file: string;
    /** The site's folder, and its site.json. */
    folder: string;
    site: SiteFile;
    /** Where the site is hosted, ending in a slash; without it the package contains the site. */
    url?: string | undefined;
    /** Ids of the parts and lessons that count; all if there is none. */
    only: readonly string[];
}

export interface WrittenScorm extends Pick<Counted, "title" | "lessons"> {
    file: string;
    bytes: number;
}

const SITE = "site/";

/** Rejects as `countedLessons` throws, or with "scorm.not-written". An earlier package stays until the new one is whole. */
export async function writeScorm({ file, folder, site, url, only }: ScormOptions): Promise<WrittenScorm> {
    const ids = [undefined, ...site.courses].filter(id => indexPath(id) in site.files);
    const courses = ids.map(async id => ({
        id,
        index: readIndex(JSON.parse(await readFile(join(folder, indexPath(id)), "utf8"))),
    }));
    const { title, lessons, start } = countedLessons(await Promise.all(courses), only);
    // an LMS does not serve a folder's index.html by itself; the hidden files are for other hosts
    const page = `${url ?? `${SITE}index.html`}${start}`;
    const contained =
        url === undefined ? Object.keys(site.files).filter(path => !path.startsWith(".")) : ["NOTICES.txt"];
    const files = new Map<string, Content>([
        [LAUNCH_PAGE, launchPage({ title, page, lessons })],
        [LAUNCH_SCRIPT, await launchScript()],
        ...contained.map((path): [string, Content] => [SITE + path, { file: join(folder, path) }]),
    ]);
    const draft = `${file}.${process.pid}.part`;
    try {
        await writeZip(draft, new Map([["imsmanifest.xml", manifest(title, [...files.keys()])], ...files]));
        await renameWithRetry(draft, file);
    } catch (thrown) {
        await rm(draft, { force: true });
        throw new DrydockError(
            "scorm.not-written",
            `The SCORM package could not be written to ${file}: ${messageOf(thrown)}.`,
            "Check that you may write there and that there is room.",
            { cause: thrown },
        );
    }
    return { file, title, lessons, bytes: (await stat(file)).size };
}

async function launchScript(): Promise<string> {
    const entryPoints = [join(root, "src/web/app/scorm/launcher.ts")];
    const built = await build({
        entryPoints,
        bundle: true,
        minify: true,
        format: "iife",
        target: "es2022",
        write: false,
        define: {
            LAUNCHER_LABELS: JSON.stringify(labelsOf("src/web/app/scorm/launcher.ts", "src/classroom/scorm/lms.ts")),
        },
        // for src/shared/browser/site.ts, which is imported but not used here
        logOverride: { "empty-import-meta": "silent" },
    });
    return built.outputFiles[0]!.text;
}

/** Zip without its 64-bit extension, which some LMSs cannot read. */
const MOST = { files: 0xffff, bytes: 0xffff_ffff };

async function writeZip(path: string, files: ReadonlyMap<string, Content>): Promise<void> {
    const out = await open(path, "w");
    try {
        const pieces: Uint8Array[] = [];
        const zip = new Zip((error, piece) => {
            if (error) throw error;
            pieces.push(piece);
        });
        const flush = (): Promise<void> => out.appendFile(Buffer.concat(pieces.splice(0)));
        for (const [name, content] of files) {
            // The VM's files are compressed already. They are not "stored" entries, though: fflate writes sizes after the
            // data, and Java's ZipInputStream accepts that only for deflated ones.
            const entry = new ZipDeflate(name, name.startsWith(`${SITE}vm/`) ? { level: 0 } : {});
            zip.add(entry);
            entry.push(await bytesOf(content), true);
            await flush();
        }
        zip.end();
        await flush();
        if (files.size > MOST.files || (await out.stat()).size > MOST.bytes)
            throw new RangeError("a zip holds at most 65,535 files and 4 GB; host the site, and use --scorm-url");
    } finally {
        await out.close();
    }
}
