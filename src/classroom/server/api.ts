/** Everything below /class/: authorizes a request by the route table, applies the limits, and calls its handler. */
import type { IncomingMessage, ServerResponse } from "node:http";
import { GIT_PATH } from "../../shared/domain/class-git";
import type { GitEndpoint } from "./projects/git-endpoint";
import { projectHandlers } from "./projects/project-handlers";
import { regradeHandlers } from "./projects/regrade-handlers";
import { teamHandlers } from "./projects/teams/team-handlers";
import { markingHandlers } from "./projects/marking-handlers";
import { DrydockError, messageOf } from "../../shared/errors";
import { msg } from "../../shared/i18n/message";
import { LIMITS } from "../api/limits";
import { REFUSALS, type Refusal, type RefusalCode } from "../api/refusals";
import type { Access } from "../api/route";
import { CLASS_HEADER, CLASS_PATH, routes, type RouteName } from "../api/routes";
import { boardHandlers } from "./board/board-handlers";
import { termHandlers } from "./board/term-handlers";
import { requireVisible } from "./board/viewer";
import type { Classes } from "./classes";
import type { Classroom } from "./classroom";
import { courseHandlers } from "./courses/course-handlers";
import { hasLeft } from "./data/students";
import type { Caller } from "./handlers";
import { messageHandlers } from "./help/message-handlers";
import { Allowances } from "./http/allowances";
import { staffOf, studentOf } from "./http/authorize";
import { bodySize, readBody } from "./http/body";
import { CodeQueue } from "./http/code-queue";
import { refuseForeign } from "./http/own-site";
import { sendJson } from "./http/respond";
import { joiningHandlers } from "./joining";
import type { LiveEndpoint } from "./live/endpoint";
import { liveHandlers } from "./live/live-handlers";
import { ltiHandlers } from "./lti/handlers";
import type { LtiService } from "./lti/service";
import { sendHealth } from "./operations/health";
import { idsIn, type Log, type LogFields } from "./operations/log";
import { StaffLoad } from "./operations/staff-load";
import { practiceHandlers } from "./practice/practice-handlers";
import { refusal } from "./refusal";
import { statisticsHandlers } from "./statistics/statistics-handlers";
import { studentHandlers } from "./student-handlers";
import { examHandlers } from "./exams/exam-handlers";

export interface ApiOptions {
    /** The addresses that the instructor named. */
    addresses: readonly string[];
    /** Default: `LIMITS.bodySeconds`. */
    bodySeconds?: number | undefined;
    tell(text: string): void;
    log: Log;
    lti: LtiService;
    live: LiveEndpoint;
    git: GitEndpoint;
}

const handlers = {
    ...joiningHandlers,
    ...studentHandlers,
    ...boardHandlers,
    ...termHandlers,
    ...courseHandlers,
    ...examHandlers,
    ...messageHandlers,
    ...statisticsHandlers,
    ...practiceHandlers,
    ...projectHandlers,
    ...markingHandlers,
    ...regradeHandlers,
    ...teamHandlers,
};

/** A refused body up to this size is read and dropped: closing during the upload would hide the refusal from a browser. */
const DRAINED_BYTES = 4 * LIMITS.saveBytes;

interface Exchange {
    request: IncomingMessage;
    response: ServerResponse;
    /** For the log; filled in as the request is understood. */
    entry: LogFields;
}

interface Routed extends Exchange {
    name: RouteName;
    room: Classroom;
    credential: string;
}

/** A pipelined response never closes if its connection does before its turn. */
function whenClosed({ request, response }: Omit<Exchange, "entry">, listener: () => void): void {
    const end = () => {
        response.off("close", end);
        request.socket.off("close", end);
        listener();
    };
    response.on("close", end);
    request.socket.on("close", end);
}

export class ClassApi {
    readonly #allowances = new Allowances();
    readonly #staffLoad = new StaffLoad();
    readonly #codes = new CodeQueue();
    readonly #bodyMs: number;
    /** The table's types tie each handler to its route; a lookup by a name from the network cannot keep that tie. */
    readonly #handlers: Record<RouteName, (request: never, caller: never) => unknown>;

    constructor(
        private readonly classes: Classes,
        private readonly options: ApiOptions,
    ) {
        this.#handlers = { ...handlers, ...ltiHandlers(options.lti), ...liveHandlers(options.live) };
        this.#bodyMs = (options.bodySeconds ?? LIMITS.bodySeconds) * 1_000;
    }

