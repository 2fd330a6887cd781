/** A student's Markdown for the board. It loads nothing from elsewhere, and shows the pictures that were submitted with it. */
import DOMPurify from "dompurify";
import createMarkdownIt from "markdown-it";
import { toBase64, type Bytes } from "../../../../shared/bytes/bytes";

const PICTURE = /\.(png|jpe?g|gif|webp)$/i;
const MOST_PICTURES = 20;

/** `paths`: of all submitted files. */
export async function reportHtml(
    markdown: string,
    path: string,
    paths: readonly string[],
    read: (path: string) => Promise<Bytes>,
): Promise<string> {
    const clean = DOMPurify.sanitize(createMarkdownIt({ html: false }).render(markdown), {
        USE_PROFILES: { html: true },
        FORBID_ATTR: ["style", "class"],
    });
    // a template's pictures do not load
    const template = Object.assign(document.createElement("template"), { innerHTML: clean });
    const urlOf = (address: string, base = ""): string | undefined => {
        const folder = `file:///${encodeURI(base)}`;
        return URL.canParse(address, folder) ? new URL(address, folder).href : undefined;
    };
    for (const link of template.content.querySelectorAll("a"))
        if (/^https?:/i.test(link.getAttribute("href") ?? ""))
            Object.assign(link, { target: "_blank", rel: "noreferrer" });
        else link.removeAttribute("href");
    for (const [index, image] of [...template.content.querySelectorAll("img")].entries()) {
        const wanted = urlOf(image.getAttribute("src") ?? "", path);
        const file =
            index < MOST_PICTURES ? paths.find(one => PICTURE.test(one) && urlOf("", one) === wanted) : undefined;
        const bytes = file === undefined ? undefined : await read(file).catch(() => undefined);
        // a browser tells the format from the content
        if (bytes) image.src = `data:image/png;base64,${toBase64(bytes)}`;
        else image.replaceWith(`[${image.alt || "picture"}]`);
    }
    return template.innerHTML;
}
