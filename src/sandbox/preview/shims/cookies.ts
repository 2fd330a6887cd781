/** `document.cookie` in a document of the guest. Reading cannot wait for the page, so it uses a copy of the page's jar. */
import { CookieJar } from "../cookies";
import type { CookiesMessage, LinkMessage } from "../link-protocol";

/** The copy holds a single port. */
const PORT = 0;

/** `path` gives the document's path in the guest. Returns a function that takes cookies which arrive with a response. */
export function installCookies(
    link: MessagePort,
    initial: readonly string[],
    path: () => string,
): (message: CookiesMessage) => void {
    const jar = new CookieJar();
    jar.keep(PORT, "/", initial);
    let writes = 0;
    let serial = 0;
    const update = (message: CookiesMessage) => {
        // One that lacks our latest assignment would undo it; the page sends another.
        if (message.writes < writes || message.serial < serial) return;
        ({ serial } = message);
        jar.clear();
        jar.keep(PORT, "/", message.cookies);
    };
    link.addEventListener("message", ({ data }: MessageEvent<CookiesMessage | { kind: "" }>) => {
        if (data.kind === "cookies") update(data);
    });
    Object.defineProperty(document, "cookie", {
        configurable: true,
        get: () => jar.header(PORT, path()) ?? "",
        set(value: unknown) {
            const text = String(value);
            jar.keep(PORT, path(), [text], { byScript: true });
            writes++;
            link.postMessage({ kind: "cookie", text, path: path() } satisfies LinkMessage);
        },
    });
    return update;
}
