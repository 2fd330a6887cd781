/** What the page answers in the name of a host that is not in it, in the form that each client shows to its user. */
import { howToGet } from "../../shared/domain/missing-image";
import { OciError } from "./hub/oci-error";
import { statusLine } from "./mirror/answers";

/** Where scripts come from that people pipe into a shell: setup_20.x of Node.js, get.helm.sh */
const SCRIPT = /^https?:\/\/(get|install|sh)\.|\/(setup|install|get)[^/]*$|\.sh$/i;

const NODESOURCE = "Node.js and npm are in an image of Docker Hub: begin the Dockerfile with FROM node:20-slim.";

function otherRegistryAdvice(hostname: string, pathname: string): string {
    const [, path, tag] = /^\/v2\/(.+)\/manifests\/([^/:]+)$/.exec(pathname) ?? [];
    if (path !== undefined) return howToGet(`${hostname}/${path}:${tag}`);
    return pathname === "/v2/" ? "Continue without a login: some images of other registries have stand-ins." : "";
}

/** `offer`: which hosts there are, in lines. */
export function absentHost({ method, url }: Pick<Request, "method" | "url">, offer: string): Response {
    const { hostname, origin, pathname } = new URL(url);
    const instead = hostname.includes("nodesource") ? NODESOURCE : undefined;
    // wget, git, pip and BuildKit show nothing but the status line
    const reason = `${hostname} is not in this sandbox, which has no internet`;
    if (pathname.startsWith("/v2/")) {
        // BuildKit says "not found" of a registry's every answer but a refusal
        const words = `${reason}.\n${instead ?? otherRegistryAdvice(hostname, pathname)}`.trim();
        return new OciError("DENIED", words, { reason: statusLine(words) }).response(method === "HEAD");
    }
    if (pathname.startsWith("/maven2/")) {
        // after a 404, Maven prints no status line and blames the POM
        const words =
            "This sandbox has no Maven repository. Turn on the mirror, or freeze the project with: drydock bundle add project";
        return new Response(method === "HEAD" ? null : `${words}\n`, { status: 424, statusText: words });
    }
    const words = `${hostname} is not available: this machine is not connected to the internet.\n${instead ?? offer}\n`;
    // `curl … | bash` would take the words for commands
    const body = SCRIPT.test(origin + pathname) ? `#!/bin/sh\ncat >&2 <<'END'\n${words}END\nexit 1\n` : words;
    return new Response(body, {
        status: 404,
        statusText: reason,
        headers: { "Content-Type": "text/plain; charset=utf-8" },
    });
}
