/**
 * Declares a test for each line of a course's document, typed as it stands into a guest of its own with stand-ins on, and prints the list:
 * what works, what works because another image stood in (and the page's sentence about that), and what cannot work here, with the
 * sentence that says why.
 */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { standInWords } from "../../src/shared/domain/missing-image";
import { Store } from "../../src/shared/state/store";
import { currentImage } from "../../src/image/store/current-image";
import { createFileBundle } from "../../src/image/store/file-bundle";
import { createInternet } from "../../src/sandbox/internet/router";
import { nativeIfPossible, startMachine, type StartedMachine } from "../machine/machine";
import type { CourseDocument, DocumentLine } from "./course-document";
import { typeAll, wrongWith, type Heard } from "./typed-lines";

interface Outcome {
    heard: Heard;
    /** What the page told about stand-ins while the line ran. */
    told: readonly string[];
}

export function typeDocument(document: CourseDocument): void {
    const outcomes: Outcome[] = [];
    let machine: StartedMachine;

    beforeAll(async () => {
        let told = new Set<string>();
        const internet = createInternet(createFileBundle((await currentImage()).folder), { standIns: new Store(true) });
        machine = await startMachine({
            native: nativeIfPossible,
            internet: request =>
                internet(request, event => {
                    if (event.kind === "stand-in") told.add(standInWords(event.standIn));
                }),
        });
        await machine.engineReady();
        await typeAll(machine, { ...document, lines: document.lines.map(expecting) }, heard => {
            outcomes.push({ heard, told: [...told] });
            told = new Set();
        });
    }, 3_600_000);
    afterAll(async () => {
        await machine?.stop();
        console.log(list(document, outcomes));
    });

    describe(document.subject, () => {
        test.each(document.lines.map((line, index) => [`${index + 1}: ${line.type}`, index] as const))(
            "line %s",
            (_, index) => {
                const outcome = outcomes[index];
                expect(outcome === undefined ? "was not typed" : wrongWith(outcome.heard)).toBeUndefined();
            },
        );

        test("what does not work has words that say why", () => {
            const wordless = document.lines.filter(({ refused, says }) => refused !== undefined && says === undefined);
            expect(wordless.map(({ type }) => type)).toEqual([]);
        });
    });
}

/** What does not work must also end badly, unless the line says otherwise. */
const expecting = (line: DocumentLine): DocumentLine => (line.refused ? { ends: "badly", ...line } : line);

function list({ subject }: CourseDocument, outcomes: readonly Outcome[]): string {
    const lines = outcomes.flatMap(({ heard, told }) => {
        const time = `${(heard.milliseconds / 1000).toFixed(1)} s`.padStart(8);
        const words = (heard.line as DocumentLine).refused ? sentences(heard) : told;
        return [
            `  ${verdict(heard, told).padEnd(22)} ${time}  ${heard.line.type}`,
            ...words.map(word => `${" ".repeat(35)}${word}`),
        ];
    });
    return [`\n${subject}`, ...lines].join("\n");
}

function verdict(heard: Heard, told: readonly string[]): string {
    if (wrongWith(heard) !== undefined) return "NOT AS WRITTEN DOWN";
    const { refused } = heard.line as DocumentLine;
    if (refused === "here") return "cannot work here";
    if (refused === "anywhere") return "fails everywhere";
    return told.length > 0 ? "works by a stand-in" : "works";
}

/** The lines of the output in which the words were found. */
function sentences({ line: { says = [] }, said }: Heard): string[] {
    return [says].flat().flatMap(pattern => said.split("\n").find(line => pattern.test(line)) ?? []);
}
