import { expect, test } from "vitest";
import { isPlayground } from "../../../../src/course/format/lesson-address";
import { playgrounds } from "../../../../src/course/format/playground/playground";
import { addressOf, parseAddress } from "../../../../src/web/ui/routes/address";

test.each(playgrounds)("$id has an address", ({ id }) => {
    expect(parseAddress(addressOf(id))?.lesson).toBe(id);
    expect(isPlayground(id)).toBe(true);
});
