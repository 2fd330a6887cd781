import "fake-indexeddb/auto";
import { IDBFactory } from "fake-indexeddb";
import { beforeEach, describe, expect, test, vi } from "vitest";
import { createEngine } from "../../../../src/course/runner/lesson-runner";
import { Transcript } from "../../../../src/course/runner/transcript";
import { keptTranscripts } from "../../../../src/shared/storage/saved-transcripts";
import { createMemoryStorage } from "../../../../src/shared/storage/memory";
import { fails, makeLesson, makeStep, passes } from "./fakes";

beforeEach(() => {
    globalThis.indexedDB = new IDBFactory();
});

const lesson = makeLesson([
    makeStep("write", { questions: [{ id: "why", ask: "Why?", choices: [] }] }),
    makeStep("build", { needs: ["write"] }),
]);
const record = { command: "docker ps", code: 0, at: 5, terminal: 1 };

/** One visit to the lesson. */
async function visit(check = fails) {
    const transcript = new Transcript(lesson.id, keptTranscripts(), () => 7);
    const engine = await createEngine({
        lesson,
        progress: createMemoryStorage().progress,
        check,
        onCommand: command => transcript.command(command),
    });
    transcript.follow(engine);
    return { engine, transcript };
}

describe("transcript", () => {
    test("has commands, answers and checks in their order, also those of earlier visits", async () => {
        const first = await visit();
        first.engine.commandEnded(record);
        first.engine.answer("why", "Because");
        await first.engine.check("write");
        expect(await first.transcript.entries()).toMatchObject([
            { kind: "command", command: "docker ps", at: 5 },
            { kind: "answer", question: "why", text: "Because", at: 7 },
            { kind: "check", step: "write", passed: false, results: [{ result: { code: "file.missing" } }] },
        ]);
        first.engine.dispose();
        const second = await visit(passes);
        await second.engine.check("write");
        const entries = await second.transcript.entries();
        expect(entries).toHaveLength(4);
        expect(entries.at(-1)).toMatchObject({ kind: "check", passed: true });
        second.engine.dispose();
    });

    test("of one lesson has nothing of another; what is damaged is left out", async () => {
        await keptTranscripts().add("other/one", { kind: "command", ...record }, () => true);
        await keptTranscripts().add(lesson.id, { kind: "command" }, () => true);
        const { engine, transcript } = await visit();
        engine.commandEnded(record);
        expect(await transcript.entries()).toEqual([{ kind: "command", ...record }]);
        engine.dispose();
    });

    test("lasts as long as the page where the browser keeps nothing", async () => {
        vi.spyOn(indexedDB, "open").mockImplementation(() => {
            throw new DOMException("private", "SecurityError");
        });
        vi.spyOn(console, "warn").mockImplementation(() => undefined);
        const { engine, transcript } = await visit();
        engine.commandEnded(record);
        expect(await transcript.entries()).toEqual([{ kind: "command", ...record }]);
        engine.dispose();
        vi.restoreAllMocks();
    });
});
