/** What the page answers in the name of a host that is not in it, in the form that each client shows to its user. */
import { OciError } from "./hub/oci-error";

/** Where scripts come from that people pipe into a shell: setup_20.x of Node.js, get.helm.sh */
const SCRIPT = /^https?:\/\/(get|install|sh)\.|\/(setup|install|get)[^/]*$|\.sh$/i;

const NODESOURCE = "Node.js and npm are in an image of Docker Hub: begin the Dockerfile with FROM node:20-slim.";

/** The engine does not say whether FROM, `COPY --from` or a pull asks. */
function otherRegistryAdvice(pathname: string): string {
    const name = /([^/]+)\/(?:manifests|blobs)\//.exec(pathname)?.[1];
    if (name === undefined) return "Continue without a login: some images of other registries have stand-ins.";
    return `Run this one on your own computer, or start from an image that is here and install ${name} with apt-get, pip or npm.`;
}

/** `offer`: which hosts there are, in lines. */
export function absentHost({ method, url }: Pick<Request, "method" | "url">, offer: string): Response {
    const { hostname, origin, pathname } = new URL(url);
    const instead = hostname.includes("nodesource") ? NODESOURCE : undefined;
    // wget, git, pip and BuildKit show nothing but the status line
    const reason = `${hostname} is not in this sandbox, which has no internet`;
    if (pathname.startsWith("/v2/")) {
        // BuildKit says "not found" of a registry's every answer but a refusal
        const words = `${reason}. ${instead ?? otherRegistryAdvice(pathname)}`;
        return new OciError("DENIED", words, { reason: words }).response(method === "HEAD");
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
