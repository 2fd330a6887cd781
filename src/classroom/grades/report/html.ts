/** The report: one HTML file without scripts that loads nothing. */
import { english } from "../../../shared/i18n/translate";
import { STATUS_WORDS } from "../../../course/project/results";
import type { HelpUsed } from "../../../course/runner/scoring/help";
import { totalOf, type GradedStudent, type Grades } from "../grades";
import { possibleIn, reviewLabel } from "../marking/mark";
import { pointsOf, type Label, type Mark, type StepPoints } from "../marks";
import { describe } from "../roster/match";
import { markup, type Markup } from "./markup";
import { adjustmentNotes, notesOf, possibleTotal, problemsOf } from "./tables";

const STYLE = markup`
:root { color-scheme: light dark; background: Canvas; --line: #8884; --soft: light-dark(#555, #aaa); }
body { max-width: 70rem; margin: 0 auto; padding: 1rem 1.25rem 3rem; font: 15px/1.5 system-ui, sans-serif; }
h2 { margin-top: 2.2rem; }
h3 { margin: 2rem 0 0.3rem; }
p, li, h3, caption { overflow-wrap: anywhere; }
.scroll { overflow-x: auto; }
table { width: 100%; border-collapse: collapse; font-variant-numeric: tabular-nums; }
caption { padding: 0.8rem 0 0.2rem; text-align: left; }
th, td { padding: 0.35rem 1rem 0.35rem 0; border-bottom: 1px solid var(--line); text-align: left; vertical-align: top; }
thead th, small { color: var(--soft); font-size: 13px; font-weight: 400; }
tbody th { font-weight: 400; }
small { display: block; }
section td, section th { width: 25%; }
.good { color: light-dark(#17663a, #7fd6a0); }
.bad { color: light-dark(#b42318, #ff9187); }
.open { color: light-dark(#8a5200, #e9b872); }
@media print { section { break-inside: avoid; } .scroll { overflow: visible; } }`;

const TONES: Record<Label, string> = {
    "self-reported": "",
    verified: "good",
    tested: "",
    "held: not marked": "open",
    "held: needs review": "open",
    "failed verification": "bad",
    "self-reported, could not be verified": "open",
    "held: possible copy": "open",
    "held: not verified": "open",
    "refused: not own work": "bad",
};

/** A student's clock may hold any number. */
function time(at: number): string {
    const date = new Date(at);
    return Number.isNaN(date.getTime())
        ? "at an unknown time"
        : `${date.toISOString().slice(0, 16).replace("T", " ")} UTC`;
}

const helpWords = ({ hints, solutionsShown, solutionsApplied, wrongGuesses }: HelpUsed): string =>
    [
        hints > 0 && english("{count} {count, plural, one {hint} other {hints}}", { count: hints }),
        solutionsShown > 0 && (solutionsApplied > 0 ? "solution applied" : "solution shown"),
        wrongGuesses > 0 &&
            english("{count} {count, plural, one {wrong guess} other {wrong guesses}}", { count: wrongGuesses }),
    ]
        .filter(Boolean)
        .join(", ");

const list = (items: readonly (Markup | string)[]): Markup | false =>
    items.length > 0 && markup`<ul>${items.map(item => markup`<li>${item}</li>`)}</ul>`;

const titled = (title: string, items: readonly (Markup | string)[]): Markup | false =>
    items.length > 0 && markup`<h2>${title}</h2>${list(items)}`;

