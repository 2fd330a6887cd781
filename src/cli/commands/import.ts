/** `import FORMAT SOURCE --to COURSE`: makes lessons from a course of another format. */
import { existsSync } from "node:fs";
import { basename } from "node:path";
import { parseArgs } from "node:util";
import { bundledImages } from "../../authoring/bundled-images";
import { formats, importCourse, type Format } from "../../authoring/import/import-course";
import { write } from "../../authoring/import/placed";
import { ImportReport } from "../../authoring/import/report";
import { readSource } from "../../authoring/import/source";
import { formatProblems, lintCourse } from "../../authoring/lint/lint";
import { readLessons } from "../../authoring/read-lessons";
import { lintedKinds } from "../../course/checks/reference/remarks";
import { callerPath } from "../../shared/node/caller-path";
import { usage } from "../../shared/node/usage";
import { english } from "../../shared/i18n/translate";
import type { Command } from "../command";

export const importLessons: Command = {
    name: "import",
    summary: "make lessons from Killercoda scenarios or a Docker Labspace",
    help: `npm run drydock -- import killercoda|labspace SOURCE_FOLDER --to COURSE_FOLDER [--part ID] [--json]

Makes lessons from the scenarios or Labspaces in SOURCE_FOLDER and puts them into the course in COURSE_FOLDER, which is made
if it is not there. Nothing that is there is overwritten. Then it lints the new lessons, and prints what could not be
converted, what was made up and which images the sandbox lacks, each with file, line and what to do.

A scenario that gives no valid lesson is skipped with a note; the others are imported. One that needs Kubernetes gets a
cluster of one node, and the report names what it uses that the cluster lacks. After 99 lessons a further part begins.

  --to FOLDER     the course, laid out like lessons/
  --part ID       the part of the course for the new lessons; made if it is not there (default: the source folder's name)
  --images LIST   the available container images, as for lint
  --json          print {lessons: [{id, title, folder}], notes: [{file, line, code, message, advice}], problems: [...]}; the
                  files of notes are below SOURCE_FOLDER, those of problems below COURSE_FOLDER. A lesson that needs Kubernetes
                  also has needs: "kubernetes"

Fails if nothing could be imported, and exits with status 1 if the linter finds problems in the new lessons.`,

    async run(argv) {
        const { values, positionals } = parseArgs({
            args: argv,
            allowPositionals: true,
            options: {
                to: { type: "string" },
                part: { type: "string" },
                images: { type: "string" },
                json: { type: "boolean", default: false },
            },
        });
        const [format, source, ...more] = positionals;
        if (format === undefined || !formats.includes(format as Format))
            throw usage("import", `the first word must be one of ${formats.join(", ")}`);
        if (source === undefined || more.length > 0) throw usage("import", "name one source folder after the format");
        if (values.to === undefined) throw usage("import", "say with --to which course gets the lessons");
        if (values.part !== undefined && !/^[a-z0-9]+(-[a-z0-9]+)*$/.test(values.part))
            throw usage("import", `"${values.part}" is not an id: lower-case letters, digits and single hyphens`);

        const folder = callerPath(values.to);
        const shown = values.to.replace(/(?<=.)\/+$/, "");
        const bundled = await bundledImages(values.images);
        const report = new ImportReport();
        const { files, lessons, notes } = importCourse({
            format: format as Format,
            source: await readSource(callerPath(source), report),
            sourceName: basename(callerPath(source)),
            target: { shown, files: existsSync(folder) ? await readLessons(folder) : new Map() },
            part: values.part,
            bundled,
            report,
        });
        await write(folder, files);

        const within = lessons.map(lesson => `lessons/${lesson.folder}/`);
        const problems = lintCourse(await readLessons(folder), lintedKinds, bundled)
            .problems.filter(({ file }) => within.some(start => file.startsWith(start)))
            .map(problem => ({ ...problem, file: problem.file.replace(/^lessons\//, "") }));
        const wrong = problems.filter(problem => !problem.note);
        if (values.json) console.log(JSON.stringify({ lessons, notes, problems }, null, 2));
        else {
            for (const { id, title, folder } of lessons) console.log(`${id}: "${title}", in ${shown}/${folder}`);
            if (notes.length > 0) console.log(`\nWhat to look at, by place in ${source}:\n\n${formatProblems(notes)}`);
            if (wrong.length > 0)
                console.log(`\nThe linter's problems, by place in ${shown}:\n\n${formatProblems(wrong)}`);
            // once more at the end, where the notes of a large repository do not bury them
            const skipped = notes.filter(({ code }) => code === "import.skipped").map(({ file }) => file);
            if (skipped.length > 0) console.log(`\nSkipped:\n  ${skipped.join("\n  ")}`);
            const clusters = lessons.filter(({ needs }) => needs === "kubernetes").map(({ id }) => id);
            if (clusters.length > 0) console.log(`\nThese got a Kubernetes cluster:\n  ${clusters.join("\n  ")}`);
            const lint =
                wrong.length === 0
                    ? "the linter has no problems"
                    : english("{count} {count, plural, one {problem} other {problems}}", { count: wrong.length });
            console.log(
                `\n${english("{count} {count, plural, one {lesson} other {lessons}}", { count: lessons.length })}, ${english("{count} {count, plural, one {thing} other {things}}", { count: notes.length })} to look at, ${lint}.`,
            );
        }
        return wrong.length === 0 ? 0 : 1;
    },
};
