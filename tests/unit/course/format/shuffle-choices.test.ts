import { expect, test } from "vitest";
import { shuffleChoices } from "../../../../src/course/format/shuffle-choices";
import { asking, GradedLesson } from "../runner/graded-lesson";

/** The orders that 600 students get. */
function orders(choices: string[], language = "en"): string[][] {
    const { lesson } = new GradedLesson([asking("quiz", { choices }, {})], { language });
    return Array.from({ length: 600 }, (_, seed) => shuffleChoices(lesson, `${seed}`).steps[0]!.questions[0]!.choices);
}
const distinct = (all: string[][]) => [...new Set(all.map(order => order.join("/")))].sort();

test("a seed fixes the order, and each choice is in each place about equally often", () => {
    const all = orders(["w", "x", "y", "z"]);
    expect(orders(["w", "x", "y", "z"])).toEqual(all);
    expect(distinct(all)).toHaveLength(24);
    for (const place of [0, 1, 2, 3])
        expect(Math.abs(all.filter(order => order[place] === "x").length - 150)).toBeLessThan(40);
});

test.each(["All of the above", "None of these.", "Both", "Neither of them"])("%s stays last", last => {
    expect(distinct(orders(["x", "y", last]))).toEqual([`x/y/${last}`, `y/x/${last}`]);
});

test.each(["All three nodes", "None: it exits"])("%s is a choice like the others", last => {
    expect(distinct(orders(["x", "y", last]))).toHaveLength(6);
});

test("choices that refer to their order keep it", () => {
    expect(distinct(orders(["x", "y", "Both A and B"]))).toEqual(["x/y/Both A and B"]);
    expect(distinct(orders(["a) x", "b) y"]))).toEqual(["a) x/b) y"]);
});

test("in another language the last of three stays", () => {
    expect(distinct(orders(["x", "y", "Beides"], "de"))).toEqual(["x/y/Beides", "y/x/Beides"]);
});
