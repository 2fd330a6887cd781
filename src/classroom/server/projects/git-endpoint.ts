/** git's smart HTTP protocol, below /class/git/. A student reaches only their team's repository. Staff can read those of their students. */
import type { IncomingMessage, ServerResponse } from "node:http";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import type { ReadableStream as NodeStream } from "node:stream/web";
import { filesOf } from "../../../course/format/file-tree";
import { GIT_PATH } from "../../../shared/domain/class-git";
import type { Stop } from "../../../shared/async/lifetime";
import type { DrydockError } from "../../../shared/errors";
import { LIMITS } from "../../api/limits";
import { WAITING } from "../../api/waiting";
import { ISOLATED, startGit } from "../../git/run-git";
import { requireVisible } from "../board/viewer";
import type { Classes } from "../classes";
import type { Classroom } from "../classroom";
import { hasLeft, studentByGitPassword, studentByToken } from "../data/students";
import { Allowances } from "../http/allowances";
import { refusal } from "../refusal";
import { addRepository, repositoryOf } from "./data/repositories";
import { keysOf, teamOf, type Team } from "./data/teams";
import { serviceCommand } from "./git/bare-repository";
import { explain } from "./git/explain";
import { fatalError, gitResponse, isProbe, packet, pushResponse, rejection, withNotes } from "./git/protocol";
import { Bodies } from "./git/bodies";
import { seedFrom } from "./git/seed";

const ADDRESS =
    /^(?:~(?<classId>\w+)\/(?<member>\d{1,9})\/)?(?<lesson>[@a-z0-9/-]{1,200})\.git\/(?<action>info\/refs|git-(?:upload|receive)-pack)$/;

interface Caller {
    room: Classroom;
    /** For staff, the one whom the address names. */
    student: number;
    isStaff: boolean;
}

/** Whoever makes a response to it calls `release` when that is complete. */
interface Admitted extends Caller {
    request: Request;
    team: Team;
    repository: number;
    began: number;
    /** Throws if the caller may no longer use the repository. */
    authorize: () => void;
    release: Stop;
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

export class GitEndpoint {
    readonly #allowances = new Allowances();
    readonly #bodies = new Bodies();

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
            const { text, status } = this.#explain(request, thrown);
            if (status !== 401 && request.method === "POST" && request.url.endsWith("/git-receive-pack"))
                return gitResponse(fatalError(text), "receive-pack-result");
            return new Response(`${text}\n`, {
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
        const began = room.now();
        const release = this.#allowances.admit(`${room.id} ${isStaff ? "staff" : student}`, 0, began);
        try {
            const team = teamOf(room.db, { student, lesson: address.lesson! });
            const repository = await this.#repositoryOf(caller, team);
            // the instructor may move or reset the student while the request arrives or waits
            const authorize = (): void => {
                this.#callerOf(secretOf(request), address);
                if (repositoryOf(room.db, teamOf(room.db, { student, lesson: team.lesson })) !== repository)
                    throw refusal("class.outdated", "Your team has changed.", "Pull, and try again.");
            };
            const admitted = { ...caller, request, team, repository, began, authorize, release };
            return await (service === "receive-pack" && !isListing
                ? this.#push(admitted)
                : this.#read(admitted, service));
        } catch (thrown) {
            release();
            throw thrown;
        }
    }

    /** A listing of refs, or a fetch. */
    async #read(admitted: Admitted, service: string): Promise<Response> {
        const { room, student, request, repository, began, authorize, release } = admitted;
        const isListing = request.method === "GET";
        const listed =
            service === "receive-pack" ? room.repositories.pushes.announce(repository, student, began) : undefined;
        try {
            const folder = await room.repositories.open(repository);
            const input = await this.#bodies.read(request);
            authorize();
            const isVersion2 = service === "upload-pack" && request.headers.get("git-protocol") === "version=2";
            const command = serviceCommand(service, folder, ...(isListing ? ["--advertise-refs"] : []));
            const env = { ...ISOLATED, ...(isVersion2 && { GIT_PROTOCOL: "version=2" }) };
            const git = await startGit(command, { input, env, milliseconds: LIMITS.transferSeconds * 1_000 });
            git.stderr.resume();
            git.once("close", release);
            if (isListing && !isVersion2) git.stdout.unshift(`${packet(`# service=git-${service}\n`).toString()}0000`);
            return gitResponse(
                Readable.toWeb(git.stdout) as ReadableStream,
                `${service}-${isListing ? "advertisement" : "result"}`,
            );
        } finally {
            listed?.(room.now());
        }
    }

    /** The push is stored even if its client leaves while it waits. */
    async #push({ room, student, request, team, repository, began, authorize, release }: Admitted): Promise<Response> {
        const { repositories } = room;
        const pending = repositories.pushes.begin(repository, student, began);
        const upload = await this.#bodies.spool(request, repositories.spoolFile());
        const store = async (): Promise<Buffer> => {
            if (isProbe(upload.head)) return Buffer.alloc(0);
            pending.confirm();
            try {
                const push = { student, at: pending.at, upload, authorize };
                const { response, notes } = await repositories.receive(repository, push);
                for (const key of keysOf(team)) room.publishResult(key);
                return withNotes(upload.head, response, notes);
            } catch (thrown) {
                return rejection(upload.head, this.#explain(request, thrown).text);
            }
        };
        const stored = store().finally(() => {
            pending.end();
            release();
            return upload.discard();
        });
        return pushResponse(upload.head, stored);
    }

    #explain({ url }: Request, thrown: unknown): { text: string; status: number } {
        return explain(thrown, why =>
            this.tell(`${JSON.stringify(new URL(url).pathname)} failed: ${JSON.stringify(why)}`),
        );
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
