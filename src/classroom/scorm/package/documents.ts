/** The two documents of a SCORM 1.2 package. */
import { escapeHtml } from "../../../shared/text/escape-html";
import type { ScormPackage } from "../protocol";

export const LAUNCH_PAGE = "launch.html";
export const LAUNCH_SCRIPT = "launch.js";

/** XML forbids most control characters, even escaped. */
const xml = (text: string): string => escapeHtml(text.replace(/\p{Cc}/gu, " "));

/** SCORM 1.2's limit for a title. */
const TITLE_CHARACTERS = 200;

/** The identifiers are the same in every package, so that an LMS keeps students' results when the package is replaced. */
export function manifest(fullTitle: string, paths: readonly string[]): string {
    const title = xml([...fullTitle].slice(0, TITLE_CHARACTERS).join(""));
    const files = paths.map(path => `      <file href="${xml(path.split("/").map(encodeURIComponent).join("/"))}"/>`);
    return `<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="drydock" version="1" xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2" xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata>
    <schema>ADL SCORM</schema>
    <schemaversion>1.2</schemaversion>
  </metadata>
  <organizations default="course">
    <organization identifier="course">
      <title>${title}</title>
      <item identifier="lessons" identifierref="launcher">
        <title>${title}</title>
      </item>
    </organization>
  </organizations>
  <resources>
    <resource identifier="launcher" type="webcontent" adlcp:scormtype="sco" href="${LAUNCH_PAGE}">
${files.join("\n")}
    </resource>
  </resources>
</manifest>
`;
}

export const launchPage = (about: ScormPackage): string => `<!doctype html>
<html lang="en">
    <head>
        <meta charset="utf-8" />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <meta name="color-scheme" content="light dark" />
        <title>${escapeHtml(about.title)}</title>
        <style>
            html { background: Canvas; font: 1rem/1.5 system-ui, sans-serif; }
            main { max-width: 36rem; margin: 3rem auto; padding: 0 1rem; overflow-wrap: anywhere; }
            h1 { font-size: 1.5rem; }
            button { font: inherit; padding: 0.5rem 1rem; }
        </style>
    </head>
    <body data-package="${escapeHtml(JSON.stringify(about))}">
        <main>
            <h1>${escapeHtml(about.title)}</h1>
            <p id="about"></p>
            <p id="storage"></p>
            <button id="open" hidden></button>
            <p id="status" role="status"></p>
        </main>
        <script src="${LAUNCH_SCRIPT}"></script>
    </body>
</html>
`;
