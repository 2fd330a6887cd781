/** Where a link of the source leads here. */
import { parseLink } from "../../course/format/markdown/links";

/** The lesson's spelling of `address`; undefined if a lesson cannot link there. */
export function lessonAddress(address: string): string | undefined {
    const [, port, path = ""] =
        /^(?:https?:\/\/)?(?:localhost|127\.0\.0\.1|0\.0\.0\.0):(\d{1,5})(\/[^\s]*)?$/.exec(address) ?? [];
    if (port !== undefined) return valid(`port:${port}${path}`);
    const [, plainPath] = /^http:\/\/(?:localhost|127\.0\.0\.1)(\/\S*)?$/.exec(address) ?? [];
    if (plainPath !== undefined || address === "http://localhost") return valid(`port:80${plainPath ?? ""}`);
    return /^(?:https?|port|file):/.test(address) ? valid(address) : undefined;
}

const valid = (address: string) => (parseLink(address) ? address : undefined);
