/** The key with which this server signs its messages to platforms. */
import { randomUUID } from "node:crypto";
import { calculateJwkThumbprint, exportJWK, generateKeyPair, SignJWT, type JWK, type JWTPayload } from "jose";

const alg = "RS256";

/** Seconds. A platform whose clock is behind ours would refuse a message from its future. */
const BACKDATED = 30;
const LIFETIME = 300;

export class ToolKey {
    readonly #private: JWK;

    /** `stored`: from `generate`. */
    constructor(stored: string) {
        this.#private = JSON.parse(stored) as JWK;
    }

    static async generate(): Promise<string> {
        const key = await exportJWK((await generateKeyPair(alg, { extractable: true })).privateKey);
        return JSON.stringify({ ...key, kid: await calculateJwkThumbprint(key) });
    }

    /** `kid`, `alg` and `use` are optional, but each is required by some platform. */
    keyset(): { keys: JWK[] } {
        const { kty, n, e, kid } = this.#private;
        return { keys: [{ kty, n, e, kid, alg, use: "sig" }] };
    }

    /** `now`: milliseconds since 1970. */
    sign(claims: JWTPayload, now: number): Promise<string> {
        const iat = Math.floor(now / 1_000) - BACKDATED;
        return new SignJWT({ ...claims, iat, exp: iat + LIFETIME, jti: randomUUID() })
            .setProtectedHeader({ alg, typ: "JWT", kid: this.#private.kid })
            .sign(this.#private);
    }
}
