/** A student reads stored results in their language; staff get them in English, in the documented shape. */
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { descriptionOf, failer, textsOf } from "../../../../src/course/checks/outcome";
import { createEngine } from "../../../../src/course/runner/lesson-runner";
import type { ExpectationResult, LessonState } from "../../../../src/course/runner/runner";
import { Transcript } from "../../../../src/course/runner/transcript";
import { msg, sentences, type Translatable } from "../../../../src/shared/i18n/message";
import { ENGLISH, provideCatalog, translate } from "../../../../src/shared/i18n/translate";
import { createMemoryStorage } from "../../../../src/shared/storage/memory";
import { parseSavedRun } from "../../../../src/web/ui/project/saved-run";
import { doubtMarkdown, transcriptResults } from "../../../../src/web/ui/transcript/texts";
import { makeLesson, makeStep } from "./fakes";

const messages = new Map([
    ["There is no {path}.", "No existe {path}."],
    ["the file {path}", "el archivo {path}"],
    ["nothing", "nada"],
    ["{count, plural, one {# hint} other {# hints}}", "{count, plural, one {# pista} other {# pistas}}"],
]);
beforeEach(() => provideCatalog(() => ({ language: "es", locale: "es", messages })));
afterEach(() => provideCatalog(() => ENGLISH));

const message = msg("There is no {path}.", { path: "app.py" });
const description = msg("the file {path}", { path: "app.py" });
const failed: ExpectationResult = {
    kind: "file",
    describes: "the file app.py",
    description,
    result: failer({ "file.missing": "" })("file.missing", { message, expected: description, found: msg("nothing") }),
};
/** As 1.1.0 stored it. */
const inEnglishOnly = {
    kind: "file",
    describes: "the file app.py",
    result: {
        status: "fail",
        code: "file.missing",
        message: "There is no app.py.",
        expected: "the file app.py",
        found: "nothing",
    },
};

const lesson = makeLesson([makeStep("write", { hints: ["Look again."] })]);

const transcriptOf = (stored: unknown[]): Transcript =>
    new Transcript(lesson.id, {
        load: async () => stored,
        add: async (_, entry) => void stored.push(structuredClone(entry)),
    });

const withResult = (result: unknown): Transcript =>
    transcriptOf([{ kind: "check", at: 1, step: "write", passed: false, results: [result] }]);

/** Fails a check, and opens the transcript in a later visit. */
async function afterFailure(): Promise<{ later: Transcript; state: LessonState }> {
    const stored: unknown[] = [];
    const transcript = transcriptOf(stored);
    const engine = await createEngine({
        lesson,
        progress: createMemoryStorage().progress,
        check: async () => [failed],
    });
    transcript.follow(engine);
    engine.showHint("write");
    await engine.check("write");
    await transcript.entries();
    engine.dispose();
    return { later: transcriptOf(stored), state: engine.state };
}

async function readIn(transcript: Transcript): Promise<string[]> {
    const one = (await transcript.checks())[0]!.results[0]!;
    const texts = textsOf(one.result);
    return [descriptionOf(one), texts.message, texts.expected!, texts.found!].map(text => translate(text));
}
const readInEnglish = ["the file app.py", "There is no app.py.", "the file app.py", "nothing"];

const nested = (levels: number): Translatable => (levels === 0 ? message : sentences(nested(levels - 1)));
const circle: { sentences: unknown[] } = { sentences: [] };
circle.sentences.push(circle);

const damaged: [string, unknown][] = [
    ["null", null],
    ["a number", 7],
    ["an unknown shape", { words: "There is no app.py." }],
    ["a missing value", { id: message.id }],
    ["broken syntax", { ...message, id: "There is no {path." }],
    ["another value", { ...message, values: { path: "other.py" } }],
    ["an unknown kind of list", { items: [message], type: "nor" }],
    ["too many levels", nested(100)],
];

describe("the transcript", () => {
    test("gives the student a failure in their language", async () => {
        const { later } = await afterFailure();
        expect(await readIn(later)).toEqual(["el archivo app.py", "No existe app.py.", "el archivo app.py", "nada"]);
    });

    test("gives staff only the English", async () => {
        const { later, state } = await afterFailure();
        const entries = await later.entries();
        expect(entries).toStrictEqual([
            { kind: "check", at: expect.any(Number), step: "write", passed: false, results: [inEnglishOnly] },
        ]);
        const report = doubtMarkdown(state, entries, { step: "write", result: failed });
        expect(report).toContain("it said: There is no app.py.");
        expect(report).toContain("(1 hint)");
        expect(report + JSON.stringify(transcriptResults(state, entries))).not.toMatch(
            /existe|archivo|nada|pista|\{path/,
        );
    });

    test("shows an entry of 1.1.0", async () => {
        expect(await readIn(withResult(inEnglishOnly))).toEqual(readInEnglish);
    });

    test.each([...damaged, ["a circle", circle]])("shows the English for a message with %s", async (_, text) => {
        for (const texts of [text, { message: text, expected: text, found: text }]) {
            const transcript = withResult({
                ...inEnglishOnly,
                description: text,
                result: { ...inEnglishOnly.result, texts },
            });
            expect(await readIn(transcript)).toEqual(readInEnglish);
            expect(await transcript.entries()).toHaveLength(1);
        }
    });
});

describe("a project's last run", () => {
    function read(text: unknown, noteTexts: unknown): string[] {
        const why = "There is no app.py.";
        const run = parseSavedRun(
            JSON.stringify({
                version: 1,
                at: 1,
                items: { app: { status: "failed", why, text } },
                notes: [why],
                noteTexts,
            }),
        );
        return [run.items["app"]!.text!, ...run.noteTexts!].map(one => translate(one));
    }

    test("is read in the student's language", () => {
        expect(read(message, [nested(5)])).toEqual(["No existe app.py.", "No existe app.py."]);
    });

    test.each([...damaged, ["nothing, as in 1.1.0", undefined]])("shows the English for %s", (_, text) => {
        for (const noteTexts of [text, [text]])
            expect(read(text, noteTexts)).toEqual(["There is no app.py.", "There is no app.py."]);
    });
});
