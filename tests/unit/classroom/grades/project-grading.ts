/** Runs `grades` on a project. The machine is faked: the hidden item passes if the Dockerfile names a user. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer, type AddressInfo } from "node:net";
import { join } from "node:path";
import { zipSync } from "fflate";
import { onTestFinished, vi } from "vitest";
import { grades } from "../../../../src/cli/commands/grades";
import { encodeText } from "../../../../src/shared/bytes/bytes";
import { projectSources, rightFiles, writeFiles } from "../../../class/project-course";
import { temporaryFolder } from "../server/test-class";

export type Files = Record<string, string | Uint8Array>;
export const asRoot = { ...rightFiles, Dockerfile: "FROM busybox\n" };

export const below = (prefix: string, files: Files): Files =>
    Object.fromEntries(Object.entries(files).map(([path, content]) => [prefix + path, content]));
export const zip = (files: Files): Uint8Array =>
    zipSync(
        Object.fromEntries(
            Object.entries(files).map(([path, content]) => [
                path,
                typeof content === "string" ? encodeText(content) : content,
            ]),
        ),
    );

export async function grade(source: string, output = temporaryFolder(), ...flags: string[]) {
    const log = vi.spyOn(console, "log").mockImplementation(() => undefined);
    const error = vi.spyOn(console, "error").mockImplementation(() => undefined);
    try {
        const course = flags.includes("--course") ? [] : ["--course", writeFiles(temporaryFolder(), projectSources)];
        const status = await grades.run([
            source,
            ...course,
            "--lesson",
            "work/site",
            "--json",
            "--output",
            output,
            ...flags,
        ]);
        const { students, ...printed } = JSON.parse(log.mock.calls[0]![0]) as {
            ignored: string[];
            uncounted: string[];
            students: {
                id: string;
                notes: string[];
                name: string;
                total: number | null;
                marks: { points: number; label: string; commit?: string }[];
                problems: string[];
                flags: string[];
            }[];
        };
        return {
            ...printed,
            status,
            students,
            points: Object.fromEntries(students.map(({ name, marks }) => [name, marks[0]?.points])),
        };
    } finally {
        log.mockRestore();
        error.mockRestore();
    }
}

/** Resolves to the start of an address, to which the path of the repository's .git is added. */
export async function serveGit(repository: string): Promise<string> {
    const server = createServer(socket => {
        const daemon = spawn("git", [
            "daemon",
            "--inetd",
            "--export-all",
            "--log-destination=none",
            join(repository, ".git"),
        ]);
        socket.on("error", () => daemon.kill()).pipe(daemon.stdin.on("error", () => socket.destroy()));
        daemon.stdout.pipe(socket);
    }).listen(0, "127.0.0.1");
    onTestFinished(() => void server.close());
    await once(server, "listening");
    return `git://127.0.0.1:${(server.address() as AddressInfo).port}`;
}
