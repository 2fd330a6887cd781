import * as v from "valibot";
import { expect, test } from "vitest";
import { questionSchema, type Result } from "../../../../../src/classroom/api/model";
import { spreadOf } from "../../../../../src/web/ui/board/model/predictions";

test("the board counts a choice's id and its texts together", () => {
    const named = [
        { id: "gone", text: "It is gone", formerly: [] },
        { id: "stops", text: "It exits", formerly: ["It stops"] },
    ];
    const choices = named.map(({ text }) => text);
    const question = v.parse(questionSchema, { step: "quiz", id: "q", ask: "What?", choices, named });
    const results = ["stops", "It stops", "It exits", "gone"].map((q): Partial<Result> => ({ predictions: { q } }));
    expect(spreadOf(question, results as Result[]).answers).toEqual([
        { text: "It is gone", count: 1 },
        { text: "It exits", count: 3 },
    ]);
});
