/** The options of `site` that make a SCORM package. */
import { usage } from "../../../shared/node/usage";
import { english } from "../../../shared/i18n/translate";
import type { ScormOptions, WrittenScorm } from "../../../classroom/scorm/package/write-scorm";

export const scormOptions = {
    scorm: { type: "boolean" },
    "scorm-url": { type: "string" },
    "scorm-only": { type: "string", multiple: true },
} as const;

export const scormHelp = `  --scorm           also write OUT-scorm.zip, a SCORM 1.2 package that contains the site and reports score and completion
  --scorm-url URL   the same without the site, which you host at this address: a package of a few kilobytes
  --scorm-only ID   grade only this part or lesson, and name the zip after it; may be repeated. Default: the courses of --course,
                    or else Drydock's own`;

interface Values {
    scorm?: boolean | undefined;
    "scorm-url"?: string | undefined;
    "scorm-only"?: string[] | undefined;
}

/** undefined: no package is wanted. `out`: the site's folder. Throws "cli.usage". */
export function scormRequest(values: Values, out: string): Omit<ScormOptions, "folder" | "site"> | undefined {
    const { scorm, "scorm-url": address, "scorm-only": only = [] } = values;
    if (!scorm && address === undefined && only.length === 0) return undefined;
    const name = [out, "scorm", ...only.map(id => id.replace(/[^a-z0-9]+/gi, "-").replace(/^-/, ""))].join("-");
    return { file: `${name}.zip`, only, url: address === undefined ? undefined : siteAddress(address) };
}

function siteAddress(text: string): string {
    const url = URL.canParse(text) ? new URL(text) : undefined;
    if (!url || !/^https?:$/.test(url.protocol) || url.username !== "" || url.password !== "")
        throw usage("site", "--scorm-url takes the site's address, such as https://example.edu/docker/");
    return url.origin + url.pathname.replace(/\/(index\.html)?$|$/, "/");
}

export const describeScorm = ({ file, bytes, title, lessons }: WrittenScorm): string =>
    `\nUpload ${file} (${(bytes / 1e6).toFixed(bytes < 1e6 ? 2 : 0)} MB) to your LMS as a SCORM activity. It grades "${title}": ${english("{count} {count, plural, one {lesson} other {lessons}}", { count: lessons.length })}.`;