    /** Never rejects. */
    async handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
        response.setHeader("Cache-Control", "no-store");
        response.setHeader("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'; sandbox");
        const entry: LogFields = {};
        try {
            const result = await this.#route({ request, response, entry });
            // a class's pages send dozens of requests a second
            if (entry.route !== undefined && entry.by !== "student") this.options.log("request", entry);
            if (result !== undefined) sendJson(response, 200, result);
        } catch (thrown) {
            this.#refuse({ request, response, entry }, thrown);
        }
    }

    close(): void {
        this.#codes.close();
    }

    async #route(exchange: Exchange): Promise<unknown> {
        const { request, response, entry } = exchange;
        const { classes } = this;
        const [path = "", query] = request.url!.slice(`/${CLASS_PATH}`.length).split("?", 2);
        // a monitor may use any host name
        if (path === "health" && ["GET", "HEAD"].includes(request.method!)) return sendHealth(classes, response);
        refuseForeign(request, this.options.addresses);
        if (request.url!.startsWith(`/${GIT_PATH}`)) return this.options.git.handle(request, response);
        if (path === "about" && request.method === "GET")
            return (classes.byId(new URLSearchParams(query).get("class") ?? "") ?? classes.main).about();
        if (!Object.hasOwn(routes, path) || request.method !== "POST")
            throw refusal("class.not-found", msg("The class server has no such route."), msg("Reload the page."));
        const name = (entry.route = path as RouteName);
        const named = classes.byId(String(request.headers[CLASS_HEADER]));
        if (!named)
            throw refusal(
                "class.other-class",
                msg("Another class now runs at this address: {title}.", { title: classes.main.about().title }),
                msg("Reload the page to join it, or wait until your own class is back."),
            );
        const credential = /^Bearer (\S+)$/.exec(request.headers.authorization ?? "")?.[1] ?? "";
        // a further gateway knows only the main class
        const room = name === "sandboxOwner" ? (classes.byToken(credential) ?? named) : named;
        entry.class = room.id;
        const routed = { ...exchange, name, room, credential };
        if (routes[name].access === "anyone") return this.#asAnyone(routed);
        return routes[name].access === "student" ? this.#asStudent(routed) : this.#asStaff(routed);
    }

    async #asAnyone({ name, room, request }: Routed): Promise<unknown> {
        bodySize(request, LIMITS.joinBytes);
        const body = await readBody(request, routes[name].request, this.#bodyMs);
        return (await this.#codes.turn(request.socket)) ? this.#call(name, body, { room }) : undefined;
    }

    async #asStudent({ name, room, credential: token, request, response, entry }: Routed): Promise<unknown> {
        const { id } = studentOf(room, token);
        Object.assign(entry, { by: "student", student: id });
        // a further gateway takes any other code for an outage, and would leave the connection open
        if (name === "sandboxOwner" && hasLeft(room.db, id))
            throw refusal(
                "class.signed-out",
                msg("You are no longer enrolled in this course."),
                msg("Work in this tab."),
            );
        const size = bodySize(
            request,
            ["save", "recording", "practice"].includes(name) ? LIMITS.saveBytes : LIMITS.requestBytes,
        );
        const release = this.#allowances.admit(`${room.id} ${id}`, size, room.now());
        // A client that does not read its response would hold it in memory.
        const timer = setTimeout(() => request.socket.destroy(), 2 * LIMITS.bodySeconds * 1_000).unref();
        whenClosed({ request, response }, () => {
            clearTimeout(timer);
            release();
        });

        const body = await readBody(request, routes[name].request, this.#bodyMs);
        // The instructor may have reset or deleted the student while the body arrived, or may before the write.
        const student = studentOf(room, token, id);
        const write = <T>(change: () => T): Promise<T> =>
            room.db.write(() => {
                studentOf(room, token, id);
                return change();
            });
        return this.#call(name, body, { room, student, token, write });
    }

    async #asStaff(routed: Routed): Promise<unknown> {
        const { name, room, credential: secret, request, entry } = routed;
        const { id, role } = staffOf(room, secret, "staff");
        Object.assign(entry, id === null ? { by: "operator" } : { by: role, staff: id });
        staffOf(room, secret, routes[name].access);
        const size = bodySize(request, name === "board/publish-course" ? LIMITS.courseBytes : LIMITS.requestBytes);
        // the memory is the operator's own, and feeds have their own limit
        if (id === null || name === "board/feed") return this.#serveStaff(routed);
        const release = this.#staffLoad.admit(`${room.id} ${id}`, name, size, room.now());
        const closed = new Promise<void>(resolve => whenClosed(routed, resolve));
        const result = this.#serveStaff(routed);
        // a handler keeps running after its caller has gone
        void Promise.allSettled([result, closed]).then(release);
        return result;
    }

    async #serveStaff({ name, room, credential: secret, request, response, entry }: Routed): Promise<unknown> {
        const body: object = await readBody(request, routes[name].request, this.#bodyMs);
        Object.assign(entry, idsIn(body));
        // The link may have been revoked while the body arrived.
        const staff = staffOf(room, secret, routes[name].access);
        if ("student" in body && typeof body.student === "number") requireVisible(room.db, staff, body.student);
        return this.#call(name, body, { room, response, staff, secret });
    }

    #call(name: RouteName, request: unknown, caller: Caller<Access>): unknown {
        return this.#handlers[name](request as never, caller as never);
    }

    #refuse({ request, response, entry }: Exchange, thrown: unknown): void {
        const isRefusal = thrown instanceof DrydockError && Object.hasOwn(REFUSALS, thrown.code);
        if (!isRefusal) this.options.tell(`${JSON.stringify(request.url)} failed: ${messageOf(thrown)}`);
        if (response.headersSent) return void response.destroy();
        const { code, message, advice, texts } = isRefusal
            ? thrown
            : refusal("class.failed", msg("The class server failed."), msg("Its terminal says why. Try again."));
        const status = REFUSALS[code as RefusalCode];
        this.options.log("refused", { ...entry, status, code });
        if (status === 429 || status === 503) response.setHeader("Retry-After", "1");
        if (!request.complete) {
            const { "content-length": size = "0", "transfer-encoding": chunked } = request.headers;
            if (code === "class.too-slow" || chunked || Number(size) > DRAINED_BYTES) {
                response.setHeader("Connection", "close");
            } else {
                const timer = setTimeout(() => request.socket.destroy(), this.#bodyMs).unref();
                request.once("end", () => clearTimeout(timer)).resume();
            }
        }
        const access = routes[entry.route as RouteName]?.access ?? "anyone";
        const isForStudent = access === "anyone" || access === "student";
        sendJson(response, status, { code, message, advice, ...(isForStudent && { texts }) } satisfies Refusal);
    }
}
