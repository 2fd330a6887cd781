import * as v from "valibot";
import { describe, expect, test } from "vitest";
import { answer, judgeAnswer, type AnswerSpec } from "../../../../../src/course/checks/kinds/answer/answer";
import { runChecks } from "../../../../../src/course/checks/runner/run";
import { typedNumber } from "../../../../../src/course/checks/kinds/answer/typed-number";
import { withChoiceIds } from "../../../../../src/course/format/parse/choices";
import { sourcesOf } from "../fakes";

const given = async (fields: Record<string, unknown>, text: string) => {
    const spec = v.parse(answer.schema, { question: "q", ...fields });
    const [{ result } = {}] = await runChecks([{ kind: "answer", spec }], sourcesOf({ answers: { q: text } }));
    return result!.status === "fail" ? result!.code : result!.status;
};

describe("several right answers", () => {
    const fields = { all: ["COPY . .", "RUN pip install"] };

    test.each([
        ["COPY . . | RUN pip install", "pass"],
        ["run pip install|copy . .", "pass"],
        ["COPY . . | COPY . . | RUN pip install", "pass"],
        ["COPY . .", "answer.incomplete"],
        ["COPY . . | FROM", "answer.wrong"],
        ["COPY . . | RUN pip install | FROM", "answer.wrong"],
        ["", "answer.none"],
    ])("%j: %s", async (text, outcome) => expect(await given(fields, text)).toBe(outcome));
});

describe("a number", () => {
    const fields = { number: 54, tolerance: 2 };

    test.each([
        ["54", "pass"],
        ["52", "pass"],
        ["56,0 MB", "pass"],
        ["about 53.5 megabytes.", "pass"],
        ["54MB", "pass"],
        ["51.9", "answer.wrong"],
        ["56,1", "answer.wrong"],
        ["-54", "answer.wrong"],
        ["a lot", "answer.no-number"],
        ["50 or 58", "answer.no-number"],
        ["", "answer.none"],
    ])("%j: %s", async (text, outcome) => expect(await given(fields, text)).toBe(outcome));

    test.each([
        ["54 MB", "pass"],
        ["54", "pass"],
        ["54 mb", "pass"],
        ["54 KB", "answer.other-unit"],
    ])("in certain units, %j: %s", async (text, outcome) =>
        expect(await given({ ...fields, units: "MB" }, text)).toBe(outcome),
    );

    test("tolerance forgives what binary fractions add, and is 0 if left out", async () => {
        expect(await given({ number: 0.2, tolerance: 0.1 }, "0.3")).toBe("pass");
        expect(await given({ number: 3 }, "3.0")).toBe("pass");
        expect(await given({ number: 3 }, "3.01")).toBe("answer.wrong");
        expect(await given({ number: 0 }, "-0")).toBe("pass");
    });

    test("an author may accept a word beside it", async () => {
        expect(await given({ number: 0, accept: "none" }, "None")).toBe("pass");
    });
});

test.each<[string, number[] | undefined, string]>([
    ["1,054", [1.054, 1054], ""],
    ["1.054", [1.054, 1054], ""],
    ["1.054,5 kB", [1054.5], "kB"],
    ["1,054.5", [1054.5], ""],
    ["1,054,000", [1054000], ""],
    ["1 054 000 bytes", [1054000], "bytes"],
    ["0,125", [0.125], ""],
    [".5 s", [0.5], "s"],
    ["\u22123", [-3], ""],
    ["54.", [54], ""],
    ["3 4", undefined, ""],
    ["none", undefined, ""],
])("%j is read as %j", (text, values, unit) => {
    expect(typedNumber(text)).toEqual(values && { values, unit });
});

test.each([
    ["nothing that is right", {}],
    ["both one and several", { accept: "a", all: ["a"] }],
    ["a tolerance without a number", { accept: "a", tolerance: 1 }],
    ["units without a number", { accept: "a", units: "MB" }],
    ["a negative tolerance", { number: 1, tolerance: -1 }],
    ["an empty list", { all: [] }],
])("%s is a mistake", (_, fields) => {
    expect(v.safeParse(answer.schema, { question: "q", ...fields }).success).toBe(false);
});

describe("an answer as people type it in their language", () => {
    test.each([
        [{ number: 80 }, "８０"],
        [{ number: 0.5 }, "0,5"],
        [{ number: 0.5 }, "０。５"],
        [{ number: 1.5, units: "MB" }, "１，５　ＭＢ"],
        [{ number: 1000 }, "1,000"],
        [{ accept: "anfitrión" }, "anfitrion"],
        [{ accept: "anfitrión" }, "anfitrio\u0301n"],
        [{ accept: "nginx" }, "ｎｇｉｎｘ。"],
        [{ matches: "^(el )?anfitrión$" }, "el anfitrion"],
        [{ matches: "^80$" }, "８０"],
    ])("%j takes %s", async (fields, text) => {
        expect(await given(fields, text)).toBe("pass");
    });

    test.each([
        [{ number: 22 }, "2²"],
        [{ accept: "мой" }, "мои"],
        [{ matches: "^[à-ÿ]$" }, "b"],
    ])("%j does not take %s", async (fields, text) => {
        expect(await given(fields, text)).not.toBe("pass");
    });

    test("choices that differ only in an accent stay apart", async () => {
        const question = { id: "q", ask: "¿Cuál?", choices: ["esta", "está"] };
        const [check] = withChoiceIds([{ kind: "answer", spec: { question: "q", accept: ["está"] } }], [question]);
        const judged = await Promise.all(
            question.choices.map(choice => judgeAnswer(check!.spec as AnswerSpec, choice)),
        );
        expect(judged.map(({ status }) => status)).toEqual(["fail", "pass"]);
    });
});
