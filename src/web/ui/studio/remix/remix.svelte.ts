import { withEdits } from "../../../../authoring/studio/drafts/draft";
import { aboveLessons, courseFilesOf } from "../../../../authoring/studio/lessons/outline";
import { inDraft } from "../../../../authoring/studio/lessons/read-lesson";
import type { SiteSource, Source } from "../../../../authoring/studio/remix/site-source";
import type { Problem } from "../../../../course/format/lesson";
import { comesFromWithholding } from "../../../../course/format/packaging/withheld";
import type { CourseFiles } from "../../../../course/format/read/course-files";
import { REMIX_FILE } from "../../../../course/format/read/names";
import { borrowLessons, filesBelow, listedLessons } from "../../../../course/format/remix/borrow";
import { LessonCopy } from "../../../../course/format/remix/lesson-copy";
import { OWN_COURSE, readRemix } from "../../../../course/format/remix/schema";
import { DrydockError, messageOf } from "../../../../shared/errors";
import type { DraftFiles } from "../../../../shared/storage/saved-drafts";

/** A draft together with the lessons that it takes from the site. */
export class Remix {
    #source = $state.raw<Source>();
    #pending = $state(0);
    /** Why the site's lessons could not be loaded. */
    failure = $state<string>();
    readonly #files: () => DraftFiles;
    readonly #read = $derived.by(() => readRemix(aboveLessons(this.#files())));
    readonly #resolved = $derived.by(() => (this.isRemix ? this.resolve(this.#files()) : undefined));

    /** The draft with the borrowed lessons and terms, to which its own lessons may link. */
    readonly readable = $derived.by((): DraftFiles => {
        const resolved = this.#resolved;
        if (!resolved) return this.#files();
        const added = [...resolved].filter(([path]) => resolved.originOf(path) ?? path === "lessons/glossary.yaml");
        return withEdits(this.#files(), new Map(added.map(([path, one]) => [path.slice("lessons/".length), one])));
    });

    /** In remix.yaml and the parts' lists. */
    readonly problems = $derived.by((): Problem[] =>
        this.isLoading
            ? []
            : (this.#resolved?.problems ?? [])
                  .filter(
                      ({ file, code }) =>
                          file === REMIX_FILE || /^lesson\.(unknown-lesson|missing-prerequisite)$/.test(code),
                  )
                  .map(inDraft),
    );

    constructor(
        files: () => DraftFiles,
        private readonly site: SiteSource,
    ) {
        this.#files = files;
    }

    get isRemix(): boolean {
        return this.#read.remix !== undefined || this.#read.problems.length > 0;
    }

    /** The folder that it takes its lessons from, which a browser cannot read. */
    get folder(): string | undefined {
        const from = this.#read.remix?.from;
        return from === OWN_COURSE ? undefined : from;
    }

    get isLoading(): boolean {
        return this.#pending > 0;
    }

    get offered(): Source["parts"] {
        return this.#source?.parts ?? [];
    }

    /** Fetches the site's list, and the lessons that the draft names. Never rejects. */
    async load(): Promise<void> {
        this.#pending++;
        try {
            this.#source = await this.site.withLessons(listedLessons(aboveLessons(this.#files())).map(({ id }) => id));
            this.failure = undefined;
        } catch (thrown) {
            this.failure = thrown instanceof DrydockError ? `${thrown.message} ${thrown.advice}` : messageOf(thrown);
        } finally {
            this.#pending--;
        }
    }

    /** undefined until it has been loaded. */
    original(id: string): LessonCopy | undefined {
        const folder = this.#source?.folders.get(id);
        return folder === undefined ? undefined : new LessonCopy(filesBelow(this.#source!.files, folder));
    }

    /** Those of a borrowed lesson's problems that its author can mend, at their place in the draft. */
    located(problems: readonly Problem[]): Problem[] {
        const files = this.#resolved;
        if (!files) return [];
        return problems
            .map(problem => ({ ...problem, file: `lessons/${problem.file}` }))
            .filter(problem => !files.originOf(problem.file) || !(problem.note ?? comesFromWithholding(problem, files)))
            .map(problem => inDraft(files.located(problem)));
    }

    resolve(draft: DraftFiles): CourseFiles {
        const files = courseFilesOf(draft);
        const { remix, problems } = readRemix(files);
        files.problems.push(...problems);
        if (remix?.from === OWN_COURSE) borrowLessons(files, remix, this.#source?.files ?? new Map());
        else if (remix)
            files.problems.push({
                file: REMIX_FILE,
                line: remix.yaml.lineOf(["from"]),
                code: "lesson.no-source",
                message: `The studio cannot read the folder ${remix.from}.`,
                advice: "Download this course's folder, and publish it with the command line.",
            });
        return files;
    }
}
