/** git's own servers, for `startTestInternet`. ssh needs `// @debian openssh-server`. */
import { execFileSync, spawn } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import type { RequestListener } from "node:http";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import type { TestInternet } from "./namespaces";

/** One commit with these files, in `folder`. */
export function makeRepository(folder: string, files: Record<string, string>): void {
    mkdirSync(folder, { recursive: true });
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
    const commit = "git -c user.name=test -c user.email=test@example.org commit -qm first";
    execFileSync("sh", ["-ec", `git init -qb main; git add .; ${commit}`], { cwd: folder });
}

/** Smart HTTP for the repositories below `root`, with or without ".git" in the URL. */
export const gitOverHttp =
    (root: string): RequestListener =>
    (request, response) => {
        const { pathname, search } = new URL(request.url!, "http://git");
        const backend = spawn("git", ["http-backend"], {
            env: {
                PATH: process.env.PATH,
                GIT_PROJECT_ROOT: root,
                GIT_HTTP_EXPORT_ALL: "1",
                PATH_INFO: pathname.replace(".git/", "/"),
                QUERY_STRING: search.slice(1),
                REQUEST_METHOD: request.method,
                CONTENT_TYPE: request.headers["content-type"],
                HTTP_CONTENT_ENCODING: request.headers["content-encoding"],
                GIT_PROTOCOL: request.headers["git-protocol"] as string | undefined,
            },
        });
        request.pipe(backend.stdin).on("error", () => undefined); // it has refused the request, and says so below
        void buffer(backend.stdout).then(output => {
            const split = output.indexOf("\r\n\r\n");
            const head = output.subarray(0, split).toString();
            const type = /^Content-Type: (.*)/m.exec(head)?.[1] ?? "text/plain";
            response.writeHead(Number(/^Status: (\d+)/m.exec(head)?.[1] ?? 200), { "Content-Type": type });
            response.end(output.subarray(split + 4));
        });
    };

/** Starts sshd, which runs only git's commands, in `root`. Resolves to the private key of the user root. */
export async function serveGitOverSsh(internet: TestInternet, root: string): Promise<string> {
    const [host, user] = [join(internet.folder, "host-key"), join(internet.folder, "user-key")];
    for (const file of [host, user]) execFileSync("ssh-keygen", ["-q", "-t", "ed25519", "-N", "", "-f", file]);
    const options = [
        ...[`AuthorizedKeysFile=${user}.pub`, "StrictModes=no", "PidFile=none", "LogLevel=ERROR"],
        `ForceCommand=cd ${root} && git-shell -c "$SSH_ORIGINAL_COMMAND"`,
    ].flatMap(option => ["-o", option]);
    const start = 'mount -t tmpfs tmpfs /run && mkdir /run/sshd && chmod 755 /run && exec /usr/sbin/sshd "$@"';
    await internet.serve(22, "sh", "-c", start, "sshd", "-D", "-e", "-f", "/dev/null", "-h", host, ...options);
    return readFileSync(user, "utf8");
}
