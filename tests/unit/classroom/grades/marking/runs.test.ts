import { expect, test } from "vitest";
import { isOutdated, type Conditions } from "../../../../../src/classroom/grades/marking/runs";

const conditions: Conditions = { tests: "a", mirror: null, frozen: "a", catalogue: { core: "a" } };

test.each<{ change: Partial<Conditions>; status: "passed" | "review"; expected: boolean }>([
    { change: {}, status: "review", expected: false },
    { change: { frozen: "b" }, status: "passed", expected: true },
    { change: { catalogue: {} }, status: "review", expected: false },
    { change: { catalogue: { core: "a", redis: "a" } }, status: "passed", expected: false },
    { change: { catalogue: { core: "a", redis: "a" } }, status: "review", expected: true },
])("after $change, a run with the status $status is outdated: $expected", ({ change, status, expected }) => {
    const record = { items: { build: { status } }, notes: [], conditions };
    expect(isOutdated(record, { ...conditions, ...change })).toBe(expected);
});
