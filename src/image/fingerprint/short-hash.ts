import { createHash } from "node:crypto";

export const shortHash = (content: string | Uint8Array): string =>
    createHash("sha256").update(content).digest("hex").slice(0, 16);
