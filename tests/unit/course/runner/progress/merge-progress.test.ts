import { describe, expect, test } from "vitest";
import { mergeProgress } from "../../../../../src/course/runner/progress/merge-progress";
import { helpUsed } from "../../../../../src/course/runner/scoring/help";
import { progressIn } from "../../../../class/students";

const progress = progressIn.bind(undefined, "basics/ports");

describe("merging two computers' progress", () => {
    const saved = progress(
        { one: 10 },
        { answers: { a: "saved" }, predictions: { p: "first" }, help: { two: { hints: 1, wrong: { q: ["x"] } } } },
    );
    const incoming = progress(
        { one: 5, two: 20 },
        {
            answers: { a: "incoming", b: "new" },
            predictions: { p: "second" },
            help: { one: { hints: 3, solution: "shown", wrong: {} }, two: { hints: 0, wrong: { q: ["y"] } } },
        },
    );
    const merged = mergeProgress(saved, incoming, "saved");

    test("keeps every pass, with the time that arrived first", () => {
        expect(merged.passed).toEqual({ one: { at: 10, attempts: 1 }, two: { at: 20, attempts: 1 } });
    });

    test("adds up the help of both, also where one has passed without it", () => {
        expect(helpUsed(merged, "two")).toMatchObject({ hints: 1, wrongGuesses: 2 });
        expect(helpUsed(merged, "one")).toMatchObject({ hints: 3, solutionsShown: 1 });
    });

    test("keeps the first prediction, and the answers of the side that is named", () => {
        expect(merged).toMatchObject({ predictions: { p: "first" }, answers: { a: "saved", b: "new" } });
        expect(mergeProgress(saved, incoming, "incoming").answers.a).toBe("incoming");
    });

    test("keeps the higher count of attempts", () => {
        const tried = progress({}, { passed: { one: { at: 1, attempts: 4 } } });
        expect(mergeProgress(saved, tried).passed.one).toEqual({ at: 10, attempts: 4 });
        expect(mergeProgress(tried, saved).passed.one).toEqual({ at: 1, attempts: 4 });
    });

    test("takes the answers of the side that passed last, if none is named", () => {
        expect(mergeProgress(saved, incoming).answers.a).toBe("incoming");
        expect(mergeProgress(incoming, saved).answers.a).toBe("incoming");
    });

    test("changes nothing the second time", () => {
        expect(mergeProgress(merged, incoming, "saved")).toEqual(merged);
    });

    test("keeps the versions of a lesson apart", () => {
        const next = mergeProgress(saved, progress({ two: 30 }, { version: 2 }), "saved");
        expect(Object.keys(next.passed)).toEqual(["two"]);
        expect(next.earlier).toMatchObject([{ version: 1, passed: { one: { at: 10 } } }]);
        const back = mergeProgress(next, incoming, "saved");
        expect(Object.keys(back.passed)).toEqual(["one", "two"]);
        expect(back.earlier).toMatchObject([{ version: 2, passed: { two: { at: 30 } } }]);
    });
});
