/** The grid: students by the steps of one lesson, or by lessons. */
import { english } from "../../../../shared/i18n/translate";
import type { Board } from "../../../../classroom/api/feed";
import {
    hasPassed,
    stepStatus,
    type BoardLesson,
    type BoardStudent,
    type Result,
} from "../../../../classroom/api/model";
import { sumPoints } from "../../../../course/runner/scoring/score";
import { overrideWords } from "../../class/words";
import { helpWords } from "../../common/score-words";
import { itemState } from "./items";
import { hasUnverified } from "./unverified";
import { copyWords, latenessWords, minutes, unverifiedWords, verdictWords } from "./words";

/** Both passed in the student's browser. "failed": verification or an instructor refused it. "held": it may be a copy, or waits for staff. */
export type CellStatus = ReturnType<typeof stepStatus> | "failed" | "held";

export interface Column {
    /** Of a step, or of a lesson. */
    id: string;
    title: string;
    /** Students who have passed it. */
    passed: number;
}

export interface Cell {
    status: CellStatus;
    /** It has passed in a challenge, and no replay has confirmed that. */
    isUnverified: boolean;
    /** Beside the status's symbol. */
    text: string;
    /** Hints, solutions and wrong guesses together. */
    help: number;
    /** All of it in words. */
    words: string;
    /** For sorting: those who need the instructor most come first. */
    rank: number;
}

export interface Row {
    student: BoardStudent;
    cells: Cell[];
    earned: number;
    possible: number;
    /** One of its marks waits for verification or for a decision. */
    isHeld: boolean;
    /** "offline", "in a drill", "elsewhere" or "". */
    absence: string;
    /** Milliseconds on the step that they are on, unless it has passed. */
    time: number;
    /** The newest in a step that has not passed; "" if there is none. */
    failure: string;
    isBegun: boolean;
}

export interface Grid {
    columns: Column[];
    rows: Row[];
}

const RANKS: Record<CellStatus, number> = { stuck: 0, held: 1, failed: 2, working: 3, open: 4, passed: 5 };

/** Milliseconds; undefined unless the student is online at this step. */
function timeAt({ presence: { online, place } }: BoardStudent, lesson: string, step: string, now: number) {
    return online && place?.lesson === lesson && place.step === step ? Math.max(0, now - place.since) : undefined;
}

export function stepCell(
    student: BoardStudent,
    lesson: BoardLesson,
    id: string,
    result: Result | undefined,
    now: number,
): Cell {
    const step = result?.steps[id];
    const item = itemState(step, lesson.project === true);
    if (item) return { ...item, isUnverified: false, help: 0, rank: RANKS[item.status] };
    const time = timeAt(student, lesson.id, id, now);
    const isOpen = !hasPassed(step);
    const copy = step?.override ? undefined : step?.copy;
    const isRefused =
        !isOpen &&
        !step?.override &&
        (step?.verdict?.status === "failed" || copy === "refused" || copy === "other-variant");
    const status = copy === "held" ? "held" : isRefused ? "failed" : stepStatus(step, time !== undefined);
    const failed = isOpen ? (step?.failedChecks ?? 0) : 0;
    const spent = isOpen && time !== undefined && minutes(time);
    const lateness = step?.pass && latenessWords[step.pass.lateness];
    const help = step && helpWords(step.help);
    const verdict = step?.unverified
        ? verdictWords["not-verified"]
        : step?.verdict && verdictWords[step.verdict.status];
    const text = [
        step?.override ? "override" : copy && copy !== "accepted" ? copyWords[copy].short : verdict,
        !step?.override && lateness && "late",
        failed ? `${failed}×` : spent,
    ];
    const words = [
        status === "open"
            ? step
                ? "not passed"
                : lesson.project
                  ? "not submitted"
                  : "not started"
            : !isRefused && status !== "held" && status,
        copy && copyWords[copy].long,
        step?.override && `overridden as ${overrideWords(step.override)}`,
        lateness,
        step?.unverified ? unverifiedWords[step.unverified] : verdict,
        spent && `${spent} on this step`,
        failed && english("{count} {count, plural, one {failed check} other {failed checks}}", { count: failed }),
        help && `help used: ${help}`,
        isOpen && step?.lastFailure && `last failure: ${step.lastFailure.message}`,
    ];
    return {
        status,
        isUnverified: status === "passed" && step?.unverified !== undefined,
        text: text.filter(Boolean).join(" · "),
        help: step ? step.help.hints + step.help.solutionsShown + step.help.wrongGuesses : 0,
        words: words.filter(Boolean).join("; "),
        rank: RANKS[status] + 1 / (2 + failed + (time ?? 0) / 60_000),
    };
}

