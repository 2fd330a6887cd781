/** Imports a course of another format: converts, chooses images, and says what its author must know. */
import { basename, posix } from "node:path";
import { asDrydockError, DrydockError, messageOf } from "../../shared/errors";
import { english } from "../../shared/i18n/translate";
import { lintedKinds } from "../../course/checks/reference/remarks";
import type { FileContent } from "../../course/format/file-tree";
import { newCourseId } from "../../course/format/new-ids";
import { lintCourse, type BundledImage } from "../lint/lint";
import { draftFiles, type LessonDraft } from "./draft";
import { available } from "./images";
import { convertScenario } from "./killercoda/killercoda";
import { scenariosIn } from "./killercoda/killercoda-layout";
import { reportKubernetes } from "./kubernetes";
import { convertLabspace, labspacesIn } from "./labspace/labspace";
import { place, type PlacedLesson, type ReadyLesson, type Target } from "./placed";
import { ImportReport, type ImportNote } from "./report";
import type { SourceFiles } from "./source";
import { setAside } from "./unavailable";
import { makeProseValid } from "./valid-prose";
import { nameFor } from "./words";

export const formats = ["killercoda", "labspace"] as const;
export type Format = (typeof formats)[number];

export interface Imported {
    lessons: PlacedLesson[];
    /** New files by path below the course's folder. */
    files: Map<string, FileContent>;
    notes: ImportNote[];
}

export interface ImportOptions {
    format: Format;
    source: SourceFiles;
    /** The source folder's name, for what the source does not name. */
    sourceName: string;
    target: Omit<Target, "part">;
    /** Id of the part; made from the source's title if undefined. */
    part: string | undefined;
    bundled: readonly BundledImage[];
    /** With the notes from reading the source. */
    report?: ImportReport;
}

/** A scenario or a Labspace. */
interface Unit {
    /** The file that describes it. */
    file: string;
    /** `taken`: names of the lessons before it. */
    convert(taken: Set<string>, report: ImportReport): LessonDraft;
}

/**
 * Writes nothing. Every lesson that it returns lints; what does not become such a lesson is skipped with a note. Throws
 * DrydockErrors "import.…" for a source that gives no lesson at all and a target that is taken.
 */
export function importCourse(options: ImportOptions): Imported {
    const { format, source, target, part, bundled, report = new ImportReport() } = options;
    const units = format === "killercoda" ? scenarios(source, report) : labspaces(source);
    const lessons: ReadyLesson[] = [];
    const failures: DrydockError[] = [];
    for (const unit of units) {
        // what was noted of a unit that fails is of no use
        const own = new ImportReport();
        try {
            const draft = unit.convert(new Set(lessons.map(({ draft }) => draft.name)), own);
            lessons.push(finished(draft, bundled, own));
            report.addAll(own);
        } catch (thrown) {
            const message = `${unit.file} could not be converted: ${messageOf(thrown)}`;
            const failure = asDrydockError(thrown, "import.failed", message, BY_HAND);
            failures.push(failure);
            report.addError("import.skipped", unit.file, "This was skipped", failure);
        }
    }
    if (lessons.length === 0) throw nothingImported(failures);

    const sourceName = options.sourceName.replace(/\s+/g, " ");
    const { title, summary } =
        lessons.length === 1
            ? lessons[0]!.draft
            : {
                  title: titleFrom(sourceName),
                  summary: `Imported from ${sourceName}: ${english("{count} {count, plural, one {lesson} other {lessons}}", { count: lessons.length })}.`,
              };
    const name = basename(sourceName) || title;
    const id = nameFor(name, new Set(), "imported");
    return {
        ...place(lessons, { ...target, part: part ?? id }, { title, summary }, newCourseId(name)),
        notes: report.notes,
    };
}

const scenarios = (source: SourceFiles, report: ImportReport): Unit[] =>
    scenariosIn(source, report).map(scenario => ({
        file: posix.join(scenario.folder, "index.json"),
        convert: (taken, own) => convertScenario(source, scenario, taken, own),
    }));

const labspaces = (source: SourceFiles): Unit[] =>
    labspacesIn(source).map(file => ({ file, convert: (taken, own) => convertLabspace(source, file, taken, own) }));

const BY_HAND = "Change that in the source and import its folder again, or write this lesson by hand.";

/** Throws "import.not-valid" if the linter has a problem with it. */
function finished(draft: LessonDraft, bundled: readonly BundledImage[], report: ImportReport): ReadyLesson {
    const here = available(draft.images, bundled, report);
    setAside(draft, here.images);
    reportKubernetes(draft, report);
    makeProseValid(draft, report);
    const lesson = { draft, filesIn: (part: string) => draftFiles(draft, part, here) };

    const alone = place([lesson], { shown: "", files: new Map(), part: "trial" }, { title: "A", summary: "A" }, "a");
    const files = new Map([...alone.files].map(([path, content]) => [`lessons/${path}`, content]));
    const problem = lintCourse(files, lintedKinds, bundled).problems.find(({ note }) => !note);
    if (!problem) return lesson;
    const file = problem.file.split("/").slice(3).join("/");
    throw new DrydockError(
        "import.not-valid",
        `${draft.place.file} would give a lesson with a mistake in ${file}: ${problem.message}`,
        BY_HAND,
    );
}

const nothingImported = (failures: readonly DrydockError[]): DrydockError =>
    failures.length === 1
        ? failures[0]!
        : new DrydockError(
              "import.nothing",
              `Nothing here could be imported:\n${failures.map(({ message }) => `  ${message}`).join("\n")}`,
              "Correct these files and import again.",
          );

const titleFrom = (name: string) => {
    const words = name.replace(/[-_.]+/g, " ").trim();
    return words === "" ? "Imported" : words.charAt(0).toUpperCase() + words.slice(1);
};
