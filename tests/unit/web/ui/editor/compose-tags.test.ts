import { expect, test } from "vitest";
import { isTagged } from "../../../../../src/web/ui/editor/compose/tags";

test.each([
    ["ports: !reset ", "null", true],
    ["ports: !reset ", "[]", true],
    ["mem_swappiness: !override ", "60", true],
    ["ports: !override ", "{}", false],
    ["ports: ", "null", false],
    ["privileged: ", "7 # not !reset null", false],
])("%s%s", (before, value, tagged) => expect(isTagged(before + value, before.length + 1)).toBe(tagged));