function lessonCell(student: BoardStudent, lesson: BoardLesson, result: Result | undefined, now: number): Cell {
    const cells = lesson.steps.map(({ id }) => stepCell(student, lesson, id, result, now));
    const passed = cells.filter(({ status }) => status === "passed").length;
    const pressing = (["held", "stuck", "failed", "working"] as const).find(one =>
        cells.some(({ status }) => status === one),
    );
    const status = passed === cells.length ? "passed" : (pressing ?? "open");
    const lateness = result && latenessWords[result.lateness];
    const refused = Object.values(result?.steps ?? {}).find(
        ({ copy, override }) => !override && (copy === "refused" || copy === "other-variant"),
    )?.copy;
    const isRefuted =
        !lesson.project && Object.values(result?.steps ?? {}).some(({ verdict }) => verdict?.status === "failed");
    const refusal = refused ? copyWords[refused].long : isRefuted && verdictWords.failed;
    const unverified = hasUnverified(result) && verdictWords["not-verified"];
    const isUnmarked = Object.values(result?.steps ?? {}).some(({ unmarked }) => unmarked);
    const remarks = status === "held" ? ["held"] : [unverified, lateness && "late"];
    const help = cells.reduce((sum, cell) => sum + cell.help, 0);
    const words = [
        status === "held"
            ? isUnmarked
                ? "not marked yet"
                : copyWords.held.long
            : status === "failed"
              ? refusal
              : status !== "open" && status,
        lesson.project
            ? `${passed} of ${english("{count} {count, plural, one {item} other {items}}", { count: cells.length })} passed`
            : `${passed} of ${english("{count} {count, plural, one {step} other {steps}}", { count: cells.length })}`,
        unverified,
        lateness,
        help && `help used ${english("{count} {count, plural, one {time} other {times}}", { count: help })}`,
    ];
    return {
        status,
        isUnverified: status === "passed" && hasUnverified(result),
        text: result || pressing ? [`${passed}/${cells.length}`, ...remarks].filter(Boolean).join(" · ") : "",
        help,
        words: words.filter(Boolean).join("; "),
        rank: RANKS[status] + passed / (cells.length + 1),
    };
}

/** The assigned lessons and those that somebody has begun, in the course's order. */
export function activeLessons({ lessons, settings, results }: Board): BoardLesson[] {
    const active = new Set([...settings.assignments, ...results].map(({ lesson }) => lesson));
    return lessons.filter(({ id }) => active.has(id));
}

/** Without `lesson`, a column for each of the active lessons. `now`: by the server's clock. */
export function gridOf(board: Board, lesson: BoardLesson | undefined, now: number): Grid {
    const lessons = lesson ? [lesson] : activeLessons(board);
    const ids = new Set(lessons.map(({ id }) => id));
    const drills = new Set<string | undefined>(board.drills?.map(({ id }) => id));
    const results = new Map<number, Map<string, Result>>(board.students.map(({ id }) => [id, new Map()]));
    for (const result of board.results)
        if (ids.has(result.lesson)) results.get(result.student)?.set(result.lesson, result);
    const possible = sumPoints(lessons.flatMap(({ steps }) => steps.map(({ points }) => points)));
    const rows = board.students.map((student): Row => {
        const own = results.get(student.id)!;
        const { online, place } = student.presence;
        const isHere = online && place !== null && ids.has(place.lesson);
        const failures = [...own.values()]
            .flatMap(({ steps }) => Object.values(steps))
            .flatMap(step => (!hasPassed(step) && step.lastFailure) || []);
        return {
            student,
            cells: lesson
                ? lesson.steps.map(({ id }) => stepCell(student, lesson, id, own.get(lesson.id), now))
                : lessons.map(one => lessonCell(student, one, own.get(one.id), now)),
            earned: sumPoints([...own.values()].map(({ earned }) => earned)),
            possible,
            isHeld: [...own.values()].some(({ held }) => held),
            absence: !online ? "offline" : isHere ? "" : drills.has(place?.lesson) ? "in a drill" : "elsewhere",
            time: isHere && !hasPassed(own.get(place.lesson)?.steps[place.step]) ? Math.max(0, now - place.since) : 0,
            failure: failures.sort((one, other) => other.at - one.at)[0]?.message ?? "",
            isBegun: isHere || [...own.values()].some(({ steps }) => Object.keys(steps).length > 0),
        };
    });
    const columns = (lesson?.steps ?? lessons).map(({ id, title }, index) => ({
        id,
        title,
        passed: rows.filter(({ cells }) => cells[index]!.status === "passed").length,
    }));
    return { columns, rows };
}
