/** The content of a lesson's file as JSON holds it: text, or bytes in base64. */
import { fromBase64, toBase64 } from "../../../shared/bytes/bytes";
import { asText, type FileContent } from "../file-tree";

export type WrittenContent = string | { base64: string };

export function written(content: FileContent): WrittenContent {
    if (typeof content === "string") return content;
    return asText(content) ?? { base64: toBase64(content) };
}

export const readBack = (content: WrittenContent): FileContent =>
    typeof content === "string" ? content : fromBase64(content.base64);
