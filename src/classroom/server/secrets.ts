/** Makes and hashes the secrets of a class. All of them are random, so a fast hash is enough. */
import { createHash, randomBytes } from "node:crypto";
import { codeFrom, PERSONAL_CODE_LENGTH } from "../api/codes";

export const hashOf = (content: string | Uint8Array): string => createHash("sha256").update(content).digest("hex");

/** A content hash stays right when a backup is restored, and when a response is lost; a counter does not. */
export const revisionOf = (content: string | Uint8Array): string => hashOf(content).slice(0, 32);

export const randomCode = (length: number): string => codeFrom(randomBytes(length));

export const randomSeed = (): string => randomBytes(8).toString("hex");

/** Derived, so that a repeated join returns the same code although only its hash is stored. */
export const firstPersonalCode = (token: string): string =>
    codeFrom(createHash("sha256").update(`personal code\0${token}`).digest().subarray(0, PERSONAL_CODE_LENGTH));
