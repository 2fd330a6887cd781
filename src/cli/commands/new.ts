/** `new course|part|lesson|drill|project|step`: skeletons that lint and solve as they are. */
import { parseArgs } from "node:util";
import { courseOption, newCourse, newLesson, newPart, type Created } from "../../authoring/new/create";
import { WORKFLOW_FILE } from "../../authoring/new/github-workflow";
import { newStep } from "../../authoring/new/step";
import { suggestion } from "../../shared/text/closest";
import { usage } from "../../shared/node/usage";
import type { Command } from "../command";

interface Options {
    course?: string;
    github?: boolean;
    id?: string;
    title?: string;
    tests?: string;
    solution?: string;
}

interface Kind {
    /** As the help text writes them. */
    words: string[];
    options: (keyof Options)[];
    make(words: string[], options: Options): Promise<Created>;
}

const kinds: Record<string, Kind> = {
    course: {
        words: ["FOLDER"],
        options: ["id", "title", "github"],
        make: ([folder], options) => newCourse(folder!, options),
    },
    part: { words: ["ID"], options: ["course", "title"], make: ([id], options) => newPart(id!, options) },
    lesson: { words: ["PART/NAME"], options: ["course", "title"], make: ([id], options) => newLesson(id!, options) },
    drill: {
        words: ["PART/NAME"],
        options: ["course", "title"],
        make: ([id], options) => newLesson(id!, { ...options, drill: true }),
    },
    project: {
        words: ["PART/NAME"],
        options: ["course", "title", "tests", "solution"],
        async make([id], { tests, ...options }) {
            if (tests === undefined && options.solution !== undefined)
                throw usage("new", "--solution goes with --tests");
            const suite =
                tests === undefined
                    ? undefined
                    : await (await import("../suite-sources")).suiteSources({ ...options, tests });
            return newLesson(id!, { ...options, project: true, suite });
        },
    },
    step: {
        words: ["LESSON", "ID"],
        options: ["course", "title"],
        make: ([lesson, id], options) => newStep(lesson!, id!, options),
    },
};

export const create: Command = {
    name: "new",
    summary: "begin a course, a part, a lesson, a drill, a project or a step from a skeleton that works",
    help: `npm run drydock -- new course FOLDER [--id ID] [--title TITLE] [--github]
npm run drydock -- new part ID [--course FOLDER] [--title TITLE]
npm run drydock -- new lesson PART/NAME [--course FOLDER] [--title TITLE]
npm run drydock -- new drill PART/NAME [--course FOLDER] [--title TITLE]
npm run drydock -- new project PART/NAME [--course FOLDER] [--title TITLE] [--tests FOLDER [--solution FOLDER]]
npm run drydock -- new step LESSON ID [--course FOLDER] [--title TITLE]

Writes a skeleton that has no mistakes and can be solved as it is; replace it line by line. A course begins with a part
"basics" and a lesson "basics/first". A lesson has a step with a container and a step with a question. A drill has one
repair with three causes. A project has two visible items, a hidden one, a report and a sample submission. A step is
appended to lesson.md, checks.yaml and solve.sh. Nothing is ever overwritten. Ids are lower-case letters, digits and single
hyphens.

  --course FOLDER  the course to add to, instead of Drydock's own lessons
  --github         add a GitHub workflow that lints and solves the course, and publishes it to GitHub Pages. The course's folder
                   must be the root of its repository; the top of the workflow lists the settings that it needs
  --id ID          the course's id (default: the folder's name and a random ending, so that no other course has it)
  --title TITLE    what the student reads (default: made from the id, or from a course's folder)
  --tests FOLDER   an existing suite for pytest, unittest or Node's test runner. It runs once on the solution, and each of
                   its tests becomes an item
  --solution FOLDER  the files that pass those tests (default: the folder above the tests)

Exits with status 0, or with 1 if nothing was written.`,

    async run(argv) {
        const { values, positionals } = parseArgs({
            args: argv,
            allowPositionals: true,
            options: {
                course: { type: "string" },
                github: { type: "boolean" },
                id: { type: "string" },
                title: { type: "string" },
                tests: { type: "string" },
                solution: { type: "string" },
            },
        });
        const [word, ...rest] = positionals;
        if (word === undefined) throw usage("new", `say what: ${Object.keys(kinds).join(", ")}`);
        const kind = Object.hasOwn(kinds, word) ? kinds[word]! : undefined;
        if (!kind)
            throw usage("new", `there is no "${word}" to make. ${suggestion(word, Object.keys(kinds)).slice(0, -1)}`);
        if (rest.length !== kind.words.length || rest.includes(""))
            throw usage("new", `new ${word} takes ${kind.words.join(" and ")}, not ${rest.join(" ") || "nothing"}`);
        for (const option of Object.keys(values) as (keyof Options)[])
            if (!kind.options.includes(option)) throw usage("new", `new ${word} has no option --${option}`);
        const title = values.title?.trim();
        if (title !== undefined && !/^[^\r\n]+$/.test(title)) throw usage("new", "--title takes one line of text");

        const created = await kind.make(rest, { ...values, title });
        console.log(report(word, rest[0]!, created, word === "course" ? created.folder : values.course));
        return 0;
    },
};

function report(
    word: string,
    id: string,
    { folder, files, lesson, failures = [] }: Created,
    course: string | undefined,
): string {
    const option = courseOption(course);
    const done = `${word === "step" ? "Appended" : "Wrote"} in ${folder}:\n${files.map(file => `  ${file}`).join("\n")}`;
    const next =
        lesson === undefined
            ? [["Next", `npm run drydock -- new lesson ${id}/first${option}`]]
            : [
                  ["Check it", `npm run drydock -- lint${option}`],
                  ["Verify it in the VM", `npm run drydock -- solve${option} ${lesson}`],
                  ["See it, and write on while it follows you", `npm run drydock -- preview${option} ${lesson}`],
              ];
    if (files.includes(WORKFLOW_FILE))
        next.push(["Publish it", `push the folder to GitHub, with the settings at the top of ${WORKFLOW_FILE}`]);
    const failed = [
        "",
        "The solution does not pass these tests, so their items are comments:",
        ...failures.map(one => `  ${one}`),
    ];
    return [
        done,
        ...(failures.length > 0 ? failed : []),
        "",
        ...next.map(([what, command]) => `${what}: ${command}`),
    ].join("\n");
}
