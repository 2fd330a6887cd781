/**
 * The OpenID Connect login that precedes each launch. Anyone can begin one, so the server stores nothing for it: the
 * `state` is signed instead. Its key lasts as long as the process, so nothing can be replayed after a restart.
 */
import { createHash, randomBytes } from "node:crypto";
import { jwtVerify, SignJWT } from "jose";
import type { Platform } from "../api/lti";
import { refusedLaunch } from "./launch";

export const LOGIN_MS = 600_000;

export interface Login {
    issuer: string;
    clientId: string;
    nonce: string;
    /** The platform's frame that stores values for tools. */
    storageFrame: string | undefined;
}

export interface BegunLogin extends Login {
    /** Stays in the browser, which later proves with it that it began this login. */
    verifier: string;
    /** Where the browser goes next. */
    url: string;
}

export const nonceOf = (verifier: string): string => createHash("sha256").update(verifier).digest("hex").slice(0, 32);

export class Logins {
    readonly #key = randomBytes(32);

    constructor(private readonly now: () => number) {}

    /** `request`: the platform's parameters. */
    async begin(platform: Platform, request: URLSearchParams, launchUrl: string): Promise<BegunLogin> {
        const { issuer, clientId } = platform;
        const verifier = randomBytes(16).toString("hex");
        const storageFrame = request.get("lti_storage_target")?.slice(0, 100);
        const login = { issuer, clientId, nonce: nonceOf(verifier), storageFrame };
        const state = await new SignJWT(login)
            .setProtectedHeader({ alg: "HS256" })
            .setExpirationTime(new Date(this.now() + LOGIN_MS))
            .sign(this.#key);
        const url = new URL(platform.authorizationUrl);
        const parameters = {
            scope: "openid",
            response_type: "id_token",
            response_mode: "form_post",
            prompt: "none",
            client_id: clientId,
            redirect_uri: launchUrl,
            login_hint: request.get("login_hint"),
            lti_message_hint: request.get("lti_message_hint"),
            nonce: login.nonce,
            state,
        };
        for (const [name, value] of Object.entries(parameters)) if (value !== null) url.searchParams.set(name, value);
        return { ...login, verifier, url: url.href };
    }

    /** Rejects with "lti.refused". */
    async read(state: string): Promise<Login> {
        try {
            const options = { algorithms: ["HS256"], currentDate: new Date(this.now()) };
            return (await jwtVerify<Login>(state, this.#key, options)).payload;
        } catch (thrown) {
            throw refusedLaunch("The login has expired, or did not begin at this server.", thrown);
        }
    }
}
