/** Work is stored under a course's id, so the student decides before another course takes an id that is in use. */
import { t } from "../../../shared/i18n/translate";
import { copyId, courseOf, inCourse, withCopyNumber } from "../../../course/format/lesson-address";
import type { KeptValues } from "../../../shared/storage/saved-values";
import type { ProgressStore } from "../../../shared/storage/stores";
import type { SameIdQuestion } from "../../ui/course-pages/same-id-question";
import type { OpenedCourses } from "./opened-courses";
import type { Unpacked } from "./unpack";

export interface EarlierWork {
    /** In a class, it also has what was done on other computers. */
    progress: Pick<ProgressStore, "load">;
    /** The lessons of which this browser has progress, files or a checkpoint. */
    storedLessons(): Promise<string[]>;
}

const ask = async (question: SameIdQuestion): Promise<string | undefined> =>
    (await import("./ask-same-id")).askSameId(question);

/**
 * The id under which to open a file; undefined if the student cancels. `titles`: of the imported copies of its id. Work
 * is looked up too, because it outlasts a course's removal and comes back with a backup.
 */
export async function chooseId(
    { id, title, lessons }: Unpacked,
    titles: ReadonlyMap<string, string>,
    work: EarlierWork,
): Promise<string | undefined> {
    const stored = new Set((await work.storedLessons()).map(courseOf));
    const hasWork = async (course: string): Promise<boolean> =>
        stored.has(course) ||
        (await Promise.all(lessons.map(lesson => work.progress.load(inCourse(course, lesson))))).some(
            record => record !== undefined,
        );
    const earlier: SameIdQuestion["choices"] = [];
    let separate: string | undefined;
    // past the first free id, since a later copy may outlast the one before it
    for (let number = 1, unseen = titles.size; separate === undefined || unseen > 0; number++) {
        const copy = copyId(id, number);
        const known = titles.get(copy);
        if (known !== undefined) {
            unseen--;
            earlier.push({
                id: copy,
                label: t("Replace “{title}”", { title: withCopyNumber(known, copy) }),
                effect: t("Choose this for a new version of that course. Your progress and files carry over."),
            });
        } else if (await hasWork(copy))
            earlier.push({
                id: copy,
                label: withCopyNumber(t("Continue the removed course"), copy),
                effect: t("Choose this if it is the same course. Your progress and files carry over."),
            });
        else separate ??= copy;
    }
    if (earlier.length === 0) return id;
    const effect = t("It starts without progress, and your other courses stay as they are.");
    return ask({
        title: t("Update a course, or add a new one?"),
        description: t("“{title}” has the same id as a course that you opened before.", { title }),
        choices: [{ id: separate, label: t("Add as a separate course"), effect }, ...earlier],
    });
}

const keyOf = (course: string): string => `drydock.prefer-imported:${course}`;

/**
 * Asks about each imported course whose id the site has begun to serve. Call it before a lesson is loaded. Without an
 * answer the imported course stays, and the next visit asks again.
 */
export async function askAboutServedIds(
    served: readonly string[],
    opened: Pick<OpenedCourses, "ids" | "copiesOf" | "remove">,
    values: KeptValues,
): Promise<void> {
    if (served.length === 0) return;
    const imported = await opened.ids();
    for (const id of served) {
        if (!imported.includes(id)) values.remove(keyOf(id));
        else if (!values.read(keyOf(id), "choice of a course", Boolean)) {
            const title = (await opened.copiesOf(id)).get(id) ?? id;
            const choice = await ask({
                title: t("Use this site's course, or your imported one?"),
                description: t(
                    "This site now has a course with the same id as “{title}”, which you opened from a file.",
                    { title },
                ),
                choices: [
                    {
                        id: "site",
                        label: t("Use this site's course"),
                        effect: t(
                            "Choose this if it is the same course. It replaces your imported copy. Your progress and files carry over.",
                        ),
                    },
                    {
                        id: "imported",
                        label: t("Keep the imported course"),
                        effect: t("This site's course stays hidden until you remove yours."),
                    },
                ],
            });
            if (choice === "site") await opened.remove(id);
            if (choice === "imported") values.write(keyOf(id), "on");
        }
    }
}
