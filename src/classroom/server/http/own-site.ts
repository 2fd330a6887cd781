/**
 * Keeps other sites' pages out. They have no token, since tokens are not cookies, but they could guess codes from
 * inside the room's network, by a cross-site request or by pointing a name of theirs at this server (DNS rebinding).
 */
import type { IncomingMessage } from "node:http";
import { isIP } from "node:net";
import { hostname } from "node:os";
import { msg } from "../../../shared/i18n/message";
import { refusal } from "../refusal";

/** Names that nobody can register in the public DNS. */
const PRIVATE_NAME = /^[^.]+$|\.(localhost|local|internal|test|home\.arpa)$/;

const parse = (url: string): URL | undefined => (URL.canParse(url) ? new URL(url) : undefined);

/** `addresses`: those that the instructor named. Throws "class.foreign". */
export function refuseForeign({ headers, socket }: IncomingMessage, addresses: readonly string[]): void {
    const named = addresses.map(address => new URL(address));
    // With TLS, the browser has checked the name against our certificate.
    const isEncrypted = "encrypted" in socket;
    const own = parse(`${isEncrypted ? "https" : "http"}://${headers.host}`);
    const name = own?.hostname.replace(/^\[|\]$|\.$/g, "") ?? "";
    const isOurs =
        isIP(name) !== 0 ||
        PRIVATE_NAME.test(name) ||
        name === hostname().toLowerCase() ||
        named.some(address => address.hostname === name);
    if (!isEncrypted && !isOurs)
        throw refusal(
            "class.foreign",
            msg("The class does not run under the name {name}.", { name }),
            msg("Use the address that your instructor gave you. An instructor can add a name with --address."),
        );
    const site = headers["sec-fetch-site"];
    const { origin } = headers;
    if (
        (site !== undefined && site !== "same-origin" && site !== "none") ||
        (origin !== undefined && origin !== own?.origin && !named.some(address => address.origin === origin))
    )
        throw refusal(
            "class.foreign",
            msg("Only the class's own pages can use the class server."),
            msg(
                "Use the address that your instructor gave you. Behind a proxy, an instructor names it with --address.",
            ),
        );
}
