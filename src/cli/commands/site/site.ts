/** `npm run drydock -- site` */
import { isAbsolute, join, relative, sep } from "node:path";
import { parseArgs } from "node:util";
import { locate } from "../../../authoring/course-folder";
import { lessonsFolder } from "../../../authoring/read-lessons";
import { callerPath } from "../../../shared/node/caller-path";
import { currentImage } from "../../../image/store/current-image";
import { projectVersion, root } from "../../../shared/node/project";
import { storedImages } from "../../../image/store/stored-images";
import { usage } from "../../../shared/node/usage";
import { english } from "../../../shared/i18n/translate";
import { ensurePage } from "../../../hosting/server/page";
import { writeScorm, type WrittenScorm } from "../../../classroom/scorm/package/write-scorm";
import type { Amount, WrittenSite } from "../../../hosting/site/site-options";
import type { EmbedOrigins } from "../../../hosting/server/security/embedding";
import { checkSiteFolder, writeSite } from "../../../hosting/site/write-site";
import type { Command } from "../../command";
import { setUpUnlessFixed } from "../../set-up";
import { siteContent } from "./site-content";
import { describeScorm, scormHelp, scormOptions, scormRequest } from "./site-scorm";
import { portableHelp, portableOptions, preparePortable } from "./site-portable";
import { previewHelp, previewOptions, sitePreview } from "./site-preview";
import { publishFlags, publishHelp, publishSettings } from "../../publishing/options";

const help = `npm run drydock -- site OUT [--course FOLDER]… [--only ID]… [--pack NAME]… [--prune DAYS] [--no-build] [--json]
    [--portable [--systems LIST] [--runtime FILE]…] [--page-origin URL --preview-origin URL…]

Writes Drydock into the folder OUT, which any static web server can serve, under any path and without special headers. The site has
Drydock's own course, the courses that you name, and only the packs that their lessons need. What is missing is built first.

Run it again, with the same options, to update the site. It copies what has changed and then switches over, so the folder can be
served meanwhile, and an interrupted run does no harm. Courses and lessons that it no longer has are deleted at once. Other earlier
files stay for open tabs and for students' checkpoints.

  --course FOLDER   publish the course in this folder beside Drydock's own; may be repeated
${publishHelp}
  --pack NAME       add a pack that no lesson needs, or "all"; may be repeated. \`image packs\` lists them. Of apt the site has
                    only a few packages, unless you name it here or a course of yours uses it. The largest Python packages
                    come with "core" or any --course. "kubernetes" adds the Kubernetes lessons and playground, which are
                    otherwise left out, and the prebuilt checkpoints of swarms, whose lessons otherwise take minutes to start.
                    "kafka", "cassandra", "hdfs" and "spark" each add that system's lesson and playground, "postgres"
                    what uses PostgreSQL, "conda" the lesson on conda, and "prometheus" the one on monitoring
  --prune DAYS      delete the files that have been out of use for this many days; 0 deletes all of them. A checkpoint on a deleted
                    base does not resume: its student continues in a fresh VM, with files and progress
  --no-build        use the current VM image as it is; fail if it lacks a pack
  --json            print {"folder", "id", "image", "packs", "courses", "total", "written", "earlier", "pruned", "leftAlone",
                    "incompleteBases"} on one line; the four amounts have "files" and "bytes"
${portableHelp}
${scormHelp}

${previewHelp}

OUT must be new, empty or a site. Files that you add to a site later are never replaced or deleted.`;

const options = {
    course: { type: "string", multiple: true },
    pack: { type: "string", multiple: true },
    prune: { type: "string" },
    "no-build": { type: "boolean" },
    json: { type: "boolean" },
    ...publishFlags,
    ...portableOptions,
    ...previewOptions,
    ...scormOptions,
} as const;

