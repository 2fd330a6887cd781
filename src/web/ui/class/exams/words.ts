import { phaseOf, type StudentExam } from "../../../../classroom/api/exams/model";
import { plural } from "../../common/format";
import { dateWords } from "../words";

/** "4:05" or "1:04:05". Rounded down: a student must not count on a second that is not there. */
export function countdown(milliseconds: number): string {
    const seconds = Math.max(0, Math.floor(milliseconds / 1_000));
    const [hours, minutes] = [Math.floor(seconds / 3_600), Math.floor(seconds / 60) % 60];
    const padded = (value: number): string => String(value).padStart(2, "0");
    return `${hours > 0 ? `${hours}:${padded(minutes)}` : minutes}:${padded(seconds % 60)}`;
}

const seconds = new Intl.DateTimeFormat(undefined, { dateStyle: "medium", timeStyle: "medium" });

export const exactTime = (at: number): string => seconds.format(at);

export function examStatus(exam: StudentExam, now: number): string {
    switch (phaseOf(exam, now)) {
        case "upcoming":
            return `${plural(exam.minutes, "minute")} · opens ${dateWords(exam.opens)}`;
        case "open":
            return `${plural(exam.minutes, "minute")} · open until ${dateWords(exam.closes)}`;
        case "running":
            return `${countdown(exam.attempt!.deadline - now)} left`;
        case "missed":
            return "closed · not taken";
        case "ended":
            return exam.released ? "results available" : "ended · results not released";
    }
}
