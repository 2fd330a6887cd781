import { expect, test } from "vitest";
import { isPlayground } from "../../../src/lesson/lesson-address";
import { playgrounds } from "../../../src/lesson/playground";
import { addressOf, parseAddress } from "../../../src/ui/address";

test.each(playgrounds)("$id has an address", ({ id }) => {
    expect(parseAddress(addressOf(id))?.lesson).toBe(id);
    expect(isPlayground(id)).toBe(true);
});