export const site: Command = {
    name: "site",
    summary: "write a folder that any static web server can serve",
    help,
    async run(argv) {
        const { values, positionals } = parseArgs({ args: argv, options, allowPositionals: true });
        const { course: folders = [], pack = [], prune } = values;
        if (positionals.length !== 1 || positionals[0] === "") throw usage("site", "name one folder for the site");
        if (prune !== undefined && !/^\d{1,5}$/.test(prune)) throw usage("site", "--prune takes a number of days");
        const out = callerPath(positionals[0]!);
        refuseInside(out, [
            lessonsFolder,
            ...["dist", "src", "static"].map(one => join(root, one)),
            ...folders.map(locate),
        ]);

        const preview = sitePreview(values, out);
        const scorm = scormRequest(values, out);

        const { only, webContainers, embedOrigins } = publishSettings(values);
        const { ownLessons, ...content } = await siteContent(folders, pack, text => console.error(text), only);
        await checkSiteFolder(out);
        const makePortable = await preparePortable(values);
        if (!values["no-build"])
            await setUpUnlessFixed({
                image: true,
                packs: content.packs,
                prebuilt: ownLessons,
                page: true,
            });
        const version = projectVersion();
        const dist = await ensurePage();
        console.error(`Writing the site to ${out} ...`);
        const previewLines = await preview.write(dist);
        const written = await writeSite({
            ...content,
            out,
            dist,
            version,
            webContainers,
            embedOrigins,
            previewOrigins: preview.origins,
            scorm: scorm !== undefined,
            image: await currentImage(),
            earlierImages: (await storedImages()).map(({ folder }) => folder),
            pruneAfterDays: prune === undefined ? undefined : Number(prune),
        });
        const portable = await makePortable(out);
        const zip = scorm && (await writeScorm({ ...scorm, folder: out, site: written.site }));
        const lines = [
            ...describeSite(out, written, embedOrigins),
            ...previewLines,
            ...portable,
            ...(zip ? [describeScorm(zip)] : []),
        ];
        console.log(values.json ? asJson(out, written, zip) : lines.join("\n"));
        return 0;
    },
};

/** A site inside one of its sources would be read as a part of it the next time. */
function refuseInside(out: string, sources: readonly string[]): void {
    for (const source of sources) {
        const path = relative(source, out);
        if (path.split(sep)[0] !== ".." && !isAbsolute(path))
            throw usage("site", `the site is made from ${source}, so its folder must be outside that one`);
    }
}

function asJson(
    folder: string,
    { site: { id, image, packs, courses }, ...rest }: WrittenSite,
    scorm?: WrittenScorm,
): string {
    return JSON.stringify({ folder, id, image, packs, courses, ...rest, scorm });
}

const amount = ({ files, bytes }: Amount): string =>
    `${(bytes / 1e6).toFixed(1)} MB in ${english("{files, plural, one {# file} other {# files}}", { files })}`;

const GITHUB_PAGES_BYTES = 1e9;

function describeEmbedders(embedders: EmbedOrigins): string {
    if (embedders === "any") return "in any page";
    if (embedders.length === 0) return "only in its own pages; --embed-origin allows others";
    return `in its own pages, and in those of ${embedders.join(", ")}`;
}

function describeSite(out: string, written: WrittenSite, embedders: EmbedOrigins = []): string[] {
    const { site, total, earlier, pruned, leftAlone, incompleteBases } = written;
    const unless = (isEmpty: boolean, line: string): string[] => (isEmpty ? [] : [line]);
    return [
        `\nThe site in ${out} has ${amount(total)}.`,
        `  packs    ${site.packs.join(", ")}`,
        ...unless(site.courses.length === 0, `  courses  ${site.courses.join(", ")}`),
        `  embed    ${describeEmbedders(embedders)}`,
        `  written  ${written.written.files === 0 ? "nothing: it was up to date" : amount(written.written)}`,
        ...unless(pruned.files === 0, `  deleted  ${amount(pruned)}. Delete them from your uploaded copy too.`),
        ...unless(
            earlier.files === 0,
            `  earlier  ${amount(earlier)}, kept for open tabs and checkpoints. They stay public until --prune deletes them.`,
        ),
        ...leftAlone.map(
            path => `${path} is not as Drydock wrote it, and was left alone. Delete it to get the current one.`,
        ),
        ...incompleteBases.map(
            id =>
                `Warning: this computer no longer has the earlier base ${id}. Large images of the new packs will not run in a VM that resumes on it; a fresh VM has them.`,
        ),
        ...unless(
            total.bytes <= GITHUB_PAGES_BYTES,
            "Warning: GitHub Pages allows a site 1 GB. For that host, make it smaller with --only, fewer packs or --prune.",
        ),
        "Upload the folder with its hidden files. To try it, run this in the folder: python3 -m http.server --bind 127.0.0.1",
    ];
}
