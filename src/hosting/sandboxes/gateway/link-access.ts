import { createHash, timingSafeEqual } from "node:crypto";
import type { Access } from "../service";

const digest = (text: string): Buffer => createHash("sha256").update(text).digest();

/** Without a class, the link's secret admits a browser, and a random key of its own tells it from the others. */
export const linkAccess = (secret: string, addresses: readonly string[]): Access => ({
    kind: "link",
    addresses,
    async ownerOf(credential) {
        const [, given = "", key] = /^(.+):([0-9a-f]{32})$/.exec(credential) ?? [];
        return key && timingSafeEqual(digest(given), digest(secret)) ? digest(key).toString("hex") : undefined;
    },
});
