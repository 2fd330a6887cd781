/** Vitest takes seconds to compare a megabyte. This confirms equal bytes, and leaves every other case to it. */
import { expect } from "vitest";

expect.addEqualityTesters([
    (one: unknown, other: unknown): true | undefined =>
        (one instanceof Uint8Array &&
            other instanceof Uint8Array &&
            one.constructor === other.constructor &&
            one.length === other.length &&
            one.every((byte, index) => byte === other[index])) ||
        undefined,
]);
