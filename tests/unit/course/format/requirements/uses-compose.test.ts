import { expect, test } from "vitest";
import { playground } from "../../../../../src/course/format/playground/playground";
import { usesCompose } from "../../../../../src/course/format/requirements/uses-compose";
import type { Step } from "../../../../../src/course/format/lesson";

test.each([
    ["a lesson that names it", [{ prose: "Run `docker compose up`." }], true],
    ["a lesson that does not", [{ prose: "Run `docker run`." }], false],
    ["the playground", playground.steps, true],
])("%s", (_, steps, expected) => {
    expect(usesCompose({ steps: steps as Step[] })).toBe(expected);
});
