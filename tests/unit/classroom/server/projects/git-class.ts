/** For the tests of the git server: what git prints, the disk, and pushes that a test sends in pieces. */
import { execFile, execFileSync } from "node:child_process";
import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { onTestFinished } from "vitest";
import { LIMITS } from "../../../../../src/classroom/api/limits";
import { ISOLATED } from "../../../../../src/classroom/git/run-git";
import { packet } from "../../../../../src/classroom/server/projects/git/protocol";
import { laptopRemote } from "../../../../../src/shared/domain/class-git";
import { git, PROJECT } from "../../../../class/project-course";
import type { Joined } from "../../../../class/students";
import type { TestClass } from "../test-class";
import { mark, runTests } from "./project-class";

export function lowerLimit(name: keyof typeof LIMITS, value: number): number {
    const usual = LIMITS[name];
    Object.assign(LIMITS, { [name]: value });
    onTestFinished(() => void Object.assign(LIMITS, { [name]: usual }));
    return value;
}

/** The bytes that the file system has allocated to the database and to git's cache. */
export function diskOf({ data, classes }: TestClass): number {
    classes.main.db.checkpoint();
    const paths = readdirSync(data, { recursive: true, encoding: "utf8" }).filter(path =>
        /^(class\.sqlite$|git-cache)/.test(path),
    );
    return paths.reduce((sum, path) => sum + statSync(join(data, path)).blocks * 512, 0);
}

/** Pushes, and resolves to the server's lines. */
export async function printed(cwd: string, refspec = "HEAD:main"): Promise<string[]> {
    const { stderr } = await promisify(execFile)("git", ["push", "--quiet", "origin", refspec], { cwd, env: ISOLATED });
    return [...stderr.matchAll(/^remote: (.*\S)/gm)].map(([, line]) => line!);
}

/** Makes the first team ready for release. */
export async function markFirstTeam({ instructor }: TestClass): Promise<void> {
    await runTests(instructor);
    await mark(instructor, { points: 20 });
}

/** What git would upload to push the last commit. */
export async function requestFor(cwd: string): Promise<Buffer> {
    const [before, after] = (await git(cwd, ["rev-parse", "HEAD~", "HEAD"])).split("\n") as [string, string];
    const input = `${after}\n^${before}\n`;
    const pack = execFileSync("git", ["pack-objects", "--revs", "--stdout", "-q"], { cwd, input, env: ISOLATED });
    const command = packet(`${before} ${after} refs/heads/main\0 report-status side-band-64k`);
    return Buffer.concat([command, Buffer.from("0000"), pack]);
}

export async function send(
    { url }: TestClass,
    { token }: Joined,
    action: string,
    body?: string | ReadableStream,
): Promise<string> {
    const headers = { authorization: `Bearer ${token}` };
    const init = { headers, ...(body !== undefined && { method: "POST", body, duplex: "half" }) };
    return (await fetch(`${laptopRemote(url, PROJECT)}/${action}`, init)).text();
}

/** Sends all but the last byte. The result sends that, and resolves to the response. */
export function beginUpload(room: TestClass, student: Joined, request: Buffer): () => Promise<string> {
    let upload!: ReadableStreamDefaultController<Uint8Array>;
    const body = new ReadableStream<Uint8Array>({ start: stream => void (upload = stream) });
    upload.enqueue(request.subarray(0, -1));
    const response = send(room, student, "git-receive-pack", body);
    return () => {
        upload.enqueue(request.subarray(-1));
        upload.close();
        return response;
    };
}