/** `gradebookNotes`: from filling in the roster. `at`: now, in milliseconds since 1970. */
export function reportHtml(grades: Grades, gradebookNotes: readonly string[], at: number): string {
    const { lessons, students, damaged, ignored, missing } = grades;
    const link = (student: GradedStudent) =>
        markup`<a href="#student-${students.indexOf(student)}"><bdi>${student.name}</bdi></a>`;
    const sentences = (of: (student: GradedStudent) => readonly string[]) =>
        students.flatMap(student => of(student).map(sentence => markup`${link(student)}: ${sentence}`));
    const cell = (mark: Mark | undefined) => {
        const { points, label, held } = mark ? pointsOf(mark) : { points: "–", label: undefined, held: false };
        return markup`<td>${held ? "–" : points}${label && markup`<small class="${TONES[label]}">${label}</small>`}</td>`;
    };
    const row = (student: GradedStudent) => markup`
<tr><th scope="row">${link(student)}<small>${student.id}</small>${student.flags.length > 0 && markup`<small class="bad">possible copy</small>`}</th>
<td><b>${totalOf(student) ?? "–"}</b></td>${lessons.map(lesson => cell(student.marks.get(lesson)))}</tr>`;
    return markup`<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<title>Grades · Drydock</title>
<style>${STYLE}</style>
<main>
<h1>Grades</h1>
<p>${english("{count} {count, plural, one {student} other {students}}", { count: students.length })}, ${english("{count} {count, plural, one {lesson} other {lessons}}", { count: lessons.length })}. Written ${time(at)}.
A <b>self-reported</b> mark comes from the student's file, which they can edit. For a <b>verified</b> mark, their work
was replayed in a fresh VM and passed your checks. Times and help used are always self-reported.</p>
<p>${grades.layouts.notes.join(" ")}</p>
${titled(
    "Files that could not be read",
    damaged.map(({ path, why }) => markup`<b>${path}</b>: ${why}`),
)}
${titled("To review", sentences(problemsOf))}
${titled(
    "Possible copies",
    sentences(({ flags }) => flags),
)}
${titled("Overrides and late work", sentences(adjustmentNotes))}
${titled("Rows of marks.csv that are kept, and do not count", grades.uncounted ?? [])}
<h2 id="marks">Marks</h2>
<div class="scroll" tabindex="0" role="group" aria-labelledby="marks"><table>
<thead><tr><th scope="col">Student</th><th scope="col">Total, of ${possibleTotal(grades)}</th>
${lessons.map(lesson => markup`<th scope="col">${lesson.title}, of ${possibleIn(lesson)}</th>`)}</tr></thead>
<tbody>${students.map(row)}</tbody></table></div>
${titled("On the roster, without a hand-in", missing.map(describe))}
${titled("Changes to the gradebook", gradebookNotes)}
${titled("Other files, which were ignored", ignored)}
<h2>Details</h2>
${students.map((student, place) => details(student, place, grades))}
</main>
</html>
`.source;
}

function details(student: GradedStudent, place: number, { lessons }: Grades): Markup {
    const table = (mark: Mark) => {
        const { points, possible, label, held, steps } = pointsOf(mark);
        return markup`
<table><caption><b>${mark.lesson.title}</b>: ${held ? "–" : points} of ${possible}, <span class="${TONES[label]}">${label}</span>
<small>${mark.submission.path}${!mark.submission.project && `, saved ${time(mark.submission.at)}, seed ${mark.submission.seed}`}</small></caption>
<thead><tr><th scope="col">Step</th><th scope="col">Points</th><th scope="col">Result</th><th scope="col">Help used</th></tr></thead>
<tbody>${steps.map(step => (mark.lesson.project ? itemRow(step, mark) : stepRow(step)))}</tbody></table>`;
    };
    return markup`
<section id="student-${place}"><h3><bdi>${student.name}</bdi><small>${student.id}</small></h3>
${list([...student.flags, ...notesOf(student)])}
${lessons.map(lesson => student.marks.has(lesson) && table(student.marks.get(lesson)!))}</section>`;
}

function itemRow({ id, title, points, possible, verdict, unmarked, marked }: StepPoints, { run }: Mark): Markup {
    const result = run?.items[id];
    const tested = result
        ? STATUS_WORDS[result.status]
        : verdict && { verified: "passed", failed: "failed", "not-verified": "needs review" }[verdict.status];
    const words = marked === undefined ? (tested ?? "not marked") : "marked by hand";
    return markup`
<tr><th scope="row">${title}</th><td>${unmarked ? "–" : points} of ${possible}</td><td>${words}<small>${verdict?.why}</small></td><td></td></tr>`;
}

function stepRow({
    title,
    points,
    possible,
    passedAt,
    verdict,
    unverified,
    unmarked,
    copy,
    override,
    help,
}: StepPoints): Markup {
    const results = {
        verified: "verified",
        failed: "failed verification",
        "not-verified": "self-reported, could not be verified",
    } as const;
    const label =
        reviewLabel([{ unverified, copy, override, ...(unmarked && { unmarked }) }]) ??
        (verdict ? results[verdict.status] : "self-reported");
    const result =
        passedAt === undefined
            ? "not passed"
            : markup`<span class="${TONES[label]}">${label}</span><small>${time(passedAt)}</small>`;
    return markup`
<tr><th scope="row">${title}</th><td>${points} of ${possible}</td><td>${result}</td><td>${helpWords(help)}</td></tr>`;
}
