/** A lesson's transcript as text: Markdown for people, results.json for programs. It goes to staff, so it is English. */
import { answerText } from "../../../shared/domain/choice-ids";
import { english, inEnglish } from "../../../shared/i18n/translate";
import { isExamLesson } from "../../../course/format/lesson-address";
import { toResultsFile, type ResultsFile } from "../../../course/checks/runner/results";
import type { EarlierResult } from "../../../course/runner/earlier-results";
import type { ExpectationResult, LessonState } from "../../../course/runner/runner";
import { isMisprediction } from "../../../course/runner/answers/predictions";
import type { HelpUsed } from "../../../course/runner/scoring/help";
import { staffTypingWords } from "../../../course/runner/staff-typing";
import type { TranscriptEntry } from "../../../course/runner/transcript";
import type { Scoring } from "../../../course/format/schema/course-schema";
import { helpText } from "../common/score-words";

/** A failed check that the student thinks is wrong. */
export interface Doubted {
    step: string;
    result: ExpectationResult;
}

const time = new Intl.DateTimeFormat("sv-SE", { dateStyle: "short", timeStyle: "medium" });

/** Text from the guest must not end the fence early. */
function fenced(text: string): string[] {
    const longest = Math.max(2, ...[...text.matchAll(/`+/g)].map(([ticks]) => ticks.length));
    const fence = "`".repeat(longest + 1);
    return [`${fence}text`, text.trimEnd(), fence];
}

/** Code in a line; a double fence where the text has backticks. */
const code = (text: string): string => {
    const line = text.replace(/\s*\n\s*/g, " ⏎ ");
    return line.includes("`") ? `\`\` ${line} \`\`` : `\`${line}\``;
};

const marks = { pass: "passed", fail: "FAILED", error: "could not run", waiting: "not run" } as const;

function resultLines({ describes, result }: ExpectationResult): string[] {
    if (isMisprediction(result)) return [`  - prediction to correct: ${describes}. ${result.message}`];
    const lines = [`  - ${marks[result.status]}: ${describes}. ${result.message}`];
    if (result.status === "fail") lines.push(`    - expected: ${result.expected}`, `    - found: ${result.found}`);
    return lines;
}

/** " (2 hints)"; "" if there was none. */
function helpAside(help: HelpUsed | undefined): string {
    const words = help && inEnglish(helpText(help));
    return words ? ` (${words})` : "";
}

const stepCount = (count: number): string => english("{count, plural, one {# step} other {# steps}}", { count });

const pointsWords = (earned: number, possible: number): string =>
    english("{earned} of {possible, plural, one {# point} other {# points}}", { earned, possible });

function earlierLine({ version, passed, at, totals, help }: EarlierResult): string {
    const steps = totals ? `${passed} of ${stepCount(totals.steps)}` : stepCount(passed);
    const points = totals?.possible ? `, ${pointsWords(totals.earned, totals.possible)}` : "";
    return `- version ${version}: ${steps} passed${points}${helpAside(help)}, last on ${time.format(at)}`;
}

export function transcriptMarkdown(
    { lesson, steps, points, score, predictions, earlier }: LessonState,
    entries: readonly TranscriptEntry[],
): string {
    const titleOf = (id: string) => lesson.steps.find(step => step.id === id)?.title ?? id;
    const questions = new Map(lesson.steps.flatMap(step => step.questions.map(one => [one.id, one] as const)));
    const told = (entry: TranscriptEntry): string[] => {
        const at = time.format(entry.at);
        if (entry.kind === "command") {
            const ending = entry.code === 0 ? "" : `, exit code ${entry.code}`;
            const staff = entry.staff ? ` (${staffTypingWords(entry.staff, code)})` : "";
            return [`- ${at}, terminal ${entry.terminal}${ending}: ${code(entry.command)}${staff}`];
        }
        if (entry.kind === "answer") {
            const question = questions.get(entry.question);
            const text = answerText(question ?? {}, entry.text);
            return [`- ${at}, answer to “${question?.ask ?? entry.question}”: ${code(text)}`];
        }
        const verdict = entry.passed ? "passed" : "not passed";
        return [`- ${at}, check of “${titleOf(entry.step)}”: ${verdict}`, ...entry.results.flatMap(resultLines)];
    };
    const passed = lesson.steps.filter(step => steps[step.id]?.kind === "passed").length;
    return [
        `# ${lesson.title}`,
        "",
        `Lesson \`${lesson.id}\`, version ${lesson.version}. ${passed} of ${stepCount(lesson.steps.length)} passed${
            lesson.practice || isExamLesson(lesson.id) ? "" : `, ${pointsWords(points.earned, points.possible)}`
        }${helpAside(score.help)}.`,
        "",
        "## Steps",
        "",
        ...lesson.steps.flatMap(({ id, title, points: possible, questions: asked }, index) => {
            const state = steps[id];
            const when = state?.kind === "passed" ? `passed ${time.format(state.at)}` : "not passed";
            const { worth, help } = score.steps[id]!;
            const earned = state?.kind === "passed" && worth < possible ? `, ${pointsWords(worth, possible)}` : "";
            return [
                `${index + 1}. ${title}: ${when}${earned}${helpAside(help)}`,
                ...asked.flatMap(one =>
                    predictions[one.id]
                        ? [`   - predicted for “${one.ask}”: ${code(answerText(one, predictions[one.id]!))}`]
                        : [],
                ),
            ];
        }),
        "",
        ...(earlier.length === 0 ? [] : ["## Earlier results", "", ...earlier.map(earlierLine), ""]),
        "## What happened",
        "",
        ...(entries.length === 0 ? ["Nothing yet."] : entries.flatMap(told)),
        "",
    ].join("\n");
}

/** The report to a lesson's author, with what the check saw and what led there. */
export function doubtMarkdown(state: LessonState, entries: readonly TranscriptEntry[], doubted: Doubted): string {
    const { lesson } = state;
    const step = lesson.steps.find(one => one.id === doubted.step);
    const { kind, describes, result } = doubted.result;
    return [
        "# This check seems wrong",
        "",
        `- lesson: ${lesson.title} (\`${lesson.id}\`, version ${lesson.version})`,
        `- step: ${step?.title ?? ""} (\`${doubted.step}\`)`,
        `- check: ${describes} (\`${kind}\`${"code" in result ? `, \`${result.code}\`` : ""})`,
        `- it said: ${result.message}`,
        ...(result.status === "fail" ? [`- expected: ${result.expected}`, `- found: ${result.found}`] : []),
        "",
        "## What I think",
        "",
        "(Write here what you did and why it should pass.)",
        "",
        ...(result.status === "fail" && result.excerpt
            ? ["## What the check saw", "", ...fenced(result.excerpt), ""]
            : []),
        transcriptMarkdown(state, entries).replace(/^#/gm, "##"),
    ].join("\n");
}

/** What the page knows beyond the checks' results. */
interface ScoreFields {
    help: HelpUsed;
    steps: { id: string; earned: number; possible: number; help: HelpUsed }[];
    predictions: Readonly<Record<string, string>>;
    /** Absent where help is free. */
    scoring?: Scoring;
    earlier?: readonly EarlierResult[];
}

/**
 * Exercism's results.json. A passed step has the results with which it passed, whatever holds now; if the browser does
 * not know them any more, its goal counts as one passed check. Results in other versions of the lesson are in
 * `earlier`, if there are any.
 */
export function transcriptResults(
    { lesson, steps, points: total, score, predictions, earlier }: LessonState,
    entries: readonly TranscriptEntry[],
): ResultsFile & ScoreFields {
    const provenBy = (id: string) =>
        entries.findLast(entry => entry.kind === "check" && entry.step === id && entry.passed) as
            Extract<TranscriptEntry, { kind: "check" }> | undefined;
    const file = toResultsFile(
        lesson.steps.map(({ id, title, points, goal }) => {
            const state = steps[id];
            const forgotten: ExpectationResult[] = [
                { kind: "step", describes: goal, result: { status: "pass", message: "Passed." } },
            ];
            const results =
                state?.kind === "passed"
                    ? (provenBy(id)?.results ?? forgotten)
                    : state && state.kind !== "locked"
                      ? state.results
                      : [];
            return { id, title, points, results };
        }),
    );
    return {
        ...file,
        points: total,
        help: score.help,
        steps: lesson.steps.map(({ id, points }) => {
            const { earned, help } = score.steps[id]!;
            return { id, earned, possible: points, help };
        }),
        predictions,
        ...(lesson.scoring && { scoring: lesson.scoring }),
        ...(earlier.length > 0 && { earlier }),
    };
}
