export const sameBytes = (one: Uint8Array, other: Uint8Array): boolean =>
    one.byteLength === other.byteLength && one.every((byte, index) => byte === other[index]);
