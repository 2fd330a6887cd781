/** git's smart HTTP protocol, below /class/git/. A student reaches only their team's repository. Staff can read those of their students. */
import type { IncomingMessage, ServerResponse } from "node:http";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import type { ReadableStream as NodeStream } from "node:stream/web";
import { promisify } from "node:util";
import { gunzip } from "node:zlib";
import { filesOf } from "../../../course/format/file-tree";
import { GIT_PATH } from "../../../shared/domain/class-git";
import { DrydockError, messageOf } from "../../../shared/errors";
import { LIMITS } from "../../api/limits";
import { WAITING } from "../../api/waiting";
import { REFUSALS, type RefusalCode } from "../../api/refusals";
import { ISOLATED, startGit } from "../../git/run-git";
import { requireVisible } from "../board/viewer";
import type { Classes } from "../classes";
import type { Classroom } from "../classroom";
import { hasLeft, studentByGitPassword, studentByToken } from "../data/students";
import { Allowances } from "../http/allowances";
import { refusal } from "../refusal";
import { addRepository, repositoryOf } from "./data/repositories";
import { keysOf, teamOf, type Team } from "./data/teams";
import { seedFrom, serviceCommand } from "./git-store";

const ADDRESS =
    /^(?:~(?<classId>\w+)\/(?<member>\d{1,9})\/)?(?<lesson>[@a-z0-9/-]{1,200})\.git\/(?<action>info\/refs|git-(?:upload|receive)-pack)$/;

/** For a request's body, and for a response. */
const TRANSFER_MILLISECONDS = 5 * 60_000;

interface Caller {
    room: Classroom;
    /** For staff, the one whom the address names. */
    student: number;
    isStaff: boolean;
}

const noRepository = (): DrydockError =>
    refusal("class.not-found", "There is no such repository.", "Copy its address from the project's page.");

function secretOf({ headers }: Request): string {
    const [, scheme, value = ""] = /^(Bearer|Basic) (\S+)$/i.exec(headers.get("authorization") ?? "") ?? [];
    return scheme?.toLowerCase() === "basic"
        ? Buffer.from(value, "base64")
              .toString()
              .replace(/^[^:]*:/, "")
        : value;
}

async function bodyOf({ body, headers }: Request, limit: number): Promise<Buffer> {
    const tooLarge = (): DrydockError =>
        refusal(
            "class.too-large",
            `A push can have at most ${LIMITS.pushBytes >> 20} MB.`,
            "Take large files out of the commits that you have not pushed.",
        );
    const chunks: Uint8Array[] = [];
    let size = 0;
    // an oversized body is read to its end, or git would report a broken connection instead
    const write = (chunk: Uint8Array): void => void ((size += chunk.byteLength) <= limit && chunks.push(chunk));
    await body
        ?.pipeTo(new WritableStream({ write }), { signal: AbortSignal.timeout(TRANSFER_MILLISECONDS) })
        .catch(() => {
            throw refusal("class.too-slow", "The request did not arrive in time.", "Check the network connection.");
        });
    if (size > limit) throw tooLarge();
    if (headers.get("content-encoding") !== "gzip") return Buffer.concat(chunks);
    return promisify(gunzip)(Buffer.concat(chunks), { maxOutputLength: limit }).catch(() => Promise.reject(tooLarge()));
}

const packet = (text: string): string => (Buffer.byteLength(text) + 4).toString(16).padStart(4, "0") + text;

const gitResponse = (body: Uint8Array<ArrayBuffer> | ReadableStream | string, type: string): Response =>
    new Response(body, { headers: { "content-type": `application/x-git-${type}` } });

export class GitEndpoint {
    readonly #allowances = new Allowances();

    constructor(
        private readonly classes: Classes,
        private readonly tell: (text: string) => void,
    ) {}

    /** Never rejects. */
    async handle(incoming: IncomingMessage, outgoing: ServerResponse): Promise<void> {
        const method = incoming.method === "POST" ? "POST" : "GET";
        const headers = Object.entries(incoming.headers).flatMap(([name, value]) =>
            name.startsWith(":") ? [] : [[name, String(value)] as [string, string]],
        );
        const body = method === "POST" ? (Readable.toWeb(incoming) as ReadableStream) : null;
        const init = { method, headers, body, duplex: "half" } as const;
        const response = await this.serve(new Request(`http://localhost${incoming.url!}`, init));
        outgoing.writeHead(response.status, {
            ...Object.fromEntries(response.headers),
            ...(!incoming.complete && { connection: "close" }),
        });
        await pipeline(Readable.fromWeb(response.body as NodeStream), outgoing).catch(() => outgoing.destroy());
    }

