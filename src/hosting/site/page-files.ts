/** The page and the courses of a site, with as much of the security policy in them as works without headers. */
import { DrydockError } from "../../shared/errors";
import { FROZEN_LOCK, isFrozenPartOfSite } from "../../shared/domain/frozen-paths";
import { isForOtherOrigins, listedOrigins } from "../server/security/embedding";
import { commonHeaders, headersFor, isOnlineWorker } from "../server/security/headers";
import { bytesOf } from "./content";
import { filesBelow } from "./files-below";
import { hostFiles } from "./host-files";
import { inertSvg } from "./picture";
import type { Content, SiteOptions } from "./site-options";
import { removeLessons, WEBCONTAINER_PAGE } from "./without-lessons";

/** Source maps, what only Drydock's own server can use, and the files of the preview's second origin. */
const NOT_PUBLISHED = /\.(map|br)$|^\.|^preview\//;

/** What `packCourse` writes. Any other kind of file might run as a page of the site. */
const COURSE_FILE = /\.(json|svg|png|jpe?g|webp|pdf)$/i;

type Options = Pick<
    SiteOptions,
    | "dist"
    | "courses"
    | "withoutLessons"
    | "version"
    | "config"
    | "previewOrigins"
    | "scorm"
    | "webContainers"
    | "embedOrigins"
>;

/** `image`: the id in vm/image.json. `optional`: paths of the files for hosts. */
export async function pageFiles(
    {
        dist,
        courses = new Map(),
        withoutLessons = [],
        version,
        config,
        previewOrigins: previews = [],
        scorm,
        webContainers = true,
        embedOrigins: embedders = [],
    }: Options,
    image: string,
): Promise<{ files: Map<string, Content>; optional: string[] }> {
    const files = new Map<string, Content>([...(await filesBelow(dist))].filter(([path]) => !NOT_PUBLISHED.test(path)));
    await removeLessons(files, withoutLessons);
    if (!webContainers) files.delete(WEBCONTAINER_PAGE);
    for (const [id, packed] of courses)
        for (const [path, content] of packed) files.set(`courses/${id}/${path}`, content);
    for (const [path, content] of files) {
        if (!/^(lessons|courses)\//.test(path) || isFrozenPartOfSite(path)) continue;
        if (!COURSE_FILE.test(path)) files.delete(path);
        else if (/\.svg$/i.test(path)) files.set(path, inertSvg(await bytesOf(content)));
    }

    const documents = [...files.keys()].filter(path => /^[^/]+\.html$/.test(path));
    for (const path of documents) {
        const html = Buffer.from(await bytesOf(files.get(path)!)).toString();
        files.set(path, withPolicy(path, html, { ...commonHeaders, ...headersFor(`/${path}`, { previews }, false) }));
    }
    const embedOrigins = listedOrigins(embedders);
    const settings = { previewOrigins: previews, previewTabs: false, version, image, courses: [...courses.keys()] };
    const frozen = settings.courses.filter(id => files.has(`courses/${id}/${FROZEN_LOCK}`));
    const optional = { ...(frozen.length > 0 && { frozen }), ...(!webContainers && { webContainers }) };
    files.set("config.json", `${JSON.stringify({ ...settings, ...optional, embedOrigins, ...config })}\n`);

    const others = [...files.keys()].filter(path => isOnlineWorker(path) || isForOtherOrigins(path));
    const forHosts = hostFiles([...documents, ...others], previews, scorm, embedOrigins);
    return { files: new Map([...files, ...forHosts]), optional: [...forHosts.keys()] };
}

const CHARSET = /<meta charset="utf-8"\s*\/?>/i;
const POLICY = "Content-Security-Policy";

/** Right after the charset: a meta element's policy covers only what follows it. A document with its own stays as it is. */
function withPolicy(path: string, html: string, headers: Readonly<Record<string, string>>): string {
    if (html.includes(`http-equiv="${POLICY}"`)) return html;
    if (!CHARSET.test(html))
        throw new DrydockError("site.bad-file", `${path} is not a page that Drydock built.`, "Build the page again.");
    // browsers ignore this directive in a meta element, and complain
    const policy = headers[POLICY]!.split("; ").filter(directive => !directive.startsWith("frame-ancestors "));
    const elements = [
        `<meta http-equiv="${POLICY}" content="${policy.join("; ")}" />`,
        `<meta name="referrer" content="${headers["Referrer-Policy"]}" />`,
    ];
    return html.replace(CHARSET, charset => [charset, ...elements].join("\n        "));
}
