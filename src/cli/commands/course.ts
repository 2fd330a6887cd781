/** `course pack FOLDER`: a course as one file, which the page opens without a server's help. */
import { parseArgs } from "node:util";
import { inCourse, readCourse, refuseBroken, refuseEmpty } from "../../authoring/course-folder";
import { formatProblems } from "../../authoring/lint/lint";
import { lintPackage } from "../../authoring/lint/lint-package";
import { bundledImages } from "../../authoring/bundled-images";
import { describePublication } from "../../authoring/publication";
import { COURSE_FILE } from "../../course/format/parse/course-file";
import { PACKAGE_ENDING, writePackage } from "../../course/format/packaging/course-package";
import { BAD_ENCODING } from "../../course/format/read/decode";
import { DrydockError, messageOf } from "../../shared/errors";
import { writeOutput } from "../../shared/node/caller-path";
import { readFrozen } from "../../image/headless/frozen/folder";
import { usage } from "../../shared/node/usage";
import type { Command } from "../command";
import { shellWord } from "../../shared/text/shell-word";

export const course: Command = {
    name: "course",
    summary: "pack a course as one file",
    help: `npm run drydock -- course pack FOLDER [-o FILE]

Packs the course in a folder (laid out like lessons/, with a course.yaml) as one file. Students open it on the page that lists
the courses, by choosing or dropping it; the page needs no network for that. A course with mistakes is not packed, nor is one
in which the text of a skeleton still stands.

Only files that lessons use are packed, without comments, and the others are named. Students can read the solutions unless
course.yaml has "withholdSolutions: true". The file cannot hold frozen projects (\`bundle add project\`).

  -o, --output FILE  where to write it (default: <id>${PACKAGE_ENDING} in the folder you are in)`,

    async run(argv) {
        const { values, positionals } = options(argv);
        const [what, folder, ...more] = positionals;
        if (what !== "pack" || folder === undefined || more.length > 0)
            throw usage("course", "write `course pack FOLDER`");
        const read = await readCourse(folder);
        refuseBroken(read);
        refuseEmpty(read);
        if (!read.files.has(COURSE_FILE))
            throw new DrydockError(
                "course.unnamed",
                `${read.shown} has no course.yaml.`,
                "Add one with id, title and summary: students' progress is saved under the id.",
            );
        const frozen = (await readFrozen(read)).projects.map(({ name }) => name);
        if (frozen.length > 0)
            console.error(
                `Warning: a packed course cannot hold frozen projects, so students who open the file lack the packages and images of ${frozen.join(", ")}. To publish them, use \`npm run drydock -- site OUT --course ${shellWord(read.shown)}\`, \`serve\` or \`class\`.`,
            );
        console.error(`Checking the course in ${read.shown} ...`);
        const { publication, problems, blocking } = lintPackage(read.files, await bundledImages(undefined));
        const wrong = blocking.map(problem => inCourse(read.shown, problem));
        if (wrong.length > 0) {
            console.error(
                `${formatProblems(wrong)}\n\nA course with mistakes, or with text that \`new\` wrote for its author, is not packed.`,
            );
            return 1;
        }
        const guessed = problems.filter(({ code }) => code === BAD_ENCODING);
        if (guessed.length > 0) console.error(formatProblems(guessed.map(problem => inCourse(read.shown, problem))));
        console.error(describePublication(read.shown, publication));
        if (read.about.exam)
            console.error("This course is for exams. Keep the file from students: it is not encrypted.");
        const packed = await writePackage(publication.files);
        const file = await writeOutput(values.output ?? `${read.about.id}${PACKAGE_ENDING}`, packed);
        console.log(
            `${file}: ${(packed.byteLength / 1_000).toFixed(1)} kB. Students open it on the page that lists the courses.`,
        );
        return 0;
    },
};

function options(argv: string[]) {
    try {
        return parseArgs({
            args: argv,
            allowPositionals: true,
            options: { output: { type: "string", short: "o" } },
        });
    } catch (thrown) {
        throw usage("course", messageOf(thrown).replace(/\.$/, ""));
    }
}
