import { expect, test } from "vitest";
import { isPlayground } from "../../../../src/course/format/lesson-address";
import { playgrounds } from "../../../../src/course/format/playground";
import { addressOf, parseAddress } from "../../../../src/web/ui/address";

test.each(playgrounds)("$id has an address", ({ id }) => {
    expect(parseAddress(addressOf(id))?.lesson).toBe(id);
    expect(isPlayground(id)).toBe(true);
});
