/** The options of `site` for a second origin. */
import { resolve, sep } from "node:path";
import { callerPath } from "../../../shared/node/caller-path";
import { usage } from "../../../shared/node/usage";
import { writePreviewSite } from "../../../hosting/server/preview-site";
import {
    type SecondOriginFlags,
    secondOriginFlags,
    secondOriginOf,
} from "../../../hosting/server/security/second-origin";

export const previewOptions = { ...secondOriginFlags, "preview-out": { type: "string" } } as const;

export const previewHelp = `The preview works without a second origin. With one, students' pages also get workers and IndexedDB:

  --page-origin URL     the https origin that will serve the site
  --preview-origin URL  an https origin on another domain, for the preview alone; up to four
  --preview-out FOLDER  where to write that origin's files (default: OUT-preview). Serve them at its root, with the headers in
                        their _headers or .htaccess file
  --allow-same-site     accept a preview origin under the page's domain. Safe only if nothing under that domain uses cookies`;

export interface SitePreview {
    origins: readonly string[];
    /** Writes the second origin's files, if there is one. Resolves to lines for the user. */
    write(dist: string): Promise<string[]>;
}

/** `site`: the site's folder. Throws "preview.origin" or "cli.usage". */
export function sitePreview(values: SecondOriginFlags & { "preview-out"?: string }, site: string): SitePreview {
    const second = secondOriginOf(values);
    const given = values["preview-out"];
    if (!second) {
        if (given !== undefined) throw usage("site", "--preview-out needs --preview-origin");
        return { origins: [], write: async () => [] };
    }
    const out = resolve(given === undefined ? `${resolve(site)}-preview` : callerPath(given));
    const [inner, outer] = [out + sep, resolve(site) + sep];
    if (inner.startsWith(outer) || outer.startsWith(inner))
        throw usage("site", "--preview-out must be a folder apart from the site's");
    return {
        origins: second.previews,
        async write(dist) {
            await writePreviewSite({ dist, out, pageOrigin: second.page });
            return [`Upload ${out} to ${second.previews.join(" and ")}. That host must send the folder's headers.`];
        },
    };
}
