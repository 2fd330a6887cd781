import { t } from "../../../../shared/i18n/translate";
import { phaseOf, type StudentExam } from "../../../../classroom/api/exams/model";
import { countdown } from "../../common/format";
import { dateWords, formatDate } from "../words";

export const exactTime = (at: number): string => formatDate(at, { dateStyle: "medium", timeStyle: "medium" });

export function examStatus(exam: StudentExam, now: number): string {
    if (exam.hasLeft) return t("closed · you are no longer enrolled");
    switch (phaseOf(exam, now)) {
        case "upcoming":
            return t("{minutes, plural, one {# minute} other {# minutes}} · opens {date}", {
                minutes: exam.minutes,
                date: dateWords(exam.opens),
            });
        case "open":
            return t("{minutes, plural, one {# minute} other {# minutes}} · open until {date}", {
                minutes: exam.minutes,
                date: dateWords(exam.closes),
            });
        case "running":
            return t("{time} left", { time: countdown(exam.attempt!.deadline - now) });
        case "missed":
            return t("closed · not taken");
        case "ended":
            return exam.released ? t("results available") : t("ended · results not released");
    }
}
