/** Lets a guest reach the student's repositories on the class server. The guest never sees their token. */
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
const OF_GIT = /^\/[@a-z0-9/-]+\.git\/(info\/refs|git-(upload|receive)-pack)$/;

const refused = (text: string, status: number): Response =>
    new Response(`${text}\n`, { status, headers: { "content-type": "text/plain" } });

/** `signedIn` returns undefined outside a class. */
export const withClassGit =
    (internet: Internet, signedIn: () => ClassGit | undefined): Internet =>
    async (request, tell) => {
        const { hostname, pathname, search } = new URL(request.url);
        if (hostname !== GIT_HOST) return internet(request, tell);
        const git = signedIn();
        if (!git) return refused("Join your class first: this repository is on its server.", 403);
        if (!OF_GIT.test(pathname))
            return refused("There is no such repository. Copy its address from the project's page.", 404);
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
