/** Lets a project's guest reach its repository on the class server. The guest never sees their token. */
import { GIT_HOST, GIT_PATH } from "../../shared/domain/class-git";
import type { Internet } from "./internet";

export interface ClassGit {
    /** The class server's address, ending in a slash. */
    site: string;
    token: string;
    send(request: Request): Promise<Response>;
}

const PASSED_ON = ["content-type", "content-encoding", "git-protocol"];

/** Nothing else may be reached with the student's token. */
const OF_GIT = /^\/([@a-z0-9/-]+)\.git\/(?:info\/refs|git-(?:upload|receive)-pack)$/;

const refused = (text: string, status: number): Response =>
    new Response(`${text}\n`, { status, headers: { "content-type": "text/plain" } });

/** `signedIn` returns undefined outside a class. `repository`: the id of the project that the guest belongs to, if any. */
export const withClassGit =
    (internet: Internet, signedIn: () => ClassGit | undefined, repository: () => string | undefined): Internet =>
    async (request, tell) => {
        const { hostname, pathname, search } = new URL(request.url);
        if (hostname !== GIT_HOST) return internet(request, tell);
        const git = signedIn();
        if (!git) return refused("Join your class first: this repository is on its server.", 403);
        const asked = OF_GIT.exec(pathname)?.[1];
        if (asked === undefined)
            return refused("There is no such repository. Copy its address from the project's page.", 404);
        if (asked !== repository())
            return refused(
                "Open this repository's project first. No other lesson can reach it, nor can an imported copy of the course.",
                403,
            );
        const { method, signal } = request;
        const headers = new Headers([...request.headers].filter(([name]) => PASSED_ON.includes(name)));
        headers.set("authorization", `Bearer ${git.token}`);
        const body = method === "POST" ? await request.blob() : null;
        const response = await git.send(
            new Request(git.site + GIT_PATH + pathname.slice(1) + search, { method, headers, body, signal }),
        );
        // git would ask for a password
        const status = response.status === 401 ? 403 : response.status;
        return new Response(response.body, {
            status,
            headers: { "content-type": response.headers.get("content-type") ?? "text/plain" },
        });
    };
