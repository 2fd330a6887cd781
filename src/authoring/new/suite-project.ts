/** `new project --tests`: a project around an existing test suite, with an item for each of its tests. */
import type { ReportedTest, SuiteReport } from "../../course/checks/check";
import { checkKinds } from "../../course/checks/registry";
import { textOf, type FileContent } from "../../course/format/file-tree";
import type { Lesson } from "../../course/format/lesson";
import { parseLesson } from "../../course/format/parse/parse-lesson";
import { isHiddenTest, SUITE_FOLDER } from "../../course/format/parse/suite";
import { baseImages } from "../../course/format/requirements/base-images";
import { DrydockError } from "../../shared/errors";

type Files = ReadonlyMap<string, FileContent>;

export interface SuiteSources {
    tests: Files;
    solution: Files;
    /** Runs the project's suite on its solution. */
    run(project: Lesson): Promise<SuiteReport>;
}

const quoted = (text: string): string =>
    /^[a-z_][\w.]*$/i.test(text) && /[_.]/.test(text) ? text : JSON.stringify(text);

function runnerOf(tests: Files): string {
    const paths = [...tests.keys()];
    if (paths.some(path => path.endsWith(".py"))) return "pytest";
    if (paths.some(path => /\.[cm]?js$/.test(path))) return "node";
    throw new DrydockError(
        "new.unknown-runner",
        "The tests are neither in Python nor in JavaScript.",
        "Leave out --tests, and give the project's `suite` an `image` and a `run`.",
    );
}

function imagesOf(solution: Files): string[] {
    const images = [...solution].flatMap(([path, content]) => {
        if (/(^|[/.])Dockerfile[^/]*$/.test(path)) return baseImages(textOf(content)).map(({ ref }) => ref);
        if (!/compose[^/]*\.ya?ml$/.test(path)) return [];
        // a service that is built has no image to pull
        const services = textOf(content)
            .split(/^ {1,2}(?=\S)/m)
            .filter(service => !/^\s+build:/m.test(service));
        return services.flatMap(service => /^\s+image: *["']?([^\s"'$]+)["']?\s*$/m.exec(service)?.[1] ?? []);
    });
    return [...new Set(images)];
}

const lessonMd = (id: string, title: string, runner: string, images: readonly string[]): string => `---
id: ${id}
title: ${JSON.stringify(title)}
summary: Make the tests pass.
version: 1
difficulty: intermediate
minutes: 240
project: true
objectives: [Build and run an application with Docker]
requires: { images: ${JSON.stringify(images)} }
suite: { runner: ${runner} }
---
Describe the assignment here.
`;

/** Lines of checks.yaml or hidden.yaml. The cases of a parametrised test share an item. */
function itemsOf(tests: readonly ReportedTest[]): { line: string; isHidden: boolean; failure: string | undefined }[] {
    const functions = new Map<string, ReportedTest[]>();
    const plain = ({ name }: ReportedTest): string => name.replace(/\[.*\]$/s, "");
    for (const test of tests) {
        const full = [...test.groups, plain(test)].join(".");
        functions.set(full, [...(functions.get(full) ?? []), test]);
    }
    const ids = new Set<string>();
    return [...functions].map(([full, cases]) => {
        const own = plain(cases[0]!);
        const name = tests.every(other => plain(other) !== own || cases.includes(other)) ? own : full;
        const words =
            own
                .toLowerCase()
                .replace(/^test(?=[^a-z]|$)/, "")
                .match(/[a-z0-9]+/g) ?? [];
        const stem = [...(/^[a-z]/.test(words[0] ?? "") ? [] : ["test"]), ...words].join("-");
        let id = stem;
        for (let number = 2; ids.has(id); number++) id = `${stem}-${number}`;
        ids.add(id);
        const failed = cases.find(({ outcome }) => outcome !== "passed");
        return {
            line: `${id}: { test: ${quoted(name)}, points: 10 }`,
            isHidden: isHiddenTest(cases[0]!.groups.join("/")),
            failure: failed && `${name}: ${failed.outcome}. ${failed.message.split("\n")[0]!}`,
        };
    });
}

/** `files`: by path in the project's folder. `failures`: of the tests that the solution does not pass, whose items are comments. */
export async function draftSuiteProject(
    id: string,
    title: string,
    { tests, solution, run }: SuiteSources,
): Promise<{ files: Record<string, FileContent>; failures: string[] }> {
    const below = (folder: string, files: Files) =>
        [...files].map(([path, content]) => [`${folder}/${path}`, content] as const);
    const files: Record<string, FileContent> = {
        "lesson.md": lessonMd(id, title, runnerOf(tests), imagesOf(solution)),
        "checks.yaml": 'all: { test: "*" }\n',
        ...Object.fromEntries([...below(SUITE_FOLDER, tests), ...below("solution", solution)]),
    };
    const { lesson } = parseLesson(id, new Map(Object.entries(files)), checkKinds, "");
    const items = itemsOf((await run(lesson!)).tests);
    const failures = items.flatMap(({ failure }) => failure ?? []);
    if (failures.length === items.length)
        throw new DrydockError(
            "new.no-test-passes",
            ["The solution passes no test.", ...failures.slice(0, 10)].join("\n  "),
            "Check the folder of --solution; nothing was written.",
        );
    const text = (areHidden: boolean): string =>
        items
            .map(({ line, isHidden, failure }) => (isHidden === areHidden ? `${failure ? "# " : ""}${line}\n` : ""))
            .join("");
    // a project needs a visible item
    const hasVisible = items.some(({ isHidden, failure }) => !isHidden && !failure);
    files["checks.yaml"] = text(false) + (hasVisible ? "" : text(true));
    if (hasVisible && text(true) !== "") files["hidden.yaml"] = text(true);
    return { files, failures };
}
