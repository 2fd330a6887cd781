import { concatBytes, type Bytes } from "../../../shared/bytes/bytes";
import { sha256 } from "../../image/digest";

const SEAL_BYTES = 32;

/** `parts` with their hash at the end: a file that was cut off or altered is told from a whole one. */
export async function seal(parts: readonly Uint8Array[]): Promise<Bytes> {
    const sealed = concatBytes([...parts, new Uint8Array(SEAL_BYTES)]);
    const end = sealed.byteLength - SEAL_BYTES;
    sealed.set(await sha256(sealed.subarray(0, end)), end);
    return sealed;
}

/** What was sealed, or undefined if it is not whole. */
export async function unseal(sealed: Bytes): Promise<Bytes | undefined> {
    if (sealed.byteLength < SEAL_BYTES) return undefined;
    const content = sealed.subarray(0, -SEAL_BYTES);
    const seal = sealed.subarray(-SEAL_BYTES);
    return (await sha256(content)).every((byte, at) => byte === seal[at]) ? content : undefined;
}
