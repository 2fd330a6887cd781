import { textWithAdviceOf } from "../../../shared/errors";
import { msg, sentences } from "../../../shared/i18n/message";
import { t, translate } from "../../../shared/i18n/translate";
import type { RestoreReport } from "../../../classroom/backup/restore";

/** Of one lesson; a workspace may have two thousand files. */
const CONFLICTS_NAMED = 5;

export function restoreSummary({ lessons, drafts = 0, practice }: RestoreReport): string {
    const steps = lessons.reduce((sum, one) => sum + one.steps.length, 0);
    const files = lessons.reduce((sum, one) => sum + one.files, 0);
    const failed = lessons.filter(one => one.problem).length;
    const attempts = practice?.attempts ?? 0;
    const summary = sentences(
        steps + files > 0 &&
            msg(
                "Restored {steps, plural, one {# passed step} other {# passed steps}} and {files, plural, one {# file} other {# files}}.",
                { steps, files },
            ),
        drafts > 0 && msg("Added {drafts, plural, one {# draft} other {# drafts}} to the studio.", { drafts }),
        attempts > 0 &&
            msg("Added {attempts, plural, one {# attempt} other {# attempts}} to your practice history.", { attempts }),
        failed > 0 &&
            msg("{failed, plural, one {# lesson} other {# lessons}} could not be restored in full.", { failed }),
    );
    return translate(summary) || t("This browser already has every passed step and file in the backup.");
}

/** What the student has to know or do. */
export function restoreNotes(
    { lessons, seedsDiffered, practice }: RestoreReport,
    titleOf: (id: string) => string,
): string[] {
    const notes = lessons.flatMap(({ id, conflicts, problem }) => {
        const more = conflicts.length - CONFLICTS_NAMED;
        return [
            ...(problem ? [textWithAdviceOf(problem)] : []),
            ...conflicts.slice(0, CONFLICTS_NAMED).map(({ path, copy, kept }) =>
                kept === "browser"
                    ? msg("{path} differs and stays as it is. The backup's version is in {copy}.", { path, copy })
                    : msg("{path} is now the backup's version. This browser's version is in {copy}.", {
                          path,
                          copy,
                      }),
            ),
            ...(more > 0
                ? [
                      msg(
                          "Both versions of {more, plural, one {# more file} other {# more files}} are kept in the same way.",
                          { more },
                      ),
                  ]
                : []),
        ].map(note => t("{lesson}: {note}", { lesson: titleOf(id), note }));
    });
    if (practice?.problem) notes.push(translate(textWithAdviceOf(practice.problem)));
    const seeds = t(
        "Some lessons give each student their own ports and names, and these differ between the backup and this browser. In a lesson that you have begun, compare your files with its text.",
    );
    return seedsDiffered ? [seeds, ...notes] : notes;
}