    /** Never rejects. git prints the text of a refusal. */
    async serve(request: Request): Promise<Response> {
        try {
            return await this.#serve(request);
        } catch (thrown) {
            if (!(thrown instanceof DrydockError) || !Object.hasOwn(REFUSALS, thrown.code)) {
                this.tell(
                    `${JSON.stringify(new URL(request.url).pathname)} failed: ${JSON.stringify(messageOf(thrown))}`,
                );
                return new Response("The class server failed. Its terminal says why.\n", { status: 500 });
            }
            const text = `${thrown.message} ${thrown.advice}\n`;
            const status = REFUSALS[thrown.code as RefusalCode];
            // of a failed push, git shows nothing but the protocol's own error channel
            if (status !== 401 && request.method === "POST" && request.url.endsWith("/git-receive-pack"))
                return gitResponse(`${packet(`\x03${text}`)}0000`, "receive-pack-result");
            return new Response(text, {
                status,
                headers:
                    status === 401 && !request.headers.has("sec-fetch-site")
                        ? { "www-authenticate": 'Basic realm="Drydock"' }
                        : {},
            });
        }
    }

    async #serve(request: Request): Promise<Response> {
        const { pathname, searchParams } = new URL(request.url);
        const address = ADDRESS.exec(pathname.slice(GIT_PATH.length + 1).replace("%40", "@"))?.groups;
        if (!address) throw noRepository();
        const isListing = address.action === "info/refs";
        const service = (isListing ? searchParams.get("service") : address.action)?.slice("git-".length);
        const caller = this.#callerOf(secretOf(request), address);
        const { room, student, isStaff } = caller;
        if ((service !== "upload-pack" && service !== "receive-pack") || isListing !== (request.method === "GET"))
            throw noRepository();
        if (isStaff && service === "receive-pack")
            throw refusal(
                "class.forbidden",
                "Staff cannot push to a student's repository.",
                "Write a comment under Marking.",
            );
        const isPush = !isListing && service === "receive-pack";
        const limit = isListing ? 0 : isPush ? LIMITS.pushBytes : LIMITS.saveBytes;
        const size = Math.min(limit, Number(request.headers.get("content-length") ?? limit) || limit);
        const release = this.#allowances.admit(`${room.id} ${isStaff ? "staff" : student}`, size, room.now());
        let ended: Promise<unknown> = Promise.resolve();
        try {
            const input = await bodyOf(request, size);
            const at = room.now();
            // the instructor may have moved or reset the student while the body arrived
            this.#callerOf(secretOf(request), address);
            const team = teamOf(room.db, { student, lesson: address.lesson! });
            const repository = await this.#repositoryOf(caller, team);
            if (isPush) {
                // before a large push, git sends an empty one to try the password
                const output =
                    input.toString("latin1", 0, 5) === "0000"
                        ? Buffer.alloc(0)
                        : await room.repositories.receive(repository, { student, at, request: input });
                for (const key of keysOf(team)) room.publishResult(key);
                return gitResponse(new Uint8Array(output), "receive-pack-result");
            }
            const isVersion2 = service === "upload-pack" && request.headers.get("git-protocol") === "version=2";
            const command = serviceCommand(
                service,
                await room.repositories.open(repository),
                ...(isListing ? ["--advertise-refs"] : []),
            );
            const env = { ...ISOLATED, ...(isVersion2 && { GIT_PROTOCOL: "version=2" }) };
            const git = await startGit(command, { input, env, milliseconds: TRANSFER_MILLISECONDS });
            git.stderr.resume();
            ended = new Promise(resolve => git.once("close", resolve));
            if (isListing && !isVersion2) git.stdout.unshift(`${packet(`# service=git-${service}\n`)}0000`);
            return gitResponse(
                Readable.toWeb(git.stdout) as ReadableStream,
                `${service}-${isListing ? "advertisement" : "result"}`,
            );
        } finally {
            void ended.then(release);
        }
    }

    #callerOf(secret: string, { classId, member }: Partial<Record<string, string>>): Caller {
        const named = this.classes.byId(classId ?? "");
        const staff = named?.staffOf(secret);
        if (named && staff) {
            requireVisible(named.db, staff, Number(member));
            return { room: named, student: Number(member), isStaff: true };
        }
        for (const room of classId === undefined ? this.classes.all() : []) {
            const student = studentByToken(room.db, secret) ?? studentByGitPassword(room.db, secret);
            if (student && !hasLeft(room.db, student.id)) return { room, student: student.id, isStaff: false };
        }
        throw refusal(
            "class.signed-out",
            "This password opens no repository.",
            "Create a new one on the project's page.",
        );
    }

    /** A student's first request creates it. */
    async #repositoryOf({ room: { db, catalog }, isStaff }: Caller, team: Team): Promise<number> {
        const existing = repositoryOf(db, team);
        if (existing !== undefined) return existing;
        const project = !isStaff && catalog.current(team.lesson)?.project && (await catalog.example(team.lesson));
        if (!project) throw noRepository();
        if (team.waitsFor)
            throw refusal("class.forbidden", WAITING[team.waitsFor].message, WAITING[team.waitsFor].advice);
        return db.write(() => addRepository(db, team, seedFrom(filesOf(project.start))));
    }
}
