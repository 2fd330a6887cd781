/** The server as an LTI tool: everything below /lti/. Unlike /class/, it takes requests from other sites' pages. */
import type { IncomingMessage, ServerResponse } from "node:http";
import { DrydockError, messageOf } from "../../../shared/errors";
import { LIMITS } from "../../api/limits";
import { LTI_PATH } from "../../api/lti";
import { REFUSALS } from "../../api/refusals";
import type { Classes } from "../classes";
import { receive } from "../http/body";
import { sendJson } from "../http/respond";
import { refusal } from "../refusal";
import { Courses } from "./courses";
import { Entrance } from "./launch/entrance";
import { Handshake } from "./launch/handshake";
import { sendPage, type Page } from "./pages/document";
import { errorPage, registeredPage } from "./pages/pages";
import { Platforms } from "./platforms";

/** Any other error is the platform's. */
const STATUS: Record<string, number> = { ...REFUSALS, "lti.refused": 403, "lti.unregistered": 403 };

async function readForm(request: IncomingMessage): Promise<URLSearchParams> {
    if (!(Number(request.headers["content-length"]) <= LIMITS.requestBytes))
        throw refusal(
            "class.too-large",
            `The request needs a Content-Length of at most ${LIMITS.requestBytes} bytes.`,
            "Tell the LMS's administrator.",
        );
    return new URLSearchParams((await receive(request, LIMITS.bodySeconds * 1_000)).toString());
}

export class LtiService {
    readonly platforms: Platforms;
    readonly courses: Courses;
    readonly #handshake: Handshake;
    readonly #entrance: Entrance;
    readonly #stopping = new AbortController();

    constructor(
        private readonly classes: Classes,
        /** The one address that platforms know, ending in a slash. */
        readonly site: () => string,
        private readonly tell: (text: string) => void,
    ) {
        this.platforms = new Platforms(classes.main.db, () => classes.main.now(), this.#stopping.signal);
        this.courses = new Courses(classes, this.platforms, tell);
        this.#handshake = new Handshake(this.platforms);
        this.#entrance = new Entrance(this.platforms, this.courses);
    }

    /** Once the server listens: a platform fetches our keyset before it grants a token. */
    start(): void {
        this.courses.start();
    }

    async close(): Promise<void> {
        this.#stopping.abort();
        await this.courses.stopped();
    }

    /** Never rejects. */
    async handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
        response.setHeader("Cache-Control", "no-store");
        const { pathname, searchParams } = new URL(request.url!, "http://localhost");
        const route = `${request.method} ${pathname.slice(`/${LTI_PATH}`.length)}`;
        try {
            if (route === "GET jwks") return sendJson(response, 200, (await this.platforms.key()).keyset());
            const fields = request.method === "POST" ? await readForm(request) : searchParams;
            sendPage(response, 200, await this.#page(route, fields, request));
        } catch (thrown) {
            const isKnown = thrown instanceof DrydockError;
            if (!isKnown) this.tell(`${JSON.stringify(pathname)} failed: ${messageOf(thrown)}`);
            const error = isKnown ? thrown : refusal("class.failed", "The class server failed.", "Its log says why.");
            this.classes.main.log("lti-refused", { route: route.slice(0, 20), code: error.code });
            if (!request.complete) response.setHeader("Connection", "close");
            sendPage(response, STATUS[error.code] ?? 502, errorPage(error));
        }
    }

    async #page(route: string, fields: URLSearchParams, { headers }: IncomingMessage): Promise<Page> {
        const site = this.site();
        // Otherwise another site could post its owner's code, and sign its visitor in as them.
        if (["POST confirm", "POST open", "POST pick"].includes(route) && headers.origin !== new URL(site).origin)
            throw refusal(
                "class.foreign",
                `Only a page of ${site} can continue a launch.`,
                "Open the link in your LMS again. Behind a proxy, the server's operator sets the address with --address.",
            );
        switch (route) {
            case "GET login":
            case "POST login":
                return this.#handshake.login(fields, site);
            case "POST launch":
                return this.#handshake.launch(fields);
            case "POST confirm":
                return this.#entrance.admit(this.#handshake.confirm(fields), site);
            case "POST open":
                return this.#entrance.open(fields, site);
            case "POST pick":
                return this.#entrance.pick(fields, site);
            case "GET register":
                return this.#register(fields, site);
            default:
                throw refusal("class.not-found", "This address works only from an LMS.", "Open the link in your LMS.");
        }
    }

    async #register(fields: URLSearchParams, site: string): Promise<Page> {
        const configurationUrl = fields.get("openid_configuration");
        if (configurationUrl === null)
            throw refusal(
                "class.bad-request",
                "This is a registration URL for an LMS.",
                "Paste it into the LMS's form for dynamic registration.",
            );
        const request = { site, configurationUrl, token: fields.get("registration_token") };
        const { name } = await this.platforms.register(fields.get("invitation") ?? "", request);
        this.tell(`The LMS at ${name} has registered.`);
        return registeredPage();
    }
}
