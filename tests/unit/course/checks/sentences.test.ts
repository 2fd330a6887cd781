/**
 * All sentences that tell a student why a check failed, in one table: sentences.md. Read it as somebody who sees nothing
 * else: after each sentence you must know what to do.
 */
import { expect, test } from "vitest";
import { comparable, comparison } from "../../../../src/course/checks/comparison";
import { hindrances } from "../../../../src/course/checks/explain/blocker";
import { checkKinds } from "../../../../src/course/checks/registry";
import { storedText } from "../../../../src/shared/i18n/stored-text";
import { inEnglish } from "../../../../src/shared/i18n/translate";
import { historyCases, linkCases } from "./cases/cluster-cases";
import { composeFailing } from "./cases/compose-cases";
import { check } from "./fakes";
import { kubernetesFailing } from "./cases/kubernetes-cases";
import { sentenceCases, type SentenceCase } from "./cases/sentence-cases";
import { serviceFailing } from "./cases/service-cases";
import { slipCases } from "./cases/mistake-cases";
import { swarmFailing } from "./cases/swarm-cases";

const cases: SentenceCase[] = [
    ...sentenceCases,
    ...slipCases,
    ...composeFailing.map(([code, fields, world]): SentenceCase => [code, "compose", fields, world]),
    ...serviceFailing.map(([code, fields, world]): SentenceCase => [code, "service", fields, world]),
    ...swarmFailing.map(([code, kind, fields, world]): SentenceCase => [code, kind, fields, world]),
    ...kubernetesFailing.map(([code, fields, world]): SentenceCase => [code, "kubernetes", fields, world]),
    ...Object.entries({ history: historyCases, link: linkCases }).flatMap(([kind, all]) =>
        all.flatMap(([, fields, world, code]): SentenceCase[] =>
            code === undefined ? [] : [[code, kind, fields, world]],
        ),
    ),
];

const meanings: Record<string, string> = {
    ...Object.assign({}, ...[...checkKinds.values()].map(kind => kind.failures)),
    ...hindrances,
};

test("every way to fail is in the table", () => {
    expect([...new Set(cases.map(([code]) => code))].sort()).toEqual(Object.keys(meanings).sort());
});

test("only known codes are compared", () => {
    expect([...comparable].filter(code => !(code in meanings))).toEqual([]);
});

test("each state gives its own cause, and a whole sentence without a regular expression", async () => {
    const told = new Map<string, string[]>();
    for (const [code, kind, fields, world] of cases) {
        const result = await check(kind, fields, world);
        expect(result, `${kind} ${JSON.stringify(fields)}`).toMatchObject({ status: "fail", code });
        if (result.status !== "fail") return;
        const { message, expected, found } = result;
        expect(message, message).toMatch(/^[A-Z`a-z"].*[.?!]$/s);
        for (const words of [message, expected, found]) {
            expect(words).not.toBe("");
            expect(words).not.toMatch(/undefined|null|NaN|\[object|\\[sbdw.]| {2}/);
        }
        // a student reads the same words, also after the browser has stored them
        for (const field of ["message", "expected", "found"] as const) {
            const text = result.texts?.[field];
            expect(storedText(text, result[field]), `${code} ${field}`).toBe(text);
        }
        const compared = comparison(result);
        const line = `- ${message}${compared ? `\n  - Expected: ${inEnglish(compared.expected)}\n  - Found: ${inEnglish(compared.found)}` : ""}`;
        told.set(code, [...new Set([...(told.get(code) ?? []), line])]);
    }
    const table = [...told].map(([code, lines]) => `## ${code}\n\n${meanings[code]}\n\n${lines.join("\n")}\n`);
    await expect(["# What a student reads when a check fails\n", ...table].join("\n")).toMatchFileSnapshot(
        "sentences.md",
    );
});
