/** `lint [lesson…]`: finds mistakes in lessons and prints file, line and what to do. */
import { parseArgs } from "node:util";
import { english } from "../../shared/i18n/translate";
import { checkReference } from "../../course/checks/reference/reference";
import { lintedKinds } from "../../course/checks/reference/remarks";
import { lessonReference } from "../../course/format/schema/field-reference";
import type { Command } from "../command";
import { bundledImages } from "../../authoring/bundled-images";
import { withFrozenImages } from "../../authoring/frozen/needs";
import { formatProblems, lintCourse } from "../../authoring/lint/lint";
import { chooseFrom, inCourse, readCourses, remarkOnAbout } from "../../authoring/course-folder";

export const lint: Command = {
    name: "lint",
    summary: "check lessons and report file, line and what to do",
    help: `npm run drydock -- lint [--course FOLDER]… [--images LIST] [--strict] [--json] [--reference] [lesson…]

Checks lessons without a machine: fields, ids, needs, checks, hints, solutions, links, pictures, fences, images. Name a lesson by
its id (images/flask) or its folder; without names it checks all.

Exits with status 0 if there are no problems (notes do not count), and with 1 if there are some, if a course has no lesson, or if
called with wrong arguments.

  --course FOLDER check the course in this folder (anywhere, laid out like lessons/) instead of Drydock's own; may be repeated
  --images LIST   the available container images, instead of those in the built VM image: "busybox:latest,nginx:1.29=arm64",
                  or a file with such a list, or with JSON: [{"ref": "busybox:latest", "architecture": "amd64"}]
  --strict        count notes as problems
  --json          print {lessons, problems: [{file, line, column, code, message, advice, note}]} for editors and CI. Lines and
                  columns count from 1; "column" is there where it is known, "note" where nothing is wrong. Use
                  npm run --silent, or npm's own lines come first
  --reference     print the reference of all fields and checks, as \`docs\` does, and exit`,

    async run(argv) {
        const { values, positionals } = parseArgs({
            args: argv,
            allowPositionals: true,
            options: {
                course: { type: "string", multiple: true, default: [] },
                images: { type: "string" },
                json: { type: "boolean", default: false },
                strict: { type: "boolean", default: false },
                reference: { type: "boolean", default: false },
            },
        });
        if (values.reference) {
            console.log(`${lessonReference()}\n${checkReference()}`);
            return 0;
        }
        const chosen = chooseFrom("lint", positionals, await readCourses(values.course));
        const bundled = await bundledImages(values.images);
        const lessons = [...chosen.values()].flatMap(folders => [...folders.keys()]);
        const images = await Promise.all([...chosen.keys()].map(course => withFrozenImages(bundled, course)));
        const problems = [...chosen].flatMap(([course, folders], index) => {
            const all = lintCourse(course.files, lintedKinds, images[index]!).problems;
            const within = [...folders.values()].map(folder => `${folder}/`);
            const wanted =
                positionals.length === 0
                    ? [...remarkOnAbout(course), ...all]
                    : all.filter(({ file }) => within.some(folder => file.startsWith(folder)));
            return wanted.map(({ note, ...problem }) =>
                inCourse(course.shown, { ...problem, ...(note && !values.strict && { note }) }),
            );
        });

        const wrong = problems.filter(problem => !problem.note).length;
        if (values.json) console.log(JSON.stringify({ lessons, problems }, null, 2));
        else {
            if (problems.length > 0) console.log(`${formatProblems(problems)}\n`);
            const notes = problems.filter(problem => problem.note).length;
            const places = new Set(problems.filter(problem => !problem.note).map(problem => problem.file)).size;
            const told = [
                wrong === 0
                    ? "no problems"
                    : english("{count} {count, plural, one {problem} other {problems}}", { count: wrong }) +
                      (places > 1 ? ` in ${places} files` : ""),
                ...(notes > 0 ? [english("{count} {count, plural, one {note} other {notes}}", { count: notes })] : []),
            ];
            console.log(
                `${english("{count} {count, plural, one {lesson} other {lessons}}", { count: lessons.length })}, ${told.join(", ")}.`,
            );
        }
        return wrong === 0 ? 0 : 1;
    },
};
