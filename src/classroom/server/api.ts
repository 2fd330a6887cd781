/** Everything below /class/: authorizes a request by the route table, applies the limits, and calls its handler. */
import type { IncomingMessage, ServerResponse } from "node:http";
import { DrydockError, messageOf } from "../../shared/errors";
import { LIMITS } from "../api/limits";
import { REFUSALS, type RefusalCode } from "../api/refusals";
import { CLASS_HEADER, CLASS_PATH, routes, type Access, type RouteName } from "../api/routes";
import { boardHandlers } from "./board/board-handlers";
import type { Classroom } from "./classroom";
import { isInstructorSecret } from "./data/settings";
import { studentByToken, type Student } from "./data/students";
import type { Caller } from "./handlers";
import { Allowances } from "./http/allowances";
import { bodySize, readBody } from "./http/body";
import { CodeQueue } from "./http/code-queue";
import { refuseForeign } from "./http/own-site";
import { sendJson } from "./http/respond";
import { joiningHandlers } from "./joining";
import { refusal } from "./refusal";
import { studentHandlers } from "./student-handlers";

export interface ApiOptions {
    /** The addresses that the instructor named. */
    addresses: readonly string[];
    /** Default: `LIMITS.bodySeconds`. */
    bodySeconds?: number | undefined;
    tell(text: string): void;
}

/** The table's types tie each handler to its route; a lookup by a name from the network cannot keep that tie. */
const handlers = { ...joiningHandlers, ...studentHandlers, ...boardHandlers } as Record<
    RouteName,
    (request: never, caller: never) => unknown
>;

const call = (name: RouteName, request: unknown, caller: Caller<Access>): unknown =>
    handlers[name](request as never, caller as never);

/** A refused body up to this size is read and dropped: closing during the upload would hide the refusal from a browser. */
const DRAINED_BYTES = 4 * LIMITS.saveBytes;

export class ClassApi {
    readonly #allowances = new Allowances();
    readonly #codes = new CodeQueue();
    readonly #bodyMs: number;

    constructor(
        private readonly room: Classroom,
        private readonly options: ApiOptions,
    ) {
        this.#bodyMs = (options.bodySeconds ?? LIMITS.bodySeconds) * 1_000;
    }

    /** Never rejects. */
    async handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
        response.setHeader("Cache-Control", "no-store");
        response.setHeader("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'; sandbox");
        try {
            const result = await this.#route(request, response);
            if (result !== undefined) sendJson(response, 200, result);
        } catch (thrown) {
            this.#refuse(request, response, thrown);
        }
    }

    close(): void {
        this.#codes.close();
    }

    async #route(request: IncomingMessage, response: ServerResponse): Promise<unknown> {
        refuseForeign(request, this.options.addresses);
        const path = request.url!.split("?", 1)[0]!.slice(`/${CLASS_PATH}`.length);
        const about = this.room.about();
        if (path === "about" && request.method === "GET") return about;
        if (!Object.hasOwn(routes, path) || request.method !== "POST")
            throw refusal("class.not-found", "The class server has no such route.", "Reload the page.");
        if (request.headers[CLASS_HEADER] !== about.id)
            throw refusal(
                "class.other-class",
                `Another class now runs at this address: ${about.title}.`,
                "Reload the page to join it, or wait until your own class is back.",
            );
        const name = path as RouteName;
        const credential = /^Bearer (\S+)$/.exec(request.headers.authorization ?? "")?.[1] ?? "";
        switch (routes[name].access) {
            case "anyone":
                return this.#asAnyone(name, request);
            case "student":
                return this.#asStudent(name, credential, request, response);
            case "instructor":
                return this.#asInstructor(name, credential, request, response);
        }
    }

    async #asAnyone(name: RouteName, request: IncomingMessage): Promise<unknown> {
        bodySize(request, LIMITS.joinBytes);
        const body = await readBody(request, routes[name].request, this.#bodyMs);
        return (await this.#codes.turn(request.socket)) ? call(name, body, { room: this.room }) : undefined;
    }

    async #asStudent(
        name: RouteName,
        token: string,
        request: IncomingMessage,
        response: ServerResponse,
    ): Promise<unknown> {
        const { room } = this;
        const { id } = this.#studentOf(token);
        const size = bodySize(
            request,
            name === "save" || name === "recording" ? LIMITS.saveBytes : LIMITS.requestBytes,
        );
        const release = this.#allowances.admit(id, size, room.now());
        // A client that does not read its response would hold it in memory.
        const timer = setTimeout(() => request.socket.destroy(), 2 * LIMITS.bodySeconds * 1_000).unref();
        // A pipelined response never closes if its connection does before its turn.
        const end = () => {
            clearTimeout(timer);
            response.off("close", end);
            request.socket.off("close", end);
            release();
        };
        response.on("close", end);
        request.socket.on("close", end);

        const body = await readBody(request, routes[name].request, this.#bodyMs);
        // The instructor may have reset or deleted the student while the body arrived, or may before the write.
        const student = this.#studentOf(token, id);
        const write = <T>(change: () => T): Promise<T> =>
            room.db.write(() => {
                this.#studentOf(token, id);
                return change();
            });
        return call(name, body, { room, student, token, write });
    }

    async #asInstructor(
        name: RouteName,
        secret: string,
        request: IncomingMessage,
        response: ServerResponse,
    ): Promise<unknown> {
        const { room } = this;
        if (!isInstructorSecret(room.db, secret))
            throw refusal(
                "class.signed-out",
                "This link does not open the board of this class.",
                "Use the instructor's link that `drydock class` printed when it started.",
            );
        bodySize(request, LIMITS.requestBytes);
        return call(name, await readBody(request, routes[name].request, this.#bodyMs), { room, response });
    }

    #studentOf(token: string, expected?: number): Student {
        const student = studentByToken(this.room.db, token);
        if (student && (expected === undefined || student.id === expected)) return student;
        throw refusal(
            "class.signed-out",
            "This browser is no longer signed in to the class.",
            "Enter your personal code, or ask your instructor for a new one.",
        );
    }

    #refuse(request: IncomingMessage, response: ServerResponse, thrown: unknown): void {
        const isRefusal = thrown instanceof DrydockError && Object.hasOwn(REFUSALS, thrown.code);
        if (!isRefusal) this.options.tell(`${JSON.stringify(request.url)} failed: ${messageOf(thrown)}`);
        if (response.headersSent) return void response.destroy();
        const { code, message, advice } = isRefusal
            ? thrown
            : refusal("class.failed", "The class server failed.", "Its terminal says why. Try again.");
        const status = REFUSALS[code as RefusalCode];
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
        sendJson(response, status, { code, message, advice });
    }
}
